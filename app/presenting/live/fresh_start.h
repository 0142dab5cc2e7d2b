// Prepares a run for free play. A script leaves held links and long timers behind, and often
// faults.
#pragma once

#include "app/simulation/session/session.h"

namespace presenting {

// A script holds messages back for its next press, and the class sees them as on their way.
Status release_held_links(session::Session& session);
// A script slows elections or clients down so that none disturbs it. This makes the clients'
// timeout match the elections, or else they would give up before any election, or never try again.
Status fit_client_timeout(session::Session& session);

// Elects a leader, and writes two keys. REQUIRES: the run is at its start.
Status make_healthy(session::Session& session);
// Does that on a new branch from the run's start. After an error, the run is where it was.
Status branch_off_healthy(session::Session& session);

}  // namespace presenting
