// For tests in which the scenario's text is the run.
#pragma once

#include <string>

#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "tests/ui/harness.h"

namespace ui {

// Draws frames until the text has run, and the session stands where it should.
void wait_for_script(Harness& h);

// Runs the window's text as `raftarium run` does, and says how the window differs from that.
// Returns "" if it does not.
std::string misfit_of_script(Harness& h);

}  // namespace ui
