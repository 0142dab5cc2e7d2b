// The menus in the header. Their items are the rows of the action table.
#pragma once

#include "app/front_ends/window/panels/panels.h"

namespace ui {

// Draws the titles from `x` on, and the open menu. Returns the right edge.
float draw_menus(PanelContext& c, Surface& s, float x, float gap);
MenuItem menu_item_of(const PanelContext& c, const ActionInfo& row);

}  // namespace ui
