// What the lecturer reads about the projector, and the pointer that the class sees.
#pragma once

#include "app/front_ends/window/common/panels.h"

namespace ui {

// Adds the line above the lecturer's picture. It says what the class sees, and has the switches.
void add_wall_buttons(PanelContext& c, Column& column);

// Returns the largest part of `box` that has the shape of the class's window, or all of it if that
// is closed. Both pictures then have the same layout.
scene::Box shaped_like_wall(const UiState& state, const scene::Box& box);

// Call after drawing a class picture that fills `s`. Notes where the mouse is on that picture, and
// marks the place for the class.
void point_for_class(PanelContext& c, Surface& s);

}  // namespace ui
