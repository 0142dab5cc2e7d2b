// The dialogs of Step. feature.cc has their titles and widths.
#pragma once

#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/common/dialogs.h"

namespace ui {

void draw_stops(PanelContext& c, DialogBox& box);
void draw_source_folder(PanelContext& c, DialogBox& box);

}  // namespace ui
