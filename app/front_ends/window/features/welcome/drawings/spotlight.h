// The background of the tour.
#pragma once

#include "app/front_ends/window/widgets/gui.h"

namespace ui::drawing {

// Dims the surface except for `lit`, and draws an empty card next to `lit`. Returns the card's box.
scene::Box draw_spotlight(Surface& s, const scene::Box& lit, scene::Point card_size);

}  // namespace ui::drawing
