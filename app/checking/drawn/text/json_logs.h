// Reads drawn logs from JSON: a list of lists, or an object as `raftarium logs --json` prints it.
#pragma once

#include <string_view>

#include "app/checking/drawn/drawing.h"
#include "app/simulation/scenario/statement.h"
#include "raft/result.h"

namespace drawn {

// Returns nullopt if the text is not such JSON. Open terms are 0. Errors: kInvalidArgument.
Result<std::optional<Drawing>> read_json_logs(std::string_view text, const scenario::Place& place);

}  // namespace drawn
