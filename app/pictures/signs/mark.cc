#include "app/pictures/signs/mark.h"

#include <algorithm>
#include <cmath>

namespace picture {
namespace {

// A circle is its centre with a rim around it, and a box has no rim.
float rim_of(const Mark& mark) { return mark.round ? mark.box.w / 2 : 0; }

float gap_between(float from, float to, float other_from, float other_to) {
  return std::max(from, other_from) - std::min(to, other_to);
}

}  // namespace

bool overlap(const Mark& one, const Mark& other) {
  constexpr float kRounding = 0.05F;
  const scene::Box a = one.box.inset(rim_of(one)), b = other.box.inset(rim_of(other));
  const float across = gap_between(a.x, a.right(), b.x, b.right());
  const float down = gap_between(a.y, a.bottom(), b.y, b.bottom());
  const float rims = rim_of(one) + rim_of(other) - kRounding;
  if (rims < 0) return across < rims && down < rims;
  const float x = std::max(0.0F, across), y = std::max(0.0F, down);
  return x * x + y * y < rims * rims;
}

const Mark* mark_at(const Marks& marks, MarkKind kind, scene::Point point) {
  for (const Mark& mark : marks) {
    if (mark.kind == kind && mark.box.contains(point)) return &mark;
  }
  return nullptr;
}

const Mark* mark_near(const Marks& marks, MarkKind kind, scene::Point point, float reach) {
  const Mark* nearest = nullptr;
  for (const Mark& mark : marks) {
    if (mark.kind != kind) continue;
    const scene::Box& box = mark.box;
    const float away = std::hypot(gap_between(box.x, box.right(), point.x, point.x),
                                  gap_between(box.y, box.bottom(), point.y, point.y));
    if (away > reach) continue;
    reach = away;
    nearest = &mark;
  }
  return nearest;
}

std::vector<std::pair<NodeId, NodeId>> links_of(const Content& content, const Mark& zigzag) {
  std::vector<std::pair<NodeId, NodeId>> links;
  const auto add = [&](NodeId one, NodeId other) {
    if (content.is_cut(one, other)) links.emplace_back(one, other);
    if (content.is_cut(other, one)) links.emplace_back(other, one);
  };
  if (zigzag.kind == MarkKind::kCut) add(zigzag.node, {zigzag.number});
  const std::vector<Island>& islands = content.islands;
  if (zigzag.kind != MarkKind::kPartition || zigzag.number >= islands.size()) return links;
  const auto place = static_cast<std::size_t>(zigzag.number);
  for (const NodeId one : islands[place].nodes) {
    for (const NodeId other : islands[(place + 1) % islands.size()].nodes) add(one, other);
  }
  return links;
}

}  // namespace picture
