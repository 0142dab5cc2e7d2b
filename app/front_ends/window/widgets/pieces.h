// A piece is something that stands in a line of a Column: a text, a button, an icon. It knows its
// size, and the column decides where it goes. Callbacks run while the piece is drawn.
#pragma once

#include <functional>
#include <initializer_list>
#include <span>
#include <string>
#include <vector>

#include "app/front_ends/window/widgets/widgets.h"

namespace ui {

// Neighbouring gaps do not add up: the largest wins. A column's first block has no gap above it.
enum class Gap : std::uint8_t { kNone = 0, kTight = 3, kSmall = 6, kMedium = 12, kLarge = 20 };
constexpr float length(Gap gap) { return static_cast<float>(gap); }
// A fraction of the line's width.
enum class Share : std::uint8_t { kHalf = 2, kThird, kQuarter, kFifth };

// The text styles of panels, in the colours of one theme.
struct Type {
  explicit Type(const scene::Theme& t);

  scene::Style title, subtitle, heading;
  scene::Style body, soft;        // soft: for a remark
  scene::Style small, faint;      // labels, and what matters least
  scene::Style error;             // small, in the colour of danger
  scene::Style code, small_code;  // commands, ids and numbers
  scene::Style figure;            // a large number
};
scene::Style colored(scene::Style style, scene::Color color);
scene::Style bold(scene::Style style);
float line_height(const scene::Style& style);

struct Piece {
  using Paint = std::function<void(Surface&, const scene::Box&)>;
  // How the piece's width changes when the line is too narrow, or has room left.
  enum class Stretch : std::uint8_t { kFixed, kShrinks, kGrows };

  bool takes_room() const { return measure || !text.empty(); }
  // `room` is the width of the whole line. A piece must not change once it is measured.
  scene::Point size(Surface& s, float room) const;
  // Plain text is shortened to its box, and shares the baseline of the largest text in the line.
  void draw(Surface& s, const scene::Box& box, float largest_text = 0) const;

  std::string text{};  // plain text, if there is no `paint`
  scene::Style style{};
  Stretch stretch = Stretch::kFixed;
  std::function<scene::Point(Surface&, float room)> measure{};
  Paint paint{};
  // size() caches its last result here, with the `room` that it was given.
  mutable scene::Point measured{};
  mutable float measured_in = -1;
};
using Pieces = std::vector<Piece>;
// A parameter that takes Pieces, or pieces in braces, without copying them. Do not store it.
struct PieceList : std::span<const Piece> {
  PieceList() = default;
  PieceList(std::initializer_list<Piece> pieces) : span(pieces.begin(), pieces.size()) {}
  PieceList(const Pieces& pieces)
      : span(pieces.data(), pieces.size()) {}  // NOLINT: meant to convert
};
using Callback = std::function<void()>;

namespace piece {

// Both make one line that ends in "…" if room is short. A text shrinks before a label does.
Piece text(std::string text, const scene::Style& style);
Piece label(std::string text, const scene::Style& style);
// At least as wide as `sample`, so that the following pieces line up or stay put.
Piece label(std::string text, const scene::Style& style, std::string sample);
Piece right_aligned(std::string text, scene::Style style, std::string sample = "");
// Empty space that pushes the following pieces to the right.
Piece fill();
// Takes no room. Use it as `shown ? piece : piece::none()`.
Piece none();
Piece space(Gap gap);
// Empty room of the piece's size.
Piece blank(Piece piece);

Piece grown(Piece piece);
Piece exactly(Share share, Piece piece);
Piece at_least(Share share, Piece piece);
Piece as_wide_as(Piece sample, Piece piece);
// Joins the pieces side by side. If room is short, a text shrinks and other pieces are left out.
Piece joined(Pieces pieces);
Piece stacked(Piece upper, Piece lower);
// Stores the piece's box in `box` before drawing it, so that its callback can open a menu there.
// REQUIRES: the piece is not plain text.
Piece located(scene::Box& box, Piece piece);
// Adds a tooltip to the piece, and makes it clickable if `on_click` is set.
Piece touchable(std::string name, Piece piece, Tip tip, Callback on_click = {});

Piece icon(scene::Icon icon, scene::Color color);
Piece key(std::string key, scene::Color color);
Piece picture(scene::Point size, Piece::Paint paint);
// A picture that takes the rest of its line.
Piece strip(float height, Piece::Paint paint);
// `share` is from 0 to 1.
Piece progress(float share);

Piece button(std::string name, ButtonOptions options, Callback on_click);
Piece toggle(std::string name, bool on, std::function<void(bool)> on_change);
Piece toggle(std::string name, bool& on);
struct Option {
  std::string label;  // in English: it is translated, and is part of the widget's name
  bool chosen = false;
  Callback on_choose;
};
// A set of options to choose from. It wraps into rows when room is short.
Piece choice(std::string name, std::vector<Option> options);
Piece either(std::string name, const char* first, const char* second, bool& is_first);
Piece input(std::string name, std::string& text, InputOptions options, Callback on_enter = {});

}  // namespace piece
}  // namespace ui
