#include "app/pictures/class_picture/mark.h"

#include <algorithm>

namespace class_picture {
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

}  // namespace class_picture
