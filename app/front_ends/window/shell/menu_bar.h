// The menus in the header. Their items are the rows of the action table.
#pragma once

#include "app/front_ends/window/common/panels.h"

namespace ui {

// Draws the titles from `x` on, and the open menu. Returns the right edge.
float draw_menus(PanelContext& c, Surface& s, float x, float gap);

// Gives a part of the header a tooltip. After a click it waits for the mouse to move, so that it
// does not cover what the click has opened.
void explain_in_header(Surface& s, const scene::Box& box, const Tip& tip);

}  // namespace ui
