// The bar of Step: its four kinds of steps, and where an action would insert its line.
#pragma once

#include <string>

#include "app/front_ends/window/features/watch/panels/bar.h"

namespace ui {

// `pad` is the margin, and `cy` the middle of the buttons.
void draw_step_bar(PanelContext& c, Surface& s, float pad, float cy);
std::string next_at_node_words(const PanelContext& c);

}  // namespace ui
