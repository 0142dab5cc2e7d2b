// The dialogs of Draw logs and Practice. feature.cc has their titles and widths.
#pragma once

#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/common/dialogs.h"

namespace ui {

void draw_start_from(PanelContext& c, DialogBox& box);
void draw_paste_logs(PanelContext& c, DialogBox& box);
void draw_exercises(PanelContext& c, DialogBox& box);

}  // namespace ui
