// Step's pane with the scenario's editor.
#pragma once

#include "app/front_ends/window/common/panel_context.h"

namespace ui {

// Draws the title, the banners, the editor and the folds. A trace's lines are read-only.
void draw_script(PanelContext& c, scene::Box box);
// The same as the left pane of a wide window.
void draw_step_side(PanelContext& c);

}  // namespace ui
