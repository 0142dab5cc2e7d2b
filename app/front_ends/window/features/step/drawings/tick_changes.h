// The pictures of the tab Tick.
#pragma once

#include "app/explaining/step/tick.h"
#include "app/front_ends/window/common/panels.h"

namespace ui::drawing {

// A row for each node that has changed, and a column for each value. Columns without room go on in
// another table.
void draw_tick_changes(PanelContext& c, Column& page, const step::TickAccount& tick);
// The square that also marks a stop on the tape.
Piece stop_sign();
// Marks a row that leads somewhere.
Piece onward_arrow();

}  // namespace ui::drawing
