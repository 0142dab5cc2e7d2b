#include "app/pictures/class_picture/drag.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "app/pictures/signs/signs.h"

namespace picture {
namespace {

void read_node_drag(const Frame& frame, const Content& content, const Marks& marks, Drag& drag) {
  drag.kind = Drag::Kind::kLooseNode;
  const Mark* onto = mark_near(marks, MarkKind::kNode, drag.to, 16 * frame.scale);
  const Mark* beside = onto;
  if (beside == nullptr) beside = mark_near(marks, MarkKind::kRow, drag.to, 30 * frame.scale);
  // On the ring, an island reaches a little beyond its nodes.
  if (beside == nullptr) beside = mark_near(marks, MarkKind::kNode, drag.to, 90 * frame.scale);
  if (beside == nullptr || beside->node == drag.node) return;
  const bool crosses = content.island_of(beside->node) != content.island_of(drag.node);
  if (!crosses && onto == nullptr) return;
  drag.kind = crosses ? Drag::Kind::kJoin : Drag::Kind::kCutTo;
  drag.other = beside->node;
}

void read_line_drag(const Frame& frame, const Marks& marks, Drag& drag) {
  constexpr float kShortestLine = 60;
  const float across = std::abs(drag.to.x - drag.from.x), down = std::abs(drag.to.y - drag.from.y);
  if (std::hypot(across, down) < kShortestLine * frame.scale) return;
  const Mark *above = nullptr, *below = nullptr;
  for (const Mark& mark : marks) {
    if (mark.kind == MarkKind::kNode) drag.places[mark.node] = centre_of(mark.box);
    if (mark.kind != MarkKind::kRow) continue;
    if (centre_of(mark.box).y < drag.from.y) {
      if (above == nullptr || mark.box.y > above->box.y) above = &mark;
    } else if (below == nullptr || mark.box.y < below->box.y) {
      below = &mark;
    }
  }
  if (above != nullptr || below != nullptr) {
    if (above == nullptr || below == nullptr || down > across) return;
    drag.node = above->node;
    drag.other = below->node;
    drag.from.y = drag.to.y = (above->box.bottom() + below->box.y) / 2;
    for (auto& [node, place] : drag.places) place.x = (drag.from.x + drag.to.x) / 2;
  }
  drag.kind = Drag::Kind::kLine;
}

// The arrow bends to the left, so that it passes the nodes between its ends.
void draw_drag_arrow(const Brush& brush, const Box& from, const Box& to, Edge edge, bool cuts) {
  constexpr int kSteps = 48;
  const Point start = centre_of(from), end = centre_of(to);
  const auto length = [](Point a, Point b) { return std::hypot(a.x - b.x, a.y - b.y); };
  Point bend = between(start, end, 0.5F);
  bend.x = std::max(0.0F, bend.x - std::max(0.0F, 170 - std::abs(end.x - start.x)));
  std::vector<Point> way;
  for (int step = 0; step <= kSteps; ++step) {
    const float share = real(step) / kSteps;
    const Point at = between(between(start, bend, share), between(bend, end, share), share);
    if (length(at, start) > from.w / 2 + 4 && length(at, end) > to.w / 2 + 18) way.push_back(at);
  }
  if (way.size() < 3) return;
  const auto beside = [&](std::size_t i, float ahead, float aside) {
    const float step = std::max(0.01F, length(way[i], way[i - 1]));
    const Point unit{(way[i].x - way[i - 1].x) / step, (way[i].y - way[i - 1].y) / step};
    return Point{way[i].x + ahead * unit.x - aside * unit.y,
                 way[i].y + ahead * unit.y + aside * unit.x};
  };
  const std::size_t last = way.size() - 1, middle = way.size() / 2;
  brush.line(way, edge);
  brush.shape(std::array{beside(last, -2, -9), beside(last, 15, 0), beside(last, -2, 9)},
              edge.color);
  if (cuts) draw_zigzag(brush, beside(middle, 0, -21), beside(middle, 0, 21), 8);
}

}  // namespace

const Mark* mark_of_node(const Marks& marks, NodeId node) {
  for (const Mark& mark : marks) {
    if (mark.kind == MarkKind::kNode && mark.node == node) return &mark;
  }
  return nullptr;
}

Drag read_drag(const Frame& frame, const Content& content, const Marks& marks, NodeId held,
               Point from, Point to) {
  Drag drag{.node = held, .from = from, .to = to, .picture = frame.box};
  if (held == raft::kNoNode) {
    read_line_drag(frame, marks, drag);
  } else {
    read_node_drag(frame, content, marks, drag);
  }
  return drag;
}

void draw_drag(const scene::Pen& pen, const Frame& frame, const Marks& marks, const Drag& drag) {
  if (drag.kind == Drag::Kind::kNone) return;
  const Palette& c = palette_for(pen.t);
  const Brush brush(pen, {frame.box.x, frame.box.y}, frame.scale);
  const Point size{frame.box.w / frame.scale, frame.box.h / frame.scale};
  const auto in_units = [&size](Point point, const Box& picture) {
    return Point{(point.x - picture.x) / picture.w * size.x,
                 (point.y - picture.y) / picture.h * size.y};
  };
  const auto circle_of = [&](const Mark& mark) {
    const float width = mark.box.w / frame.scale;
    return box_around(in_units(centre_of(mark.box), frame.box), width, width);
  };
  Point from = in_units(drag.from, drag.picture), to = in_units(drag.to, drag.picture);
  const Mark *node = mark_of_node(marks, drag.node), *other = mark_of_node(marks, drag.other);
  if (drag.kind == Drag::Kind::kLine) {
    if (node != nullptr && other != nullptr) {
      constexpr float kEdge = 36, kClear = 10;
      const float y = (centre_of(circle_of(*node)).y + centre_of(circle_of(*other)).y) / 2;
      from.y = to.y = y;
      const float left = std::min(from.x, to.x) - kClear, right = std::max(from.x, to.x) + kClear;
      const Edge dots = dotted(c.danger, 3, 10);
      if (left > kEdge) brush.line({{kEdge, y}, {left, y}}, dots);
      if (right < size.x - kEdge) brush.line({{size.x - kEdge, y}, {right, y}}, dots);
    }
    return draw_zigzag(brush, from, to, 13);
  }
  if (node == nullptr) return;
  const Box held = circle_of(*node);
  if (drag.kind == Drag::Kind::kCutTo && other != nullptr)
    return draw_drag_arrow(brush, held, circle_of(*other), {c.danger, 4}, true);
  const Edge edge = drag.kind == Drag::Kind::kJoin ? Edge{c.ink, 4} : dotted(c.second_ink, 4, 10);
  draw_drag_arrow(brush, held, box_around(to, held.w, held.w), edge, false);
  brush.disc(to, held.w / 2, {}, edge);
}

}  // namespace picture
