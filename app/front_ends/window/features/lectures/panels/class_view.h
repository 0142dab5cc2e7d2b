// The panels of a lecture.
#pragma once

#include "app/front_ends/window/common/panels.h"
#include "app/presenting/for_class/step_picture.h"

namespace ui {

// The picture that the class sees. It takes the clicks on nodes and options.
void draw_class_view(PanelContext& c, const scene::Box& box, const scene::Theme& theme);

// Demo mode, and the window for the class.
void draw_demo(PanelContext& c);
// Draws the last event and its reason in large letters.
void draw_caption(PanelContext& c);
// Fills the window.
void draw_lecturer_screen(PanelContext& c);
// Returns the part of the window to the right of the lecturer's picture, and below the clock. An
// upright window has no such part, and gives its whole width.
scene::Box side_of_lecturer_screen(const Layout& window);

}  // namespace ui
