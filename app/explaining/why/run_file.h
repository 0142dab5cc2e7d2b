// The run that shows an answer, as a scenario that passes `raftarium run`.
#pragma once

#include <string>

#include "app/explaining/why/way_on.h"

namespace why {

// Returns the session's run. It expects each property that the run violates. `images_folder` is as
// for session::scenario_text().
Result<std::string> scenario_of(session::Session& session, const std::string& images_folder);

// Plays the way, and returns the whole run from its boot, with a bookmark at the question. Its last
// line expects the goal, if any. REQUIRES: way.can_happen is true.
Result<std::string> scenario_of(session::Session& session, const Answer& answer, const WayOn& way,
                                const std::string& images_folder);

}  // namespace why
