// Whether a run can go on, if its nodes use the user's own program.
#pragma once

#include "app/simulation/checks/differences.h"
#include "app/simulation/session/session.h"

namespace ui {

// If all nodes have halted, fails with the reason why the first node halted.
Status check_program(session::Session& started);

// Returns true if the run needs a program that the user has not allowed to run.
bool lacks_program(const session::Session* session);
// Returns the command of the own core, if the run has one that the user has allowed to run.
std::string running_core(const session::Session& session);
// Returns true if lacks_program(), and the run is at the end of its recording.
bool ends_here(const session::Session* session);

// Returns the first difference from Raft's rules that the run has proved by now. Null if there is
// none.
const check::Difference* first_difference_of(const session::Session* session);

}  // namespace ui
