// Plays an interaction file and records a trace, which the window can show like any other.
#pragma once

#include <string>
#include <string_view>

#include "raft/result.h"

namespace explore {

// Each command of the file takes one tick. Errors: those of interact::run().
Result<std::string> interaction_trace(std::string_view text);

}  // namespace explore
