// More ways to arrange content in a Column. Most of them measure it before they draw it.
#pragma once

#include <functional>
#include <string>

#include "app/front_ends/window/widgets/column.h"

namespace ui::arrange {

constexpr float length(Gap gap) { return static_cast<float>(gap); }

// Lays the content out without drawing it or taking clicks. It must not hold a text field.
float height_of(Gui& gui, float width, const Column::Content& content);
// The same with a margin at both sides, and with padding above and below.
float height_of(Gui& gui, float width, float margin, Gap padding, const Column::Content& content);
// Centres the content between the top and the bottom of the surface.
void centred(Surface& s, float margin, const Column::Content& content);

// Lets the content reach a little into both margins.
void widened(Column& column, const Column::Content& content);
// A piece at each side of the content. All three are centred vertically.
void beside(Column& column, const Piece& left, const Column::Content& content,
            const Piece& right = {});
// Like Column::card(), but it can hold an image. The content is laid out twice.
void image_card(Column& column, const scene::Paint& paint, const Column::Content& content);
// Content with a coloured bar at its left.
void accented(Column& column, const Column::Content& content);

struct Tile {
  std::string name;  // empty: it is no widget
  scene::Paint paint{};
  bool enabled = true;
  Gap padding = Gap::kSmall;                        // above and below the content
  std::function<void(const scene::Box&)> behind{};  // draws between background and content
};
// A box that works as a button. Returns true if it was clicked.
bool tile(Column& column, const Tile& tile, const Column::Content& content);
// A thin frame, or a stronger one in the accent colour.
scene::Paint framed(const scene::Theme& t, scene::Color fill, bool strong);

// Begins an ImGui window that lies over the panes. The caller ends it.
void begin_overlay(const Gui& gui, const char* id, const scene::Box& box);

}  // namespace ui::arrange
