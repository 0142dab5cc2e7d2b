// Draws how a scenario ends: the tab Result, and the fold Other seeds.
#pragma once

#include <string>

#include "app/front_ends/window/common/panel_context.h"
#include "app/front_ends/window/widgets/column.h"

namespace ui {

void draw_result(PanelContext& c, Column& page);
// Offers the options with which a replay has passed, if there are any.
void draw_cure(const PanelContext& c, Column& page);
// Offers Try without for this line of the scenario, if it can be left out.
void draw_trial_of_line(const PanelContext& c, Column& page, const std::string& name,
                        std::size_t line);
// The lower part of that tab: What it depends on.
void draw_dependence(const PanelContext& c, Column& page);

// The words at the right of the fold's heading. Empty if the run has no seeds to try.
std::string other_seeds_summary(const PanelContext& c);
void draw_other_seeds(PanelContext& c, Column& page);

}  // namespace ui
