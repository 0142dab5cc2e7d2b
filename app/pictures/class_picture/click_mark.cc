#include "app/pictures/class_picture/click_mark.h"

#include <algorithm>
#include <cmath>

#include "app/pictures/class_picture/drag.h"
#include "app/pictures/signs/brush.h"
#include "app/support/words/tr.h"

namespace picture {

void draw_click_mark(const scene::Pen& pen, const Frame& frame, const scene::Box& box) {
  const Brush brush(pen);
  const Box around = box.inset(-9 * frame.scale);
  const float arm = std::min({18 * frame.scale, around.w / 3, around.h / 3});
  for (const auto& [x, across] : {std::pair{around.x, arm}, {around.right(), -arm}}) {
    for (const auto& [y, down] : {std::pair{around.y, arm}, {around.bottom(), -arm}})
      brush.line({{x + across, y}, {x, y}, {x, y + down}},
                 {brush.colours().highlight_edge, 5 * frame.scale});
  }
}

std::optional<scene::Box> draw_cut_here(const scene::Pen& pen, const Frame& frame,
                                        const Marks& marks, NodeId node) {
  const Mark* own = mark_of_node(marks, node);
  const auto is_row = [](const Mark& mark) { return mark.kind == MarkKind::kRow; };
  if (own == nullptr || std::any_of(marks.begin(), marks.end(), is_row)) return std::nullopt;
  // The line is an arc around the node. Its angles count from the direction to the first other
  // node.
  const Point centre = centre_of(own->box);
  std::optional<float> zero;
  float least = 0, most = 0, radius = frame.box.w;
  for (const Mark& other : marks) {
    if (other.kind != MarkKind::kNode || other.node == node) continue;
    const Point at = centre_of(other.box);
    const float angle = std::atan2(at.y - centre.y, at.x - centre.x);
    if (!zero) zero = angle;
    const float turned = std::atan2(std::sin(angle - *zero), std::cos(angle - *zero));
    least = std::min(least, turned);
    most = std::max(most, turned);
    radius = std::min({radius, distance(centre, at) / 2, 1.15F * own->box.w});
  }
  if (!zero) return std::nullopt;
  const auto point_at = [&](float share, float r) {
    constexpr float kBeyond = 0.3F;
    const float angle = *zero + least - kBeyond + share * (most - least + 2 * kBeyond);
    return Point{centre.x + r * std::cos(angle), centre.y + r * std::sin(angle)};
  };
  constexpr int kSteps = 24;
  std::vector<Point> line;
  Point low = point_at(0, radius), high = low;
  for (int step = 0; step <= kSteps; ++step) {
    const Point at = line.emplace_back(point_at(real(step) / kSteps, radius));
    low = {std::min(low.x, at.x), std::min(low.y, at.y)};
    high = {std::max(high.x, at.x), std::max(high.y, at.y)};
  }
  const Brush brush(pen);
  const float k = frame.scale;
  brush.line(line, {brush.colours().highlight_edge, 4 * k, 11 * k, 11 * k});
  brush.text(point_at(0.5F, radius + 34 * k), words::tr("cut here"),
             {kSmallestText * k, brush.colours().crown_edge, Font::kPlain, Anchor::kMiddle});
  return Box{low.x, low.y, high.x - low.x, high.y - low.y}.inset(-24 * k);
}

}  // namespace picture
