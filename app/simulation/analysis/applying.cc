#include "app/simulation/analysis/applying.h"

#include <algorithm>
#include "app/simulation/analysis/entries.h"

namespace analysis {

std::optional<ApplyTurn> apply_turn(const NodeView& node, raft::Index index) {
  if (!node.applying || !is_up(node) || node.waits_for_room || index <= node.applied)
    return std::nullopt;
  const NodeView::Applying& waiting = *node.applying;
  if (index <= waiting.next) return ApplyTurn{index, waiting.due};
  return ApplyTurn{std::min(index, waiting.last), waiting.last_due, index >= waiting.last};
}

std::optional<raft::Index> awaited_apply(const ClusterView& view, const sim::RequestView& request,
                                         NodeId node) {
  for (const ClusterView::AwaitedApply& one : view.awaited_applies) {
    if (one.request == request.id && one.node == node) return one.index;
  }
  return std::nullopt;
}

std::optional<raft::Index> waiting_change(const NodeView& node) {
  // A committed entry may also wait for the disk before it gets its turn.
  if (!node.applying && node.pending_epochs == 0) return std::nullopt;
  for (raft::Index index = node.commit; index > node.applied; index = raft::previous_index(index)) {
    const raft::EntryPtr entry = entry_at(node, index);
    if (entry != nullptr && entry->type != raft::EntryType::kNormal) return index;
  }
  return std::nullopt;
}

}  // namespace analysis
