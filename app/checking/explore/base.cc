#include "app/checking/explore/base.h"

#include <algorithm>

#include "raft/quorum.h"

namespace explore {
namespace {

using raft::Index;
using raft::Term;

// Returns the term of an entry in the node's log, or of its last compacted entry.
Term term_at(const sim::NodeView& node, Index index) {
  if (index.value == 0) return {};
  return index < node.first ? node.snapshot_term : node.log->entry(index)->term;
}

// Returns Base::all_vote, as far as this node decides it.
bool all_vote_for(const sim::NodeView& node, const std::vector<sim::NodeView>& nodes) {
  for (Index i = std::max(node.first, raft::next_index(node.applied)); i <= node.last;
       i = raft::next_index(i)) {
    if (node.log->entry(i)->type != raft::EntryType::kNormal) return false;
  }
  const auto votes = [&](const sim::NodeView& one) { return raft::is_voter(node.config, one.id); };
  return !node.damage && node.config.outgoing.empty() &&
         std::all_of(nodes.begin(), nodes.end(), votes);
}

}  // namespace

Result<Base> base_of(session::Session& session) {
  const std::vector<sim::NodeView>& nodes = session.view().nodes;
  Index least = nodes.front().last;
  Index gone;  // the highest index that any node has compacted
  Index last;
  for (const sim::NodeView& node : nodes) {
    least = std::min(least, node.last);
    gone = std::max(gone, raft::previous_index(node.first));
    last = std::max(last, node.last);
  }
  if (least < gone) {
    return Error{Code::kInvalidArgument,
                 "a node lacks entries that others have compacted, up to entry " +
                     std::to_string(gone.value) + ", and a search sends no snapshots"};
  }
  Base base;
  const auto agree = [&](Index index) {
    return std::all_of(nodes.begin(), nodes.end(), [&](const sim::NodeView& node) {
      return term_at(node, index) == term_at(nodes.front(), index);
    });
  };
  for (base.index = least; base.index > gone && !agree(base.index);) {
    base.index = raft::previous_index(base.index);
  }
  Term lowest = nodes.front().term;
  Term highest;
  for (const sim::NodeView& node : nodes) {
    lowest = std::min(lowest, node.term);
    highest = std::max(highest, node.term);
    base.all_vote = base.all_vote && all_vote_for(node, nodes);
    for (Index i = raft::next_index(base.index); i <= node.last; i = raft::next_index(i)) {
      lowest = std::min(lowest, term_at(node, i));
    }
  }
  base.term = {lowest.value == 0 ? 0 : lowest.value - 1};
  base.last = last.value - base.index.value;
  base.highest = highest.value - base.term.value;
  return base;
}

}  // namespace explore
