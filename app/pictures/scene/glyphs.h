// The small marks and icons that the pictures share. A solid shape is final, an
// outlined one is not final yet, and a dashed one may disappear. `x` and `y` give the centre.
#pragma once

#include <string>
#include <string_view>

#include "app/pictures/scene/display_list.h"
#include "app/pictures/scene/theme.h"
#include "raft/types.h"

namespace scene {

// The list to draw on, and the theme to draw with.
struct Pen {
  DisplayList& list;
  const Theme& t;

  // Light themes give filled shapes a thin edge.
  Paint filled(Color color) const {
    if (!t.outlined) return {.fill = color};
    return {.fill = color, .stroke = t.ink, .width = 1.2f * t.line};
  }
  Paint stroked(Color color, float width) const {
    return {.stroke = color, .width = width * t.line};
  }
  Paint rounded(Color color, float width) const {
    return {.stroke = color, .width = width * t.line, .round = true};
  }
  Paint dashed(Color color, float width, float on, float off) const {
    return {.stroke = color, .width = width * t.line, .dash_on = on, .dash_off = off};
  }
  Paint dotted(Color color, float width, float every) const {
    return {.stroke = color,
            .width = width * t.line,
            .dash_on = 0.01f,
            .dash_off = every,
            .round = true};
  }
};

// Abbreviates a number, such as 10k or 1M. Below a billion, it needs at most four characters.
std::string short_count(std::uint64_t value);
// Draws a hatched box in place of something that a lesson hides.
void draw_covered(const Pen& pen, Box box);
void draw_warning(const Pen& pen, float x, float y, float scale, Color color, bool solid);
// Four short arcs around something that is selected.
void draw_selection(const Pen& pen, float x, float y, float r, float width);

// A "not equal" sign in a disc, for something that differs between two runs.
void draw_not_equal(const Pen& pen, float x, float y, float r, bool filled);

enum class Icon : std::uint8_t {
  kPlay,
  kPause,
  kTick,
  kBook,
  kCheck,
  kCross,
  kRing,
  kHand,
  kOpen,
  kRestart,
  kHeal,
};
void draw_icon(const Pen& pen, Icon icon, float x, float y, Color color, float scale = 1);

}  // namespace scene
