#include "app/simulation/analysis/shut_out.h"

#include "app/simulation/analysis/reach.h"

namespace analysis {

bool is_shut_out(const ClusterView& view, const NodeView& node) {
  const auto are_linked = [&](NodeId one, NodeId other) {
    return worse(on_link(view, one, other), on_link(view, other, one)).flow() != Flow::kBlocked;
  };
  const auto has_majority = [&](const NodeView& one) {
    return tally(view, one, [&](NodeId id) { return are_linked(one.id, id); }).is_majority();
  };
  const NodeView* leader = view.node(view.leader);
  if (leader != nullptr && has_majority(*leader)) return !are_linked(node.id, leader->id);
  return !has_majority(node);
}

}  // namespace analysis
