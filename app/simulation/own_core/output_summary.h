// Sums up what the user's program printed before it failed.
#pragma once

#include <string>
#include <vector>

namespace own {

// Returns one line without tabs. For a Go panic or a Python traceback, it has the error, the
// innermost frame in the user's code, and that frame's caller. For any other output, it has the
// first line and the last three. REQUIRES: `lines` is not empty.
std::string output_summary(const std::vector<std::string>& lines);

}  // namespace own
