// The dialogs of Watch. feature.cc has their titles and widths.
#pragma once

#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/common/dialogs.h"

namespace ui {

void draw_branches(PanelContext& c, DialogBox& box);
void draw_search(PanelContext& c, DialogBox& box);
void draw_options(PanelContext& c, DialogBox& box);
void draw_new_caption(PanelContext& c, DialogBox& box);

}  // namespace ui
