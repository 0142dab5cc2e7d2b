// The marks above the tape's band. Close marks stand side by side, and have words where those fit.
#pragma once

#include "app/pictures/desk_picture/tape.h"

namespace scene {

struct PlacedMark {
  const TapeEvent* event = nullptr;
  float moment = 0, x = 0;  // on the band, and of its sign
  std::size_t number = 0;   // only for one of TapeInput::numbers, which has no event
};
// Returns the marks that have an event.
std::vector<PlacedMark> place_marks(const TapeInput& input, const TapeScale& scale);

// `band` is the y of the band's upper edge.
void draw_tape_marks(const Pen& pen, const TapeInput& input, const TapeScale& scale, float band);
// Draws the sign of a mark around this centre.
void draw_tape_sign(const Pen& pen, float x, float y, TapeMark mark);
// Draws a number in a circle. Numbers after the `current` one are pale.
inline constexpr float kNumberRadius = 9;
void draw_number_sign(const Pen& pen, Point centre, std::size_t number, std::size_t current);

}  // namespace scene
