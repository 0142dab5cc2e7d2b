// The dialogs of the user's own core. feature.cc has their titles and widths.
#pragma once

#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/common/dialogs.h"

namespace ui {

void draw_own_dialog(PanelContext& c, DialogBox& box);
void draw_debug_dialog(PanelContext& c, DialogBox& box);

}  // namespace ui
