// The list from which a lecturer picks a lesson for a question of the class.
#pragma once

#include "app/front_ends/window/common/panels.h"

namespace ui {

// It lies over the right part of this window, and never appears in the class's window.
void draw_detours(PanelContext& c);

}  // namespace ui
