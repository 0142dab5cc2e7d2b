// Shows how the last round of an own core has ended: its build, its start and the scenario.
#pragma once

#include <string>
#include <vector>

namespace ui {

class Column;
struct PanelContext;

// Draws what a build or a core printed when it failed.
void draw_failed_output(Column& card, const std::vector<std::string>& lines);
void draw_core_round(PanelContext& c, Column& page);
// The same with the button that begins a round. It also says which core runs.
void draw_core_loop(PanelContext& c, Column& page);

}  // namespace ui
