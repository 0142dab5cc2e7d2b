// Panels say what they show, from top to bottom, and a Column decides where it goes. Everything
// measures itself and adapts to the width, so no panel needs a coordinate.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/front_ends/window/widgets/pieces.h"

namespace ui {

// The least width of a cell in a grid.
enum class Cell : std::uint16_t { kField = 96, kText = 280 };

struct ItemOptions {
  bool chosen = false;    // has a frame
  bool focusable = true;  // Tab reaches it
  Tip tip{};
  scene::Paint paint{};       // the background when not chosen
  Gap padding = Gap::kSmall;  // above and below the content
  bool enabled = true;
};

struct TableColumn {
  std::string head;
  scene::Anchor align = scene::Anchor::kStart;
};

class Column {
 public:
  using Content = std::function<void(Column&)>;
  using EachContent = std::function<void(Column&, std::size_t)>;

  // The whole width of the surface, less `margin` at both sides.
  Column(Surface& s, float margin, Gap top);
  Column(Surface& s, scene::Point corner, float width);

  Surface& surface() const { return s_; }
  const scene::Theme& theme() const { return s_.t(); }
  const Type& type() const { return type_; }
  float width() const { return width_; }
  // The box around everything added so far.
  scene::Box used() const { return {x_, top_, width_, y_ - top_}; }
  // How many more lines of this height fit into the surface, if `reserved` must stay free below.
  std::size_t lines_left(float line, float reserved) const;
  // Makes the surface scroll if the column is taller than the surface.
  void scroll_if_needed();

  void gap(Gap gap);
  void rule();
  // A section's title, with a remark at the right.
  void heading(const std::string& title, const std::string& aside = "");
  // Adds wrapped text. An empty text adds nothing.
  void paragraph(std::string_view text, const scene::Style& style);
  // Like paragraph(), but without a gap around it.
  void text(std::string_view text, const scene::Style& style);

  // One line without a gap around it. Texts shrink when room is short.
  scene::Box line(PieceList pieces);
  // A line with one text at its left and a remark at its right.
  void caption(std::string text, const scene::Style& style, std::string remark,
               const scene::Style& remark_style);
  // A row of buttons or words. It wraps when room is short, preferably at a piece::fill().
  void flow(PieceList pieces, Gap around = Gap::kMedium);
  // A label with a hint below it, and controls at the right, or below if room is short.
  void row(const std::string& label, const std::string& hint, PieceList controls);
  // A label with a line of controls below it.
  void field(const std::string& label, PieceList controls);
  // Several labelled fields side by side.
  void fields(const std::vector<std::pair<std::string, Piece>>& fields);
  // Puts `middle` in a narrower column, with the pieces `left` and `right` beside its first line.
  void between(PieceList left, const Content& middle, PieceList right = {});
  // Like between(), but centres all three vertically. Calls `middle` twice, first to measure it.
  void beside(const Piece& left, const Content& middle, const Piece& right = {});
  // Adds the content with padding, and returns the whole box. If `sides` is negative, the content
  // extends into the margins.
  scene::Box padded(float sides, Gap ends, const Content& content);
  void accented(const Content& content);

  // Cards and items insert their background afterwards, so they cannot hold a text field or image.
  scene::Box card(const scene::Paint& paint, const Content& content);
  // A row of a list that the user can hover and click. Buttons inside it get the click first. Its
  // background extends into the margins. With an empty name it takes no clicks.
  Touch item(const std::string& name, const ItemOptions& options, const Content& content);
  // An item whose background stays inside the column.
  Touch tile(const std::string& name, const ItemOptions& options, const Content& content);
  std::size_t cells_in_row(std::size_t most, Cell cell) const;
  // Cells of equal width, at most `most` in a row.
  void grid(std::size_t count, std::size_t most, Cell cell, const EachContent& content);
  // Columns are as wide as their cells. Returns the box of each row.
  std::vector<scene::Box> table(const std::vector<TableColumn>& columns,
                                const std::vector<Pieces>& rows);
  // A list of many rows of equal height. Draws only the first row and the visible rows.
  void long_list(std::size_t count, const EachContent& content);
  // If a block of this height would be out of sight, reserves its room and returns true.
  bool skip(float height);
  // Reserves the whole width for a picture that has coordinates of its own.
  scene::Box picture(float height);

 private:
  // Adds the pending gap, and returns the y at which the next block begins.
  float begin();
  Column inner(float left, float right, float down);
  // Draws a rectangle behind all shapes from `first_shape` on.
  void underlay(std::size_t first_shape, const scene::Box& box, float corner,
                const scene::Paint& paint);
  scene::Box place(std::span<const Piece> pieces, const scene::Box& room);
  float width_of(PieceList pieces);

  Surface& s_;
  Type type_;
  float x_, top_, width_, y_;
  Gap gap_ = Gap::kNone;
};

// Measures the content without drawing it or taking clicks. The content must have no text field.
float height_of(Gui& gui, float width, const Column::Content& content);
// The same with a margin at both sides, and with padding above and below.
float height_of(Gui& gui, float width, float margin, Gap padding, const Column::Content& content);
// Centres the content between the top and the bottom of the surface.
void draw_centred(Surface& s, float margin, const Column::Content& content);
// Takes `height` from the top of `rest`, and returns that strip.
scene::Box cut_top(scene::Box& rest, float height);
scene::Box cut_bottom(scene::Box& rest, float height);
scene::Box cut_left(scene::Box& rest, float width);

}  // namespace ui
