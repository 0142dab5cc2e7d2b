// A shortcut for the lines that nearly all traces and histories consist of. It is much quicker
// than the JSON library, which still reads every other line and words every error.
#pragma once

#include <string_view>

#include "app/checking/readers/json_lines.h"

namespace check {

// Reads an object of ASCII texts without escapes, numbers without exponents, true, false, null, and
// lists of these. Returns false for anything else, valid or not. It reuses the memory of `out`.
bool read_plain_object(std::string_view line, JsonValue& out);

}  // namespace check
