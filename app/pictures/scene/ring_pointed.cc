#include "app/pictures/scene/ring_parts.h"

namespace scene {

void draw_pointed(const RingContext& c) {
  const RingLayout& ring = c.layout;
  // A node's highlight lies outside the rings that show its role, and ends before its card.
  const float width = (ring.bare ? 0.11F * ring.r : 5) * c.t.line;
  const float r = ring.bare ? 1.6F * ring.r : ring.r + ring.card_gap - 4 - width / 2;
  for (const auto& [from, to] : c.input.pointed_links) {
    if (!ring.places.contains(from) || !ring.places.contains(to)) continue;
    const Lane way =
        lane(ring.places.at(from), ring.places.at(to), r + width / 2, ring.lane_offset);
    c.list.line(way.from, way.to, {.stroke = c.t.accent.faded(0.28F), .width = 2 * ring.message_r});
  }
  for (const NodeId node : c.input.pointed_nodes) {
    if (!ring.places.contains(node)) continue;
    const Point at = ring.places.at(node);
    c.list.circle(at.x, at.y, r, {.stroke = c.t.accent.faded(0.5F), .width = width});
  }
}

}  // namespace scene
