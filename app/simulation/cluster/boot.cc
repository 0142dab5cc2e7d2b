#include "app/simulation/cluster/boot.h"

#include <algorithm>

#include "app/support/words/error.h"
#include "raft/node_name.h"

namespace sim {

Boot boot_of(const std::vector<Boot>& boots, raft::NodeId node) {
  Boot found{node};
  raft::Term highest;
  for (const Boot& boot : boots) {
    if (boot.node == node) found = boot;
    for (const raft::Term term : boot.log) highest = std::max(highest, term);
  }
  found.term = found.term.value_or(highest);
  return found;
}

raft::NodeId vote_at_boot(const std::vector<Boot>& boots, raft::NodeId node) {
  const Boot own = boot_of(boots, node);
  if (own.vote) return *own.vote;
  // A node without a line is in the default term, which no entry exceeds.
  const bool contested = std::any_of(boots.begin(), boots.end(), [&](const Boot& other) {
    return other.term && other.term < own.term;
  });
  raft::NodeId leader;
  std::ptrdiff_t most = 0;
  for (const Boot& other : boots) {
    const std::ptrdiff_t entries = std::count(other.log.begin(), other.log.end(), own.term);
    if (entries > most) leader = other.node;
    most = std::max(most, entries);
  }
  return contested ? leader : raft::kNoNode;
}

Status check_boot(const Boot& boot, std::uint64_t nodes) {
  const raft::NodeId last = std::max(boot.node, boot.vote.value_or(raft::kNoNode));
  if (last.value > nodes) {
    return words::invalid(words::phrase("there is no node {1}; add the line: nodes {2}",
                                        raft::node_name(last), last.value));
  }
  if (boot.commit.value > boot.log.size()) {
    return words::invalid(
        words::phrase("commit={1} lies beyond the log of {2}, which ends at index {3}", boot.commit,
                      raft::node_name(boot.node), boot.log.size()));
  }
  return ok();
}

DrawnPut drawn_put(raft::Index index, raft::Term term) {
  return {"k" + std::to_string(index.value), "t" + std::to_string(term.value)};
}

}  // namespace sim
