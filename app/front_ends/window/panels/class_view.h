// The picture that the class sees, as a panel. It takes the clicks on nodes and options.
#pragma once

#include "app/front_ends/window/panels/panels.h"

namespace ui {

void draw_class_view(PanelContext& c, const scene::Box& box, const scene::Theme& theme);

}  // namespace ui
