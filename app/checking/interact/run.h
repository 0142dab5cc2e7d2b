// Plays an interaction file: runs each command in turn, and prints the file with the outputs filled
// in.
#pragma once

#include <functional>
#include <string_view>

#include "raft/result.h"

namespace interact {

class Witness;

// Calls `print` once for each directive, in order, and once for any text that follows them.
// `witness` may be null and is not owned. Errors: kInvalidArgument if the text is not an
// interaction file. A command that fails only prints its error.
Status run(std::string_view text, const std::function<void(std::string_view)>& print,
           Witness* witness = nullptr);

}  // namespace interact
