#include "app/pictures/signs/brush.h"

#include <algorithm>
#include <array>

#include "app/support/characters/printable.h"

namespace picture {
namespace {

// Half the height of a capital letter, as a part of the font's size.
constexpr float kHalfCapital = 0.362F;

scene::Style style_of(const Type& type, float scale) {
  scene::Style style{.size = type.size * scale, .color = type.color, .anchor = type.anchor};
  style.italic = type.italic;
  if (type.font == Font::kStrong) style.weight = 600;
  if (type.font == Font::kPlainCode) style.face = scene::Face::kMono;
  if (type.font == Font::kCode) {
    style.face = scene::Face::kMono;
    style.weight = 700;
  }
  return style;
}

}  // namespace

float Ruler::width(std::string_view text, float size, Font font) const {
  const scene::Style style = style_of({.size = size, .font = font}, scale_);
  if (characters::is_plain(text)) return measure_->width_in(text, style) / scale_;
  return measure_->width_in(characters::printable(text), style) / scale_;
}

Brush::Brush(const scene::Pen& pen, Point origin, float scale, Marks* marks)
    : Ruler(pen.list.measure(), scale),
      list_(pen.list),
      theme_(pen.t),
      palette_(palette_for(pen.t)),
      marks_(marks),
      origin_(origin) {}

Brush Brush::shrunk(Point corner, float factor) const {
  return Brush(pen(), placed(corner), scale() * factor, marks_);
}

Point Brush::placed(Point point) const {
  return {origin_.x + point.x * scale(), origin_.y + point.y * scale()};
}

Box Brush::placed(const Box& box) const {
  const Point corner = placed(Point{box.x, box.y});
  return {corner.x, corner.y, box.w * scale(), box.h * scale()};
}

scene::Style Brush::style(const Type& type) const { return style_of(type, scale()); }

scene::Paint Brush::paint(Color fill, const Edge& edge) const {
  if (edge.width == 0) return {.fill = fill};
  return {fill, edge.color, edge.width * scale(), edge.dash * scale(), edge.gap * scale(), true};
}

void Brush::box(Box box, float radius, Color fill, Edge edge) const {
  const Box inner = box.inset(std::min({edge.width, box.w, box.h}) / 2);
  list_.rect(placed(inner), std::min({radius, inner.w / 2, inner.h / 2}) * scale(),
             paint(fill, edge));
}

void Brush::disc(Point centre, float r, Color fill, Edge edge) const {
  const Point at = placed(centre);
  list_.circle(at.x, at.y, (r - edge.width / 2) * scale(), paint(fill, edge));
}

void Brush::arc(Point centre, float r, float share, Edge edge) const {
  const Point at = placed(centre);
  list_.arc(at.x, at.y, r * scale(), 0, 360 * share, paint({}, edge));
}

void Brush::path(std::span<const Point> points, bool closed, Color fill, const Edge& edge) const {
  // Most paths are short, and need no memory from the heap.
  constexpr std::size_t kShort = 8;
  std::array<Point, kShort> few;
  std::vector<Point> many(points.size() > kShort ? points.size() : 0);
  const std::span<Point> scaled(many.empty() ? few.data() : many.data(), points.size());
  std::copy(points.begin(), points.end(), scaled.begin());
  for (Point& point : scaled) point = placed(point);
  list_.path(scaled, closed, paint(fill, edge));
}

void Brush::line(std::span<const Point> points, Edge edge) const {
  if (points.size() > 1) path(points, false, {}, edge);
}

void Brush::shape(std::span<const Point> points, Color fill, Edge edge) const {
  path(points, true, fill, edge);
}

void Brush::text(Point at, std::string_view text, const Type& type) const {
  if (text.empty()) return;
  const Point base = placed(Point{at.x, at.y + kHalfCapital * type.size});
  list_.text(base.x, base.y, text, style_of(type, scale()));
}

std::string Brush::fitted(const std::string& text, const Type& type, float room) const {
  if (text.empty()) return text;
  return scene::shortened(list_.measure(), text, room * scale(), style(type));
}

Box Brush::box_of(Point at, std::string_view text, const Type& type) const {
  Box box = box_around(at, width(text, type), type.size);
  if (type.anchor == Anchor::kStart) box.x = at.x;
  if (type.anchor == Anchor::kEnd) box.x = at.x - box.w;
  return box;
}

void Brush::take(Mark mark) const {
  mark.box = placed(mark.box);
  if (marks_ != nullptr) marks_->push_back(mark);
}

bool Brush::is_free(Box box, bool round) const {
  if (marks_ == nullptr) return true;
  const Mark wanted{.box = placed(box), .round = round};
  const Box& own = wanted.box;
  return std::none_of(marks_->begin(), marks_->end(), [&](const Mark& taken) {
    // Most marks are far away, and this test is much cheaper than overlap().
    const bool touches = taken.box.y < own.bottom() && own.y < taken.box.bottom() &&
                         taken.box.x < own.right() && own.x < taken.box.right();
    return touches && !taken.is_area() && overlap(wanted, taken);
  });
}

std::vector<std::pair<float, float>> Brush::taken_along(Point from, Point to, float size) const {
  std::vector<std::pair<float, float>> parts;
  if (marks_ == nullptr) return parts;
  const Point start = placed(from), end = placed(to);
  for (const Mark& mark : *marks_) {
    // A circle leaves the corners of its box free.
    const float corner = mark.round ? 0.08F * mark.box.w : 0;
    const auto part = passage_through(mark.box.inset(corner - size * scale() / 2), start, end);
    if (!mark.is_area() && part.first < part.second) parts.push_back(part);
  }
  std::sort(parts.begin(), parts.end());
  std::vector<std::pair<float, float>> joined;
  for (const auto& part : parts) {
    if (joined.empty() || part.first > joined.back().second) joined.push_back(part);
    joined.back().second = std::max(joined.back().second, part.second);
  }
  return joined;
}

void Brush::label(Point at, std::string_view words, const Type& type) const {
  text(at, words, type);
  take({.box = box_of(at, words, type)});
}

bool Brush::try_label(Point at, std::string_view words, const Type& type, const Box& room) const {
  const Box box = box_of(at, words, type);
  if (words.empty() || !is_inside(box, room) || !is_free(box.inset(-2))) return false;
  text(at, words, type);
  take({.box = box});
  return true;
}

std::pair<float, float> passage_through(const Box& box, Point from, Point to) {
  // Most boxes are far away, and this test needs no division.
  if (std::max(from.x, to.x) < box.x || std::min(from.x, to.x) > box.right() ||
      std::max(from.y, to.y) < box.y || std::min(from.y, to.y) > box.bottom())
    return {1, 0};
  float enters = 0, leaves = 1;
  const auto clip = [&](float start, float end, float low, float high) {
    if (start == end) {
      if (start < low || start > high) leaves = 0;
      return;
    }
    const float one = (low - start) / (end - start), other = (high - start) / (end - start);
    enters = std::max(enters, std::min(one, other));
    leaves = std::min(leaves, std::max(one, other));
  };
  clip(from.x, to.x, box.x, box.right());
  clip(from.y, to.y, box.y, box.bottom());
  return {enters, leaves};
}

bool is_inside(const Box& box, const Box& room) {
  constexpr float kRounding = 0.05F;
  const Box outer = room.inset(-kRounding);
  return box.x >= outer.x && box.y >= outer.y && box.right() <= outer.right() &&
         box.bottom() <= outer.bottom();
}

}  // namespace picture
