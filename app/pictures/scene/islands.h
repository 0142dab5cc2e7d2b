// Draws a partitioned network. Nodes that can reach each other stand on one island.
#pragma once

#include <map>
#include <vector>

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/cluster/view.h"

namespace scene {

struct RingContext;

struct Island {
  std::vector<raft::NodeId> nodes;
  Point words;  // the position of its caption
  Anchor anchor = Anchor::kStart;
  bool below = false;  // the caption is short and lies below the island
};

struct IslandRoom {
  Box stage;       // the area between the controls above and the narration below
  float node = 0;  // a node's radius, including its rings
  bool small = false;
};
// Moves the nodes from their places in the ring to their islands.
std::vector<Island> place_islands(const std::vector<std::vector<raft::NodeId>>& groups,
                                  const IslandRoom& room, std::map<raft::NodeId, Point>& places);

// True if a lesson hides how many nodes make a majority.
bool covers_majority(const sim::ClusterView& view);
// True for a leader that is cut off, unless a lesson hides that.
bool leads_in_vain(const sim::ClusterView& view, const sim::NodeView& node);

void draw_islands(const RingContext& c);
// Draws each island's caption: whether it has a majority, its leader, and its voters.
void draw_island_words(const RingContext& c);

}  // namespace scene
