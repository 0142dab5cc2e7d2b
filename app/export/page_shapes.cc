#include "app/export/page_shapes.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "app/pictures/signs/palette.h"
#include "app/simulation/own_core/base64.h"
#include "app/support/files/image.h"

namespace exporter {
namespace {

using scene::DisplayList;
using scene::Shape;
using scene::ShapeKind;

// Returns the value as a whole number of tenths. Smaller differences are invisible.
long tenths(float value) { return std::lround(value * 10); }

bool same_shape(const DisplayList& a, std::size_t i, const DisplayList& b, std::size_t j) {
  const Shape &x = a.shapes()[i], &y = b.shapes()[j];
  Shape moved = y;
  moved.first = x.first;  // equal points or texts may lie at different offsets
  if (x != moved) return false;
  if (x.kind == ShapeKind::kText) return a.text_of(x) == b.text_of(y);
  if (x.kind == ShapeKind::kImage) return a.image_of(x) == b.image_of(y);
  return x.kind != ShapeKind::kPath || std::equal(a.points(x), a.points(x) + x.count, b.points(y));
}

std::vector<std::size_t> places_between(std::size_t first, std::size_t end) {
  std::vector<std::size_t> places(end - first);
  std::iota(places.begin(), places.end(), first);
  return places;
}

}  // namespace

std::string color_text(scene::Color c) {
  constexpr char kHex[] = "0123456789abcdef";
  std::string out = "#";
  for (const std::uint8_t part : {c.r, c.g, c.b, c.a}) {
    if (out.size() == 7 && part == 255) break;
    out += kHex[part >> 4];
    out += kHex[part & 15];
  }
  return out;
}

Themes page_themes(const scene::Theme* wanted) {
  if (wanted == &scene::projector_theme()) return {wanted};
  if (wanted == &scene::light_theme()) return {wanted, &scene::dark_theme()};
  return {&scene::dark_theme(), &scene::light_theme()};
}

json::List colors_json(const Themes& themes) {
  json::List out;
  for (const scene::Theme* theme : themes) {
    json::Object colors;
    colors.add("name", theme->name);
    for (const auto& [name, color] : {std::pair{"canvas", theme->canvas},
                                      {"paper", picture::palette_for(*theme).paper},
                                      {"panel", theme->panel},
                                      {"raised", theme->raised},
                                      {"select", theme->select},
                                      {"divider", theme->divider},
                                      {"control", theme->control},
                                      {"ink", theme->ink},
                                      {"ink2", theme->ink2},
                                      {"ink3", theme->ink3},
                                      {"accent", theme->accent},
                                      {"on-accent", theme->on_accent},
                                      {"danger", theme->danger}}) {
      colors.add(name, color_text(color));
    }
    out.add(colors);
  }
  return out;
}

std::size_t Dictionary::number(const json::Value& value) {
  const auto [place, fresh] = numbers_.try_emplace(value.text(), order_.size());
  if (fresh) order_.push_back(&place->first);
  return place->second;
}

json::List Dictionary::list() const {
  return json::list_of(order_, [](const std::string* item) { return json::raw(*item); });
}

json::List ShapeBook::paint_json(const Shape& shape) {
  if (shape.kind == ShapeKind::kText) return {colors_.number(color_text(shape.style.color))};
  const scene::Paint& p = shape.paint;
  const auto color = [&](scene::Color c) {
    return c.visible() ? json::Value(colors_.number(color_text(c))) : json::Value(-1);
  };
  json::List out{color(p.fill)};
  if (p.stroke.visible()) {
    out.add(color(p.stroke)).add(tenths(p.width));
    if (p.dash_on > 0)
      out.add(tenths(std::max(p.dash_on, 0.1f))).add(tenths(p.dash_off)).add(p.round ? 1 : 0);
    else if (p.round)
      out.add(0).add(0).add(1);
  }
  return out;
}

std::size_t ShapeBook::id(const DisplayList& main, const std::vector<DisplayList>& others,
                          std::size_t i) {
  const Shape& shape = main.shapes()[i];
  const scene::Box& b = shape.box;
  json::List geom{static_cast<int>(shape.kind)};
  switch (shape.kind) {
    case ShapeKind::kRect:
      for (const float value : {b.x, b.y, b.w, b.h, shape.radius}) geom.add(tenths(value));
      break;
    case ShapeKind::kCircle:
      for (const float value : {b.x, b.y, b.w}) geom.add(tenths(value));
      break;
    case ShapeKind::kPath: {
      geom.add(shape.closed ? 1 : 0);
      const scene::Point* points = main.points(shape);
      long x = 0, y = 0;
      for (std::uint32_t k = 0; k < shape.count; ++k) {
        // Store the differences between points, because they have fewer digits.
        const long px = std::lround(points[k].x * 10), py = std::lround(points[k].y * 10);
        geom.add(px - x).add(py - y);
        x = px;
        y = py;
      }
      break;
    }
    case ShapeKind::kText:
      geom.add(texts_.number(json::verbatim(main.text_of(shape))));
      geom.add(tenths(shape.style.size));
      geom.add(shape.style.weight + (shape.style.face == scene::Face::kMono ? 1 : 0));
      for (const float value : {b.x, b.y, b.w}) geom.add(tenths(value));
      break;
    case ShapeKind::kImage:
      geom.add(images_.number(own::base64(main.image_of(shape)->bytes)));
      [[fallthrough]];
    case ShapeKind::kClip:
      for (const float value : {b.x, b.y, b.w, b.h}) geom.add(tenths(value));
      break;
    case ShapeKind::kUnclip:
      break;
  }
  json::Value paint = -1;
  if (shape.kind != ShapeKind::kClip && shape.kind != ShapeKind::kUnclip) {
    json::List by_theme;
    by_theme.add(paint_json(shape));
    for (const DisplayList& other : others) {
      // All themes should draw the same shapes. If one does not, use the first theme's paint.
      const bool twin =
          other.shapes().size() == main.shapes().size() && other.shapes()[i].kind == shape.kind;
      by_theme.add(paint_json(twin ? other.shapes()[i] : shape));
    }
    paint = paints_.number(by_theme);
  }
  const std::size_t form = geoms_.number(geom);
  const std::size_t number = shapes_.number(json::List{form, paint});
  if (number == forms_.size()) {
    forms_.push_back(form);
    looks_.add(paint);
  }
  return number;
}

std::vector<DisplayList> ShapeBook::others(const Build& build) const {
  std::vector<DisplayList> out;
  for (std::size_t i = 1; i < themes_.size(); ++i) {
    out.emplace_back(*measure_);
    build(*themes_[i], out.back());
  }
  return out;
}

Ids ShapeBook::ids_at(const DisplayList& main, const std::vector<std::size_t>& places,
                      const Build& build) {
  Ids out;
  if (places.empty()) return out;
  const std::vector<DisplayList> rest = others(build);
  for (const std::size_t place : places) out.push_back(id(main, rest, place));
  return out;
}

Ids ShapeBook::ids(const Build& build) {
  DisplayList main(*measure_);
  build(*themes_.front(), main);
  return ids_at(main, places_between(0, main.shapes().size()), build);
}

void ShapeBook::add_to(json::Object& page) const {
  json::List steps;
  std::size_t before = 0;
  for (const std::size_t form : forms_) {
    steps.add(static_cast<std::int64_t>(form) - static_cast<std::int64_t>(before));
    before = form;
  }
  page.add_line("geoms", geoms_.list()).add("paints", paints_.list());
  page.add("forms", steps).add("looks", looks_);
  page.add("texts", texts_.list()).add("colors", colors_.list()).add("images", images_.list());
}

void Layer::add(std::size_t moment, const Build& build) {
  DisplayList now(book_->measure());
  build(*book_->themes().front(), now);
  const std::size_t size = now.shapes().size(), before = shown_.shapes().size();
  // The second number is 0 if single shapes are replaced, and 1 if a stretch of them is.
  json::List change{moment - last_, size == before ? 0 : 1};
  bool changed = size != before;
  if (size == before) {
    std::vector<std::size_t> slots;
    for (std::size_t i = 0; i < size; ++i) {
      if (!same_shape(now, i, shown_, i)) slots.push_back(i);
    }
    if (slots.empty()) return;
    // Convert all changed shapes in one call, because each call redraws the picture in every theme.
    const Ids fresh = book_->ids_at(now, slots, build);
    for (std::size_t i = 0; i < slots.size(); ++i) {
      const std::size_t slot = slots[i], id = fresh[i];
      if (ids_[slot] == id) continue;  // no change after rounding
      change.add(slot).add(id);
      changed = true;
      ids_[slot] = id;
    }
  } else {
    std::size_t head = 0, tail = 0;
    const std::size_t least = std::min(size, before);
    while (head < least && same_shape(now, head, shown_, head)) ++head;
    while (tail < least - head && same_shape(now, size - 1 - tail, shown_, before - 1 - tail))
      ++tail;
    const Ids middle = book_->ids_at(now, places_between(head, size - tail), build);
    change.add(head).add(tail);
    for (const std::size_t id : middle) change.add(id);
    Ids ids(ids_.begin(), ids_.begin() + static_cast<std::ptrdiff_t>(head));
    ids.insert(ids.end(), middle.begin(), middle.end());
    ids.insert(ids.end(), ids_.end() - static_cast<std::ptrdiff_t>(tail), ids_.end());
    ids_ = std::move(ids);
  }
  shown_ = std::move(now);
  if (!changed) return;
  changes_.add(change);
  last_ = moment;
}

json::Object Layer::to_json() const {
  return {{"name", name_}, {"w", tenths(w_)}, {"h", tenths(h_)}, {"changes", changes_}};
}

}  // namespace exporter
