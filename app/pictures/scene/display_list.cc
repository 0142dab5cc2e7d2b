#include "app/pictures/scene/display_list.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstring>

#include "app/pictures/scene/parts.h"
#include "app/support/characters/printable.h"

namespace scene {
namespace {

// A value may be as large as a mebibyte, so only its first bytes are measured and shown.
constexpr std::size_t kMostTextBytes = 600;
constexpr float kPi = 3.14159265358979f;

// Comparing bytes is much quicker than comparing floats. It tells 0 from -0, which only costs a
// redraw.
template <std::size_t kBytes>
bool same_bytes(const void* a, const void* b) {
  return std::memcmp(a, b, kBytes) == 0;
}

// A text has no paint, and other shapes have no style.
bool look_alike(const Shape& a, const Shape& b) {
  if (a.kind != b.kind || a.first != b.first || a.count != b.count) return false;
  if (!same_bytes<sizeof(Box)>(&a.box, &b.box)) return false;
  if (a.kind == ShapeKind::kText) return a.style == b.style;
  return a.closed == b.closed && a.radius == b.radius && a.paint.round == b.paint.round &&
         same_bytes<offsetof(Paint, round)>(&a.paint, &b.paint);
}

}  // namespace

Color Color::faded(float share) const {
  const float alpha = std::clamp(static_cast<float>(a) * share, 0.0f, 255.0f);
  return {r, g, b, static_cast<std::uint8_t>(alpha + 0.5f)};
}

bool overlaps_any(const Box& box, const std::vector<Box>& others) {
  return std::any_of(others.begin(), others.end(), [&](const Box& other) {
    return box.x < other.right() && other.x < box.right() && box.y < other.bottom() &&
           other.y < box.bottom();
  });
}

Color Color::over(Color ground) const {
  const auto mixed = [this](std::uint8_t above, std::uint8_t below) {
    return static_cast<std::uint8_t>((above * a + below * (255 - a) + 127) / 255);
  };
  return {mixed(r, ground.r), mixed(g, ground.g), mixed(b, ground.b), 255};
}

std::string shortened(const TextMeasure& measure, std::string_view text, float room,
                      const Style& style) {
  std::string clean = characters::printable(text.substr(0, kMostTextBytes));
  if (text.size() <= kMostTextBytes && measure.width_in(clean, style) <= room) return clean;
  std::size_t low = 0, high = clean.size();
  const float ellipsis = measure.width_in("…", style);
  while (low < high) {
    const std::size_t middle = (low + high + 1) / 2;
    if (measure.width_in(std::string_view(clean).substr(0, middle), style) + ellipsis <= room) {
      low = middle;
    } else {
      high = middle - 1;
    }
  }
  while (low > 0 && low < clean.size() && (static_cast<unsigned char>(clean[low]) & 0xC0) == 0x80)
    --low;
  return clean.substr(0, low) + "…";
}

Point polar(float x, float y, float r, float degrees) {
  const float a = degrees * kPi / 180.0f;
  return {x + r * std::sin(a), y - r * std::cos(a)};
}

std::vector<Point> polygon(float x, float y, float r, int corners, float degrees) {
  const float step = 360 / static_cast<float>(corners);
  std::vector<Point> points;
  points.reserve(static_cast<std::size_t>(corners));
  for (int i = 0; i < corners; ++i)
    points.push_back(polar(x, y, r, degrees + step * static_cast<float>(i)));
  return points;
}

float RoughMeasure::width(std::string_view text, float size, Face face, int) const {
  std::size_t glyphs = 0;
  for (const char c : text) glyphs += (static_cast<unsigned char>(c) & 0xC0) != 0x80;
  return static_cast<float>(glyphs) * size * (face == Face::kMono ? 0.6f : 0.55f);
}

void DisplayList::clear() {
  shapes_.clear();
  points_.clear();
  chars_.clear();
  images_.clear();
  web_links_.clear();
  alphas_.clear();
  if (parts_ != nullptr) *parts_ = {};
}

bool DisplayList::looks_as(const DisplayList& other) const {
  const std::size_t point_bytes = points_.size() * sizeof(Point);
  return chars_ == other.chars_ && images_ == other.images_ &&
         points_.size() == other.points_.size() &&
         (points_.empty() || std::memcmp(points_.data(), other.points_.data(), point_bytes) == 0) &&
         std::equal(shapes_.begin(), shapes_.end(), other.shapes_.begin(), other.shapes_.end(),
                    look_alike);
}

void DisplayList::swap_shapes(DisplayList& other) {
  shapes_.swap(other.shapes_);
  points_.swap(other.points_);
  chars_.swap(other.chars_);
  images_.swap(other.images_);
  web_links_.swap(other.web_links_);
  alphas_.swap(other.alphas_);
}

inline Shape& DisplayList::add(ShapeKind kind, Box box, Paint paint) {
  if (!alphas_.empty()) {
    paint.fill = paint.fill.faded(alphas_.back());
    paint.stroke = paint.stroke.faded(alphas_.back());
  }
  Shape& shape = shapes_.emplace_back();
  shape.kind = kind;
  shape.part = part_;
  shape.box = box;
  shape.paint = paint;
  return shape;
}

void DisplayList::push_alpha(float alpha) {
  alphas_.push_back(alphas_.empty() ? alpha : alphas_.back() * alpha);
}

void DisplayList::pop_alpha() { alphas_.pop_back(); }

void DisplayList::rect(Box box, float radius, Paint paint) {
  add(ShapeKind::kRect, box, paint).radius = radius;
}

void DisplayList::image(Box box, SharedImage shown) {
  add(ShapeKind::kImage, box, {}).first = static_cast<std::uint32_t>(images_.size());
  images_.push_back(std::move(shown));
}

void DisplayList::circle(float x, float y, float r, Paint paint) {
  add(ShapeKind::kCircle, {x, y, r, r}, paint);
}

void DisplayList::line(Point a, Point b, Paint paint) {
  Shape& shape = add(ShapeKind::kPath, {}, paint);
  shape.first = static_cast<std::uint32_t>(points_.size());
  shape.count = 2;
  points_.push_back(a);
  points_.push_back(b);
}

void DisplayList::path(std::span<const Point> points, bool closed, Paint paint) {
  Shape& shape = add(ShapeKind::kPath, {}, paint);
  shape.closed = closed;
  shape.first = static_cast<std::uint32_t>(points_.size());
  shape.count = static_cast<std::uint32_t>(points.size());
  points_.insert(points_.end(), points.begin(), points.end());
}

void DisplayList::arc(float x, float y, float r, float from, float to, Paint paint) {
  if (to - from >= 359.99f) return circle(x, y, r, paint);
  const int pieces = std::max(2, static_cast<int>((to - from) / 5.0f) + 1);
  std::vector<Point> points;
  for (int i = 0; i <= pieces; ++i) {
    points.push_back(
        polar(x, y, r, from + (to - from) * static_cast<float>(i) / static_cast<float>(pieces)));
  }
  path(points, false, paint);
}

float DisplayList::width(std::string_view text, const Style& style) const {
  return measure_->width_in(text, style);
}

float DisplayList::text(float x, float y, std::string_view text, Style style) {
  if (characters::is_printable(text)) return add_text(x, y, text, width(text, style), style);
  const std::string clean = characters::printable(text);
  return add_text(x, y, clean, width(clean, style), style);
}

float DisplayList::add_text(float x, float y, std::string_view clean, float wide, Style style) {
  if (style.anchor == Anchor::kMiddle) x -= wide / 2;
  if (style.anchor == Anchor::kEnd) x -= wide;
  if (parts_ != nullptr) parts_->anchors[static_cast<std::uint32_t>(chars_.size())] = style.anchor;
  style.anchor = Anchor::kStart;
  if (!alphas_.empty()) style.color = style.color.faded(alphas_.back());
  Shape& shape = shapes_.emplace_back();
  shape.kind = ShapeKind::kText;
  shape.part = part_;
  shape.box = {x, y, wide, style.size};
  shape.first = static_cast<std::uint32_t>(chars_.size());
  shape.count = static_cast<std::uint32_t>(clean.size());
  shape.style = style;
  chars_.append(clean.data(), clean.size());
  if (style.strike) {
    line({x, y - style.size * 0.3f}, {x + wide, y - style.size * 0.3f},
         {.stroke = style.color, .width = 1.2f});
  }
  return x + wide;
}

float DisplayList::runs(float x, float y, const std::vector<Run>& runs, Anchor anchor) {
  if (anchor != Anchor::kStart) {
    float wide = 0;
    for (const Run& run : runs) wide += width(run.text, run.style);
    x -= anchor == Anchor::kEnd ? wide : wide / 2;
  }
  for (const Run& run : runs) x = text(x, y, run.text, run.style);
  return x;
}

float DisplayList::text_within(float x, float y, std::string_view source, float room, Style style) {
  // Most texts fit, and then need no copy and no second measurement.
  if (source.size() <= kMostTextBytes && characters::is_printable(source)) {
    const float wide = width(source, style);
    if (wide <= room) return add_text(x, y, source, wide, style);
  }
  return text(x, y, shortened(*measure_, source, room, style), style);
}

void DisplayList::web_link(Box box, std::string_view address) {
  web_links_.push_back({box, std::string(address)});
}

void DisplayList::send_back(std::size_t first, std::size_t below) {
  const auto at = [this](std::size_t i) {
    return shapes_.begin() + static_cast<std::ptrdiff_t>(i);
  };
  std::rotate(at(std::min(below, first)), at(first), shapes_.end());
}

void DisplayList::push_clip(Box box) { add(ShapeKind::kClip, box, {}); }

void DisplayList::pop_clip() { add(ShapeKind::kUnclip, {}, {}); }

}  // namespace scene
