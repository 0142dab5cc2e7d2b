// The backgrounds of the welcome card and of the tour.
#pragma once

#include "app/front_ends/window/widgets/gui.h"

namespace ui::drawing {

// Draws a card with its shadow in the current ImGui window. `box` is in the coordinates of the
// program's window, so the card does not scroll.
void draw_floating_frame(const Gui& gui, const scene::Box& box);
// Dims the surface except for `lit`, and draws an empty card next to `lit`. Returns the card's box.
scene::Box draw_spotlight(Surface& s, const scene::Box& lit, scene::Point card_size);

}  // namespace ui::drawing
