// The small pictures of the tabs Decision and Tick.
#pragma once

#include <string>

#include "app/explaining/step/cycle.h"
#include "app/front_ends/window/widgets/pieces.h"

namespace ui::drawing {

// A circle: dotted if there is nothing to do, empty until the stage begins, and full once it is
// done.
Piece stage_sign(step::Stage::State state);
// Points right at a closed fold, and down at an open one.
Piece chevron(bool open);
// The square that also marks a stop on the tape.
Piece stop_sign();
// A word in a frame. The frame is filled if the word is `strong`.
Piece pill(const scene::Theme& theme, std::string word, bool strong);

}  // namespace ui::drawing
