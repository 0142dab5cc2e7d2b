// A picture as data: shapes and texts in drawing order. A scene unit is a sixteenth of an em, so
// the same list works at every size. The window and the exports draw it; nothing here uses ImGui.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace files {
struct Image;
}

namespace scene {

struct Color {
  std::uint8_t r = 0, g = 0, b = 0, a = 0;  // if a is 0, nothing is drawn
  bool operator==(const Color&) const = default;
  bool visible() const { return a != 0; }
  // Multiplies the opacity by `share`.
  Color faded(float share) const;
  // Blends the colour over an opaque background.
  Color over(Color ground) const;
};

struct Point {
  float x = 0, y = 0;
  bool operator==(const Point&) const = default;
};

struct Box {
  float x = 0, y = 0, w = 0, h = 0;
  bool operator==(const Box&) const = default;
  float right() const { return x + w; }
  float bottom() const { return y + h; }
  bool contains(Point p) const { return p.x >= x && p.x < x + w && p.y >= y && p.y < y + h; }
  // Smaller by `margin` on every side. A negative margin makes it larger.
  Box inset(float margin) const { return {x + margin, y + margin, w - 2 * margin, h - 2 * margin}; }
};
bool overlaps_any(const Box& box, const std::vector<Box>& others);

enum class Face : std::uint8_t { kSans, kMono };
enum class Anchor : std::uint8_t { kStart, kMiddle, kEnd };

// How a shape is filled and stroked. The stroke is centred on the edge.
struct Paint {
  Color fill{};
  Color stroke{};
  float width = 1;
  float dash_on = 0;  // dash length; 0: solid; tiny values with `round` give dots
  float dash_off = 0;
  bool round = false;  // round the ends of lines and dashes
  bool operator==(const Paint&) const = default;
  Paint with_fill(Color color) const { return {color, stroke, width, dash_on, dash_off, round}; }
};

// Our fonts have no italics, so back ends shift a letter by this part of its height.
inline constexpr float kItalicSlant = 0.2F;

struct Style {
  float size = 14;  // the font size, in scene units
  Color color{};
  Face face = Face::kSans;
  int weight = 400;  // 400, 500, 600, 700
  Anchor anchor = Anchor::kStart;
  bool strike = false;
  bool italic = false;  // the letters lean by kItalicSlant, and keep their widths
  bool operator==(const Style&) const = default;
};

// Measures text. The code that owns the fonts implements it.
class TextMeasure {
 public:
  virtual ~TextMeasure() = default;
  virtual float width(std::string_view text, float size, Face face, int weight) const = 0;
  float width_in(std::string_view text, const Style& style) const {
    return width(text, style.size, style.face, style.weight);
  }
};

// Estimates widths without fonts, for tests.
class RoughMeasure final : public TextMeasure {
 public:
  float width(std::string_view text, float size, Face face, int weight) const override;
};

enum class ShapeKind : std::uint8_t { kRect, kCircle, kPath, kText, kClip, kUnclip, kImage };

// A picture from a file. Only back ends look inside it.
using SharedImage = std::shared_ptr<const files::Image>;

struct Shape {
  ShapeKind kind = ShapeKind::kRect;
  bool closed = false;     // for kPath; a filled path must be convex
  std::uint16_t part = 0;  // its place in Parts::all, counted from 1; 0: it belongs to no part
  Box box;                 // kCircle: centre x, y and radius w; kText: x, y is on the baseline
  float radius = 0;        // the corner radius of a kRect
  std::uint32_t first = 0, count = 0;  // kPath: in points; kText: in chars; kImage: in images
  Paint paint;
  Style style;
  bool operator==(const Shape&) const = default;
};

struct Run {
  std::string_view text;
  Style style;
};

// An area that leads to a web address, in those formats that have links.
struct WebLink {
  Box box;
  std::string address;
};

struct Parts;

class DisplayList {
 public:
  explicit DisplayList(const TextMeasure& measure) : measure_(&measure) {}

  // The list then records in `parts` what its shapes stand for (parts.h). They must outlive it.
  void keep_parts(Parts& parts) { parts_ = &parts; }
  const Parts* parts() const { return parts_; }

  void clear();
  // True if both lists draw the same picture.
  bool looks_as(const DisplayList& other) const;
  // Swaps the contents. Each list keeps its TextMeasure.
  void swap_shapes(DisplayList& other);
  const std::vector<Shape>& shapes() const { return shapes_; }
  const Point* points(const Shape& shape) const { return points_.data() + shape.first; }
  std::string_view text_of(const Shape& shape) const {
    return std::string_view(chars_).substr(shape.first, shape.count);
  }
  const SharedImage& image_of(const Shape& shape) const { return images_[shape.first]; }
  bool has_images() const { return !images_.empty(); }
  const std::vector<WebLink>& web_links() const { return web_links_; }

  void rect(Box box, float radius, Paint paint);
  void circle(float x, float y, float r, Paint paint);
  void line(Point a, Point b, Paint paint);
  void path(std::span<const Point> points, bool closed, Paint paint);
  void path(std::initializer_list<Point> points, bool closed, Paint paint) {
    path(std::span<const Point>(points.begin(), points.size()), closed, paint);
  }
  // Stretches the image over the box. It does not fade. REQUIRES: it is not null.
  void image(Box box, SharedImage shown);
  // Angles are in degrees, clockwise from twelve o'clock.
  void arc(float x, float y, float r, float from, float to, Paint paint);
  // `y` is the baseline. Returns the right end. The text goes through printable().
  float text(float x, float y, std::string_view text, Style style);
  // Draws one line in several styles. The anchor applies to all of it. Returns the right end.
  float runs(float x, float y, const std::vector<Run>& runs, Anchor anchor = Anchor::kStart);
  // Like text(), but shortens the text with an ellipsis if it is wider than `room`.
  float text_within(float x, float y, std::string_view text, float room, Style style);
  void web_link(Box box, std::string_view address);
  // Moves the shapes from `first` on so that they are drawn before shape `below`.
  void send_back(std::size_t first, std::size_t below);
  void push_clip(Box box);
  void pop_clip();

  // Fades everything that is drawn until pop_alpha(). Calls can be nested.
  void push_alpha(float alpha);
  void pop_alpha();

  float width(std::string_view text, const Style& style) const;
  const TextMeasure& measure() const { return *measure_; }

 private:
  friend class PartScope;

  Shape& add(ShapeKind kind, Box box, Paint paint);
  // REQUIRES: `clean` is printable, and `wide` is its width.
  float add_text(float x, float y, std::string_view clean, float wide, Style style);

  const TextMeasure* measure_;  // not owned
  std::vector<Shape> shapes_;
  std::vector<Point> points_;
  std::string chars_;
  std::vector<SharedImage> images_;
  std::vector<WebLink> web_links_;
  std::vector<float> alphas_;
  Parts* parts_ = nullptr;  // not owned
  std::uint16_t part_ = 0;  // the part that is being drawn
};

// Returns as much of `text` as fits into `room`, with … at the end if it was cut.
std::string shortened(const TextMeasure& measure, std::string_view text, float room,
                      const Style& style);
// The point at `degrees` (0 = twelve o'clock, clockwise) on a circle.
Point polar(float x, float y, float r, float degrees);
// The corners of a regular polygon. The first corner lies at `degrees`.
std::vector<Point> polygon(float x, float y, float r, int corners, float degrees = 0);

}  // namespace scene
