// Whether a run can go on, if its nodes use the user's own program.
#pragma once

#include "app/simulation/session/session.h"

namespace ui {

// If all nodes have halted, fails with the reason why the first node halted.
Status check_program(session::Session& started);

// Returns true if the run needs a program that the user has not allowed to run.
bool lacks_program(const session::Session* session);
// Returns true if lacks_program(), and the run is at the end of its recording.
bool ends_here(const session::Session* session);

}  // namespace ui
