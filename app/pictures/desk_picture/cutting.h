// Finds what a line drawn across the ring cuts: one link, or all links between its two sides.
#pragma once

#include <utility>
#include <vector>

#include "app/pictures/desk_picture/desk_ring.h"
#include "app/simulation/cluster/view.h"

namespace scene {

struct Parting {
  std::vector<std::pair<NodeId, NodeId>> links;  // working links that will be cut both ways
  std::vector<std::vector<NodeId>> islands;      // the groups of connected nodes after the cut
  bool parts = false;  // true: the network splits; false: only a link is cut
  bool empty() const { return links.empty(); }
};

Parting parting_of(const sim::ClusterView& view, const std::map<NodeId, Point>& places, Point from,
                   Point to);
// True if no link inside any of the islands is cut. `partition` would restore such a link.
bool is_whole(const sim::ClusterView& view, const std::vector<std::vector<NodeId>>& islands);
// Returns the commands that make the cut.
std::vector<sim::Command> commands_of(const sim::ClusterView& view, const Parting& parting);

// Draws the line and a preview of its effect.
void draw_parting(const Pen& pen, const sim::ClusterView& view, const picture::DrawnRing& ring,
                  Point from, Point to);

}  // namespace scene
