#include "app/front_ends/window/widgets/arrange.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace ui::arrange {
namespace {

constexpr float kCorner = 7;

float middle_of(float room, float height) { return (room - height) / 2; }

// Adds the content with padding around it, and returns the whole box.
scene::Box padded(Column& column, float sides, float ends, const Column::Content& content) {
  const scene::Box start = column.picture({});
  Column inner(column.surface(), {start.x + sides, start.y + ends}, start.w - 2 * sides);
  content(inner);
  return column.picture(inner.used().h + 2 * ends);
}

}  // namespace

float height_of(Gui& gui, float width, const Column::Content& content) {
  // Nothing is visible on this surface, and its shapes are never flushed.
  Surface scratch(gui);
  scratch.set_height(-std::numeric_limits<float>::infinity());
  Column column(scratch, scene::Point{}, width);
  content(column);
  return column.used().h;
}

float height_of(Gui& gui, float width, float margin, Gap padding, const Column::Content& content) {
  return height_of(gui, width,
                   [&](Column& column) { padded(column, margin, length(padding), content); });
}

void centred(Surface& s, float margin, const Column::Content& content) {
  const float width = Column(s, margin, Gap::kNone).width();
  Column column(s, {margin, middle_of(s.h(), height_of(s.gui(), width, content))}, width);
  content(column);
}

void widened(Column& column, const Column::Content& content) {
  padded(column, -length(Gap::kSmall), length(Gap::kNone), content);
}

void beside(Column& column, const Piece& left, const Column::Content& content, const Piece& right) {
  Surface& s = column.surface();
  const scene::Point first = left.size(s, column.width()), last = right.size(s, column.width());
  const auto with_gap = [](float width) {
    return width > 0 ? width + length(Gap::kMedium) : width;
  };
  const float width = column.width() - with_gap(first.x) - with_gap(last.x);
  const float height = height_of(s.gui(), width, content);
  const scene::Box box = column.picture(std::max({height, first.y, last.y}));
  const auto top = [&](float high) { return box.y + middle_of(box.h, high); };
  left.draw(s, {box.x, top(first.y), first.x, first.y}, left.style.size);
  Column inner(s, {box.x + with_gap(first.x), top(height)}, width);
  content(inner);
  right.draw(s, {box.right() - last.x, top(last.y), last.x, last.y}, right.style.size);
}

void image_card(Column& column, const scene::Paint& paint, const Column::Content& content) {
  constexpr float kPadding = length(Gap::kMedium);
  scene::Box box = column.picture({});
  box.h = height_of(column.surface().gui(), box.w, kPadding, Gap::kMedium, content);
  column.surface().list().rect(box, kCorner, paint);
  padded(column, kPadding, kPadding, content);
}

void accented(Column& column, const Column::Content& content) {
  constexpr float kBar = 4;
  const scene::Box start = column.picture({});
  column.between({piece::picture({.x = kBar}, [](const scene::Box&) {})}, content);
  column.surface().list().rect({start.x, start.y, kBar, column.used().bottom() - start.y}, kBar / 2,
                               {.fill = column.theme().accent});
}

bool tile(Column& column, const Tile& tile, const Column::Content& content) {
  Surface& s = column.surface();
  const std::size_t first_shape = s.list().shapes().size();
  const scene::Box box = padded(column, length(Gap::kMedium), length(tile.padding), content);
  const Touch touch = tile.name.empty() ? Touch{} : s.touch(tile.name, box, tile.enabled);
  scene::Paint paint = tile.paint;
  if (touch.hovered && tile.enabled) paint.fill = s.t().select;
  const std::size_t background = s.list().shapes().size();
  s.list().rect(box, kCorner, paint);
  if (tile.behind) tile.behind(box);
  s.list().send_back(background, first_shape);
  return touch.clicked;
}

scene::Paint framed(const scene::Theme& t, scene::Color fill, bool strong) {
  constexpr float kStrong = 1.5f;
  if (strong) return {.fill = fill, .stroke = t.accent, .width = kStrong * t.line};
  return {.fill = fill, .stroke = t.divider};
}

void begin_overlay(const Gui& gui, const char* id, const scene::Box& box) {
  ImGui::SetNextWindowPos({std::round(box.x * gui.k), std::round(box.y * gui.k)});
  ImGui::SetNextWindowSize({std::round(box.w * gui.k), std::round(box.h * gui.k)});
  ImGui::Begin(id, nullptr,
               ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoMove |
                   ImGuiWindowFlags_NoSavedSettings | ImGuiWindowFlags_NoBackground |
                   ImGuiWindowFlags_NoNav);
}

}  // namespace ui::arrange
