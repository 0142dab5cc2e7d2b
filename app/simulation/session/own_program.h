// Helpers for runs whose nodes use the user's own program as their Raft core.
#pragma once

#include <vector>

#include "app/simulation/checks/differences.h"
#include "app/simulation/session/session.h"

namespace session {

// Returns null if the nodes run the built-in core.
inline const std::shared_ptr<own::Program>& program_of(const Session& session) {
  return session.cluster().config().program;
}

// Returns the differences that the run proves up to the current position, ordered by their events.
// Empty for the built-in core. The list is valid until the session's next non-const call.
const std::vector<check::Difference>& differences_of(const Session& session);

}  // namespace session
