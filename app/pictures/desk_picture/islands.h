// Draws a partitioned network. Nodes that can reach each other stand on one island.
#pragma once

#include <vector>

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/cluster/view.h"

namespace scene {

struct Island {
  std::vector<raft::NodeId> nodes;
  Point words;  // the middle of its caption's baseline
  Box land{};   // empty in a ring without cards, where the shore follows the nodes
};

// True if a lesson hides how many nodes make a majority.
bool covers_majority(const sim::ClusterView& view);
// True for a leader that is cut off, unless a lesson hides that.
bool leads_in_vain(const sim::ClusterView& view, const sim::NodeView& node);

}  // namespace scene
