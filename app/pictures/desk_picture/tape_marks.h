// The marks above the tape's band. Close marks stand side by side, and have words where those fit.
#pragma once

#include "app/pictures/desk_picture/tape.h"

namespace scene {

struct PlacedMark {
  const TapeEvent* event = nullptr;
  float moment = 0, x = 0;  // on the band, and of its sign
};
std::vector<PlacedMark> place_marks(const TapeInput& input, const TapeScale& scale);

// `band` is the y of the band's upper edge.
void draw_tape_marks(const Pen& pen, const TapeInput& input, const TapeScale& scale, float band);
// Draws the sign of a mark around this centre.
void draw_tape_sign(const Pen& pen, float x, float y, TapeMark mark);

}  // namespace scene
