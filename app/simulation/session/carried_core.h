// Lets a lesson carry a run of the user's own core as text, so that it plays without that program.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "app/simulation/session/recording.h"

namespace session {

// Returns the commands of the active branch and the core's answers to them, as lines of Base64. It
// leaves out other branches, marks, disk images and what the program has printed. Errors: those of
// Session::replay(). REQUIRES: the run has a program.
Result<std::string> carried_core_text(const Recording& recording);

// Errors: kCorruption, or those of decode_recording().
Result<std::shared_ptr<const Recording>> read_carried_core(std::string_view text);

}  // namespace session
