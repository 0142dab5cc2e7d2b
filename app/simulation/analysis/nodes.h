// Which nodes run, lead and seek votes.
#pragma once

#include <algorithm>
#include <vector>
#include "app/simulation/cluster/view.h"

namespace analysis {

using raft::NodeId;
using sim::ClusterView;
using sim::NodeView;
using Nodes = std::vector<NodeId>;

inline bool lists(const Nodes& nodes, NodeId node) {
  return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

// True unless the node is known to be down, halted or paused.
inline bool is_up(const NodeView& node) { return node.state == sim::NodeState::kUp; }

inline bool is_known_to_run(const NodeView& node) { return is_up(node) && !node.unknown.running; }

// True in a pre-vote, too.
inline bool is_candidate(const NodeView& node) {
  return is_up(node) &&
         (node.role == sim::RoleName::kCandidate || node.role == sim::RoleName::kPreCandidate);
}

// True if the node takes itself for the leader. A paused node does so, but a halted one does not.
inline bool leads(const NodeView& node) {
  return node.role == sim::RoleName::kLeader &&
         (is_up(node) || node.state == sim::NodeState::kPaused);
}

// Returns the leader with the highest term among these nodes, if they are up. Null if none leads.
inline const NodeView* leader_among(const ClusterView& view, const Nodes& nodes) {
  const NodeView* best = nullptr;
  for (const NodeView& node : view.nodes) {
    if (!is_up(node) || !leads(node) || !lists(nodes, node.id)) continue;
    if (best == nullptr || node.term > best->term) best = &node;
  }
  return best;
}

}  // namespace analysis
