// Pieces made of other pieces, and helpers for dense lists.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/front_ends/window/widgets/column.h"

namespace ui::part {

// A fraction of the line's width.
enum class Share : std::uint8_t { kHalf = 2, kThird, kQuarter, kFifth };
Piece exactly(Share share, Piece piece);
Piece at_least(Share share, Piece piece);
Piece as_wide_as(Piece sample, Piece piece);
// Empty room of the piece's size.
Piece blank(Piece piece);
Piece space(Gap gap);
// A right-aligned label, at least as wide as `sample`.
Piece right_aligned(std::string text, scene::Style style, std::string sample);
// The pieces side by side as one. If room is short, a text shrinks and other pieces are left out.
Piece joined(Pieces pieces);
Piece stacked(const Column& column, Share least, Piece upper, Piece lower);
// Measures the piece once. A table asks each cell for its size several times.
Piece measured(const Column& column, Piece piece);
// Stores the piece's box in `box` before drawing it, so that its callback can open a menu there.
// REQUIRES: the piece is not plain text.
Piece located(scene::Box& box, Piece piece);

// Wrapped text, with a label before its first line.
void hanging(Column& column, const Piece& label, const std::string& text,
             const scene::Style& style);
// Ends a row of a long_list() with a gap, which counts as part of the row.
void end_row(Column& row, Gap gap);
// Like Column::item(), with half as much room above and below.
Touch dense_item(Column& column, const std::string& name, ItemOptions options,
                 const Column::Content& content);
// If the next dense item would be out of sight, reserves its room and returns true.
bool skip_dense_item(Column& column, float content_height);
// Reserves room for an item with `lines` lines of body text. For lists of uneven rows.
scene::Box reserve_item(Column& column, std::size_t lines);
// Scrolls to the box if its first lines are out of sight.
void scroll_to(Surface& s, const scene::Box& box);
// Gives an area a tooltip. The keyboard does not stop there.
void add_tip(Surface& s, const std::string& name, const scene::Box& box, Tip tip);
// Takes `height` from the top of `rest`, and returns that strip.
scene::Box cut_top(scene::Box& rest, float height);

}  // namespace ui::part
