// Shows how the last round of an own core has ended: its build, its start and the scenario.
#pragma once

namespace ui {

class Column;
struct PanelContext;

void draw_core_round(PanelContext& c, Column& page);
// The same with the button that begins a round. It also says which core runs.
void draw_core_loop(PanelContext& c, Column& page);

}  // namespace ui
