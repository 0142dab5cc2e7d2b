// Turns a recording into a scenario that runs the same commands at the same moments.
#pragma once

#include <string>

#include "app/simulation/session/recording.h"
#include "app/simulation/session/session.h"

namespace session {

// Prints the active branch from boot to end: the header, the commands with `tick` and `step`
// between them, bookmarks, notes (as `say`) and expected violations. The scenario ends with the
// same digest. If the run booted from databases, `disk-images` names `images_folder`, and the
// caller must write them there. Errors: those of Session::replay().
Result<std::string> scenario_text(const Recording& recording, const std::string& images_folder);

}  // namespace session
