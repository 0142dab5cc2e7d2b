// A copy of the user's program for runs that are only tried. It knows all answers so far, and has
// processes of its own, so that its calls do not enter the run's recording.
#pragma once

#include <memory>

#include "app/simulation/own_core/program.h"

namespace experiment {

// Errors: kUnavailable unless the user has allowed the program to run.
Result<std::shared_ptr<own::Program>> copy_of_program(const own::Program& original);

}  // namespace experiment
