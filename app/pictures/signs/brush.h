// Draws in the units of the signs, which are pixels of a 1280x720 projector, and scales them into a
// display list. It keeps a mark for each thing, so that later things find free places.
#pragma once

#include <cmath>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "app/pictures/scene/glyphs.h"
#include "app/pictures/signs/mark.h"
#include "app/pictures/signs/palette.h"

namespace picture {

using scene::Anchor;
using scene::Box;
using scene::Point;

inline constexpr float kSmallestText = 24;

enum class Font : std::uint8_t { kPlain, kStrong, kCode, kPlainCode };

struct Type {
  float size = kSmallestText;
  Color color{};
  Font font = Font::kStrong;
  Anchor anchor = Anchor::kStart;
  bool italic = false;
};

// A line, or the outline of a shape. An outline lies inside its shape.
struct Edge {
  Color color{};
  float width = 0;
  float dash = 0, gap = 0;
};
inline Edge dotted(Color color, float width, float every) { return {color, width, 0.01F, every}; }

template <class Number>
float real(Number number) {
  return static_cast<float>(number);
}
inline Box box_around(Point centre, float w, float h) {
  return {centre.x - w / 2, centre.y - h / 2, w, h};
}
inline Point centre_of(const Box& box) { return {box.x + box.w / 2, box.y + box.h / 2}; }
inline Point between(Point from, Point to, float share) {
  return {from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share};
}

inline float distance(Point a, Point b) {
  return std::sqrt((a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y));
}
// Returns the shares of the line at which it enters and leaves the box. It misses the box unless
// the first is the smaller.
std::pair<float, float> passage_through(const Box& box, Point from, Point to);

// Measures text in the picture's units.
class Ruler {
 public:
  // `measure` must outlive the ruler.
  Ruler(const scene::TextMeasure& measure, float scale) : measure_(&measure), scale_(scale) {}
  float width(std::string_view text, float size, Font font = Font::kStrong) const;
  float width(std::string_view text, const Type& type) const {
    return width(text, type.size, type.font);
  }

 protected:
  float scale() const { return scale_; }

 private:
  const scene::TextMeasure* measure_;
  float scale_;
};

class Brush : public Ruler {
 public:
  // The point (0, 0) lies at `origin` in the list. The list and the marks must outlive the brush.
  // Without `marks`, it keeps none, and finds every place free.
  explicit Brush(const scene::Pen& pen, Point origin = {}, float scale = 1, Marks* marks = nullptr);
  // Returns a brush that draws smaller, and whose point (0, 0) is this one's `corner`.
  Brush shrunk(Point corner, float factor) const;

  const Palette& colours() const { return palette_; }
  scene::DisplayList& list() const { return list_; }
  scene::Pen pen() const { return {list_, theme_}; }

  void box(Box box, float radius, Color fill, Edge edge = {}) const;
  void disc(Point centre, float r, Color fill, Edge edge = {}) const;
  // From twelve o'clock, clockwise. `share` is the part of the whole circle.
  void arc(Point centre, float r, float share, Edge edge) const;
  void line(std::span<const Point> points, Edge edge) const;
  void line(std::initializer_list<Point> points, Edge edge) const {
    line(std::span(points.begin(), points.size()), edge);
  }
  // REQUIRES: a shape with a fill is convex.
  void shape(std::span<const Point> points, Color fill, Edge edge = {}) const;
  void image(const Box& box, const scene::SharedImage& shown) const {
    list_.image(placed(box), shown);
  }
  // `at.y` is the middle of the capital letters. This leaves no mark: it is for text on a shape.
  void text(Point at, std::string_view text, const Type& type) const;
  // Returns as much of the text as fits into the room, with … at the end if it was cut.
  std::string fitted(const std::string& text, const Type& type, float room) const;
  Box box_of(Point at, std::string_view text, const Type& type) const;

  // The box of the mark is in the picture's units.
  void take(Mark mark) const;
  bool is_free(Box box, bool round = false) const;
  // Returns the parts of the line on which a square of this size would not be free, as shares of
  // its length. They are ascending, and do not touch each other.
  std::vector<std::pair<float, float>> taken_along(Point from, Point to, float size) const;
  // Draws text that stands alone.
  void label(Point at, std::string_view text, const Type& type) const;
  // The same, but only if its place is free and inside `room`. Returns false otherwise.
  bool try_label(Point at, std::string_view text, const Type& type, const Box& room) const;

  // These convert to the units of the display list.
  using Ruler::scale;
  Point placed(Point point) const;
  Box placed(const Box& box) const;
  scene::Style style(const Type& type) const;
  scene::Paint paint(Color fill, const Edge& edge) const;

 private:
  void path(std::span<const Point> points, bool closed, Color fill, const Edge& edge) const;

  scene::DisplayList& list_;
  const scene::Theme& theme_;
  const Palette& palette_;
  Marks* marks_;
  Point origin_;
};

bool is_inside(const Box& box, const Box& room);

}  // namespace picture
