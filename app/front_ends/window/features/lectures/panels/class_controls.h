// Gives an overlay of the class picture the window's mouse and keyboard, and draws it.
#pragma once

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/lectures/acting.h"

namespace ui {

// The names of the second window's widgets begin with "wall.". Returns the place of the option that
// was clicked, if any. REQUIRES: Acting::is_on().
std::optional<std::size_t> draw_class_controls(PanelContext& c, Surface& s,
                                               const scene::Theme& theme, Acting::Screen screen,
                                               const presenting::Overlay::Ground& ground);

}  // namespace ui
