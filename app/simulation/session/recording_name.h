// Keeps a recording, which is binary, from taking the place of a text that the user has written.
#pragma once

#include <string>

#include "raft/result.h"

namespace session {

// Refuses a scenario's name, and that of an existing lesson, playlist, drawing or trace. Call it
// before slow work; write_recording() calls it, too. Errors: kInvalidArgument.
Status check_recording_name(const std::string& path);

}  // namespace session
