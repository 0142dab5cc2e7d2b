// For tests in which the scenario's text is the run.
#pragma once

#include <string>

#include "app/front_ends/window/actions/scripting.h"
#include "tests/ui/harness.h"

namespace ui {

// Line 12 fails. The scenario passes without line 7.
inline constexpr const char* kWrongBeliefText = R"(# A write at a cut-off leader survives.
seed 7
campaign n1
until leader n1 and converged
put x 1
until converged
partition {n1 n2} {n3 n4 n5}
put x 2 via n1
tick 30
heal
until converged
expect value n3 x = 2 and commit n3 >= 3
put y 1
until converged
)";

// Draws frames until the text has run, and the session stands where it should.
void wait_for_script(Harness& h);

// Runs the window's text as `raftarium run` does, and says how the window differs from that.
// Returns "" if it does not.
std::string misfit_of_script(Harness& h);

}  // namespace ui
