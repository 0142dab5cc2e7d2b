// The bar of Step: its four kinds of steps, and where an action would insert its line.
#pragma once

#include <string>

#include "app/front_ends/window/features/watch/panels/bar.h"

namespace ui {

// `pad` is the margin, and `cy` the middle of the buttons.
void draw_step_bar(PanelContext& c, Surface& s, float pad, float cy);
std::string next_at_node_words(const PanelContext& c);
// In a narrower window, the console takes the place of the actions while the user types. Otherwise
// the right pane shows its notices.
inline constexpr float kStepConsoleFrom = 1880;
bool step_bar_has_console(const PanelContext& c);

}  // namespace ui
