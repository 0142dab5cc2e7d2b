// Shows how the last round of an own core has ended: its build, its start and the scenario.
#pragma once

namespace ui {

class Column;
struct PanelContext;

// Both draw nothing for the built-in core. The second adds the button that begins a round.
void draw_core_round(PanelContext& c, Column& page);
void draw_core_loop(PanelContext& c, Column& page);

}  // namespace ui
