// The second phase of a fuzzing run: all faults are repaired, and the cluster must converge.
// Without this phase, endless faults would hide a cluster that is stuck for good.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "app/simulation/session/bookmark_name.h"
#include "app/simulation/session/session.h"

namespace fuzz {

using session::kHealingBookmark;

std::optional<sim::Position> bookmark_at(const session::Session& session, std::string_view name);

// Runs every event before `at`, then sets the time to `at`. Stops right after an event with an
// unexpected violation. Returns false if the run has such a violation, new or old. It also stops
// when `enough`, if given, returns true.
bool run_safely(session::Session& session, sim::Instant at,
                const std::function<bool()>& enough = {});

// True for a miss of the time limits of the liveness check. Those limits are for sane options.
bool is_slowness(const check::Violation& violation);
// Sets a bookmark after which such a miss is no failure, as a run of the swarm needs. Its healing
// then decides whether the cluster is stuck, and demands more.
void allow_slow_progress(session::Session& session);
bool allows_slow_progress(const session::Session& session);

// Returns the earliest unexpected violation or unexplained halt, or null. Violations of
// linearizability appear only after the session has run that check.
const check::Violation* first_violation(const session::Session& session);

// Sets the bookmark, repairs all faults and lets the clients finish. Then it requires a leader, the
// same state on all nodes, and a successful write. Nodes whose disk lost data may stay halted,
// unless that was rot in the log.
// Returns one sentence about what is still missing, or about a node that a mistake has halted.
// If slow progress is allowed, an unexplained halt is returned in the same way.
// Returns nullopt if nothing is missing, or if a property was violated.
std::optional<std::string> heal_and_demand(session::Session& session);

// If the session is at the end of a replayed run whose healing failed, returns why it failed.
std::optional<std::string> failed_healing(session::Session& session);

}  // namespace fuzz
