#include "app/simulation/analysis/island_verdict.h"

#include <algorithm>

namespace analysis {

IslandVerdict verdict_of(const ClusterView& view, const Nodes& island, const Strength& strength) {
  if (strength.tally.is_majority()) {
    const auto surely_counts = [&](NodeId id) {
      return lists(strength.nodes, id) && is_known_to_run(*view.node(id));
    };
    return tally(view, *view.node(strength.centre), surely_counts).is_majority()
               ? IslandVerdict::kMajority
               : IslandVerdict::kNotKnown;
  }
  const auto has_majority = [&](NodeId id) {
    const NodeView& node = *view.node(id);
    const bool votes = node.config.voters.empty() || raft::is_voter(node.config, id);
    return id != strength.centre && is_up(node) && votes && !is_cut_off(view, node);
  };
  return std::any_of(island.begin(), island.end(), has_majority) ? IslandVerdict::kNotForCentre
                                                                 : IslandVerdict::kNoMajority;
}

}  // namespace analysis
