// The commands that a violation needs, in the page "Checks" and in the answer to `why violated`.
#pragma once

#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/simulation/checks/violation.h"

namespace ui {

// False for a trace, and where no question may be asked: a lesson may hide commands.
bool can_find_needs(const PanelContext& c);
// With the built-in core, it also starts the search.
void draw_needs(PanelContext& c, Column& page, const check::Violation& violation);

}  // namespace ui
