#include "app/simulation/scenario/convergence_words.h"

#include <algorithm>

#include "app/simulation/analysis/convergence.h"
#include "app/simulation/analysis/majority.h"
#include "app/support/words/lists.h"

namespace scenario {

words::Phrase stopped_majority_words(const sim::ClusterView& view) {
  const auto is_in = [&](sim::NodeState state) {
    return [&view, state](raft::NodeId id) {
      return view.node(id) != nullptr && view.node(id)->state == state;
    };
  };
  const raft::ConfState* members = view.members();
  if (members == nullptr) return {};
  const auto missing = analysis::shortfall(*members, is_in(sim::NodeState::kUp));
  if (!missing) return {};
  const analysis::Nodes& voters = missing->voters;
  const auto down = static_cast<std::size_t>(
      std::count_if(voters.begin(), voters.end(), is_in(sim::NodeState::kDown)));
  if (down > 1 && down + missing->have == view.nodes.size())
    return words::phrase("{1} of {2} nodes are down", down, voters.size());
  return words::phrase("too few of the voters {1} are running: {2} of {3}",
                       words::node_list(voters), missing->have, voters.size());
}

words::Phrase convergence_words(const sim::ClusterView& view) {
  using enum analysis::Divergence::Kind;
  using words::phrase;
  const auto [kind, node, request] = analysis::divergence_of(view);
  switch (kind) {
    case kNone:
      break;
    case kNoLeader:
      return phrase("there is no leader");
    case kOpenRequest:
      return phrase("r{1} is pending", request);
    case kOtherLeader:
      return phrase("{1} does not follow the leader {2}", node->id, view.leader);
    case kOtherLog:
      return phrase("{1}'s log ends at {2}, and the leader's at {3}", node->id, node->last,
                    view.node(view.leader)->last);
    case kUncommitted:
      return phrase("{1} has not committed entry {2}", node->id, raft::next_index(node->commit));
    case kUnapplied:
      return phrase("{1} has not applied entry {2}", node->id, raft::next_index(node->applied));
    case kOtherRows:
      return phrase("{1}'s store differs from the leader's", node->id);
  }
  return phrase("the cluster has converged");
}

}  // namespace scenario
