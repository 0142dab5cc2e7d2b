// What a line that somebody draws across the ring parts: one link, or the nodes at its one side
// from those at the other.
#pragma once

#include <utility>
#include <vector>

#include "app/pictures/scene/ring.h"

namespace scene {

struct Parting {
  std::vector<std::pair<NodeId, NodeId>> links;  // whole so far, cut both ways then
  std::vector<std::vector<NodeId>> islands;      // as they will be
  bool parts = false;  // nodes from nodes; else the links alone are cut, and all still hear all
  bool empty() const { return links.empty(); }
};

Parting parting_of(const sim::ClusterView& view, const RingLayout& layout, Point from, Point to);

// The line, and what it will come to.
void draw_parting(const sim::ClusterView& view, const RingLayout& layout, const Parting& parting,
                  Point from, Point to, const Theme& theme, DisplayList& list);

}  // namespace scene
