#include "app/simulation/analysis/majority.h"

#include <algorithm>

namespace analysis {
namespace {

Count count_among(const Nodes& voters, const Counts& counts) {
  return {static_cast<std::size_t>(std::count_if(voters.begin(), voters.end(), std::cref(counts))),
          voters.size()};
}

}  // namespace

Tally tally(const raft::ConfState& members, const Counts& counts) {
  return {count_among(members.voters, counts), count_among(members.outgoing, counts)};
}

Tally tally(const ClusterView& view, const NodeView& counter, const Counts& counts) {
  if (!counter.config.voters.empty()) return tally(counter.config, counts);
  const raft::ConfState* members = view.members();
  if (members != nullptr && !members->voters.empty()) return tally(*members, counts);
  Nodes all;
  for (const NodeView& node : view.nodes) all.push_back(node.id);
  return {count_among(all, counts), {}};
}

std::optional<Shortfall> shortfall(const raft::ConfState& members, const Counts& counts) {
  for (const Nodes* voters : {&members.voters, &members.outgoing}) {
    const Count count = count_among(*voters, counts);
    if (count.of > 0 && !count.is_majority())
      return Shortfall{count.have, count.need(), *voters, !members.outgoing.empty()};
  }
  return std::nullopt;
}

}  // namespace analysis
