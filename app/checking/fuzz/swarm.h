// The profile `swarm`. Each seed draws its own world, and uses only a few kinds of commands. They
// come after idle phases, or strike right at an event. No episode is prepared, and only
// assumptions.h holds anything back.
#pragma once

#include "app/checking/fuzz/plan.h"
#include "app/simulation/session/session.h"

namespace fuzz {

// Plays the run up to its healing, or up to its first failure.
session::Session play_swarm(const RunSpec& spec, sim::Watchers* watchers);

}  // namespace fuzz
