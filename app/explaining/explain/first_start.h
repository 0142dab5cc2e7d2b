// The first seconds that a new user sees, in the window and on a phone: a leader at work.
#pragma once

#include "app/simulation/session/session.h"

namespace explain {

// Lets time pass until all nodes follow a leader, or for 100 ticks at most.
void play_first_election(session::Session& session);

}  // namespace explain
