// The dialogs of lessons and puzzles. feature.cc has their titles and widths.
#pragma once

#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/common/dialogs.h"

namespace ui {

void draw_hand_in(PanelContext& c, DialogBox& box);

}  // namespace ui
