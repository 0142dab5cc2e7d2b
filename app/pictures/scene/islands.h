// A cut network as a picture: who still hears each other stands on an island, with water between.
#pragma once

#include <map>
#include <vector>

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/cluster/view.h"

namespace scene {

struct RingContext;

// Groups of nodes of which nobody hears another group, in either direction; one: the network is
// whole.
std::vector<std::vector<raft::NodeId>> islands_of(const sim::ClusterView& view);

struct Island {
  std::vector<raft::NodeId> nodes;
  Point words;  // where they begin
  Anchor anchor = Anchor::kStart;
  bool below = false;  // they stand below the land, and are few
};

struct IslandRoom {
  Box stage;       // without what stands above and below the picture
  float node = 0;  // radius with its rings
  bool small = false;
};
// Moves the nodes from where they stand in the ring to their islands.
std::vector<Island> place_islands(const std::vector<std::vector<raft::NodeId>>& groups,
                                  const IslandRoom& room, std::map<raft::NodeId, Point>& places);

// Whether the nodes can elect a leader and commit: a majority of every configuration by which they
// count.
struct Strength {
  // Voters that run here, of all; the latter two of a joint configuration.
  std::size_t here = 0, of = 0, here_too = 0, of_too = 0;
  bool majority = false;
};
Strength strength_of(const sim::ClusterView& view, const std::vector<raft::NodeId>& nodes);
// What a majority is is not to be seen.
bool covers_majority(const sim::ClusterView& view);
// It leads, and too few hear it to commit anything: others are cut off, or do not run.
bool leads_in_vain(const sim::ClusterView& view, const sim::NodeView& node);

void draw_islands(const RingContext& c);
// A majority or not, who leads, and the discs of who may vote.
void draw_island_words(const RingContext& c);

}  // namespace scene
