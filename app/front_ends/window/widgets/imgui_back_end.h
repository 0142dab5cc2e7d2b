// Draws a display list into an ImDrawList. All scenes in the window are drawn through here.
#pragma once

#include <imgui.h>

#include "app/front_ends/window/widgets/fonts.h"
#include "app/pictures/scene/display_list.h"

namespace ui {

// Draws `list` with its origin at `origin` (pixels). Rectangles snap to whole pixels; circles and
// slanted lines do not.
void draw(const scene::DisplayList& list, ImDrawList& out, ImVec2 origin, const Fonts& fonts);

inline ImU32 im_color(scene::Color c) { return IM_COL32(c.r, c.g, c.b, c.a); }

}  // namespace ui
