#include "app/pictures/desk_picture/ring_parts.h"

namespace scene {

void draw_pointed(const RingContext& c) {
  const RingLayout& ring = c.layout;
  // A node's highlight lies outside the rings that show its role. It ends before the node's card,
  // or in a bare ring before the picture's edge.
  const float width = ring.bare ? 4 : 5 * c.t.line;
  const float outer = kRings * ring.r + (ring.bare ? 5.0F : 8.0F);
  for (const auto& [from, to] : c.input.pointed_links) {
    if (!ring.places.contains(from) || !ring.places.contains(to)) continue;
    const Lane way = lane(ring.places.at(from), ring.places.at(to), outer, ring.lane_offset);
    c.list.line(way.from, way.to, {.stroke = c.t.accent.faded(0.28F), .width = 2 * ring.message_r});
  }
  for (const NodeId node : c.input.pointed_nodes) {
    if (!ring.places.contains(node)) continue;
    const Point at = ring.places.at(node);
    c.list.circle(at.x, at.y, outer - width / 2,
                  {.stroke = c.t.accent.faded(0.5F), .width = width});
  }
}

}  // namespace scene
