// What an interaction file does, as a trace: the window shows bare cores as it shows anybody's.
#pragma once

#include <string>
#include <string_view>

#include "raft/result.h"

namespace explore {

// Each command of the file is a tick. Errors: those of interact::run().
Result<std::string> interaction_trace(std::string_view text);

}  // namespace explore
