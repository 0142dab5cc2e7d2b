// Draws a partitioned network. Nodes that can reach each other stand on one island.
#pragma once

#include <map>
#include <vector>

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/cluster/view.h"

namespace scene {

struct RingContext;

// Splits the nodes into islands. All links between two islands are cut in both directions. A
// connected network is one island.
std::vector<std::vector<raft::NodeId>> islands_of(const sim::ClusterView& view);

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

// Whether a group of nodes can elect a leader and commit. In a joint configuration, the group needs
// a majority of both sets of voters.
struct Strength {
  // `of` is the number of voters, and `here` counts those that are up and in this group. `of_too`
  // and `here_too` are the same counts for the outgoing voters of a joint configuration.
  std::size_t here = 0, of = 0, here_too = 0, of_too = 0;
  bool majority = false;
};
Strength strength_of(const sim::ClusterView& view, const std::vector<raft::NodeId>& nodes);
// True if a lesson hides how many nodes make a majority.
bool covers_majority(const sim::ClusterView& view);
// True for a leader that reaches too few running voters to commit.
bool leads_in_vain(const sim::ClusterView& view, const sim::NodeView& node);

void draw_islands(const RingContext& c);
// Draws each island's caption: whether it has a majority, its leader, and its voters.
void draw_island_words(const RingContext& c);

}  // namespace scene
