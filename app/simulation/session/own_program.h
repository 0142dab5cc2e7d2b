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

// Repeats the session's commands at the same instants, up to `at`, with the current build of the
// user's program. A command that has become impossible is skipped, with a note in the new run. The
// callback `made` receives the new program before it runs. Errors: those of Session::start(), and
// kUnavailable if cancelled.
Result<Session> play_into_new_build(const Session& session, const sim::Position& at,
                                    const Progress& progress = {},
                                    const std::function<void(own::Program&)>& made = {});

}  // namespace session
