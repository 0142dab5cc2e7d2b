// How a new run begins: with settings that suit a viewer, and with a leader at work.
#pragma once

#include "app/simulation/session/session.h"

namespace explain {

// Starts a new run of the window. Its first command gives all messages the same delay, so that none
// overtakes another. Its clients wait 8 ticks at a silent node. An own core gets neither setting.
Result<session::Session> start_new_run(sim::ClusterConfig config = {});
// True if the run has that first command, and no other command or mark.
bool has_only_settings(const session::Session& session);

// Lets time pass until all nodes follow a leader, or for 100 ticks at most.
void play_first_election(session::Session& session);

}  // namespace explain
