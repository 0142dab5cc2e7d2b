// The way to a trace. The add-on own_raft defines these functions.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "app/explaining/explain/trace.h"

namespace explain {

// Reads and checks the file, and moves to its end. Fails if the file cannot be read, is not a valid
// trace, or has no lines (kCorruption). Error messages name the file.
Result<std::unique_ptr<Trace>> open_trace(const std::string& path);
// The same for a text. `name` is used in error messages.
Result<std::unique_ptr<Trace>> trace_of_text(std::string_view text, const std::string& name);

}  // namespace explain
