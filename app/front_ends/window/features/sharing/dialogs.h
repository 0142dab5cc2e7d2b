// The dialogs of Share and the links. feature.cc has their titles and widths.
#pragma once

#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/common/dialogs.h"

namespace ui {

void draw_export(PanelContext& c, DialogBox& box);
void draw_link(PanelContext& c, DialogBox& box);

}  // namespace ui
