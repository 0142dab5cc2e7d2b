// Runs whose nodes are a program of the user's own.
#pragma once

#include "app/simulation/session/session.h"

namespace session {

// Null: the nodes run the built-in core.
inline const std::shared_ptr<own::Program>& program_of(const Session& session) {
  return session.cluster().config().program;
}

// The same commands at the same instants, up to `at`, with the program as it is by now: what was
// built again answers anew. A command that cannot be done any more is left out, with a note in the
// new run. Errors: those of Session::start(), kUnavailable if cancelled. `made` gets the program
// before it is asked for the first time.
Result<Session> play_into_new_build(const Session& session, const sim::Position& at,
                                    const Progress& progress = {},
                                    const std::function<void(own::Program&)>& made = {});

}  // namespace session
