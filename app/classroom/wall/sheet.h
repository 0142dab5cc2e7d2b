// Writes a wall's texts from top to bottom.
#pragma once

#include <string_view>

#include "app/classroom/wall/wall.h"

namespace wall {

class Sheet {
 public:
  // A sheet that is not `seen` only measures.
  Sheet(const scene::Pen& pen, const scene::Box& box, bool seen = true)
      : pen_(pen), box_(box), y_(box.y), seen_(seen) {}

  const scene::Pen& pen() const { return pen_; }
  bool seen() const { return seen_; }
  float width() const { return box_.w; }
  float y() const { return y_; }
  void gap(float height) { y_ += height; }
  // Reserves the whole width.
  scene::Box take(float height);

  // These wrap. An empty text takes no room.
  void text(const lesson::Text& text, const scene::Style& style);
  void text(std::string_view text, const scene::Style& style);
  void prose(std::span<const lesson::Block> blocks, const scene::Style& style, const Words& words,
             Places& places);

 private:
  void block(const lesson::Block& block, scene::Style style, const Words& words, Places& places);

  scene::Pen pen_;
  scene::Box box_;
  float y_;
  bool seen_;
};

inline float line_height(const scene::Style& style) { return 1.3F * style.size; }
// Returns the baseline of a text that stands in the middle of `box`.
inline float baseline_in(const scene::Box& box, const scene::Style& style) {
  return box.y + box.h / 2 + 0.36F * style.size;
}
float text_height(const scene::Pen& pen, std::string_view text, float width,
                  const scene::Style& style);

// --- The room's parts of the words, in room_screens.cc.
// Who has voted, and the code for those who come late. `roomy` adds a dot for each phone and a QR
// code.
void write_turnout(Sheet& sheet, const host::Host& host, float size, bool roomy);
// One line with the address and the code.
void write_door(Sheet& sheet, const host::Host& host, float size);
void write_game(Sheet& sheet, const host::Host& host, float size);

}  // namespace wall
