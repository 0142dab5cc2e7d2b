// How a new run begins: with settings that suit a viewer, and with a leader at work.
#pragma once

#include <string>

#include "app/simulation/session/session.h"

namespace explain {

// Starts a new run for a viewer. Its first command gives all messages the same delay, so that none
// overtakes another. Its clients wait 8 ticks at a silent node.
Result<session::Session> start_new_run(sim::ClusterConfig config = {});
// The same from a folder of databases; see session::boot_folder(). Any target but the end names a
// moment of the run with the default network and timeout, so it keeps those.
Result<session::Session> start_run_from(const std::string& folder, const session::Target& target,
                                        const std::string& core);
// Starts a new run whose first election n1 wins, by trying the seeds from config.seed on. A new
// client asks n1 first, so its first write then goes straight to the leader.
Result<session::Session> start_run_to_try(sim::ClusterConfig config);
// True if the run has that first command, and no other command or mark.
bool has_only_settings(const session::Session& session);

// Lets time pass until all nodes follow a leader, or for 100 ticks at most.
void play_first_election(session::Session& session);

}  // namespace explain
