// Knows which kinds of file each command takes. If a command fails on a file of another kind, the
// user is told that, in place of a parser's errors.
#pragma once

#include "app/front_ends/cli/arguments.h"

namespace cli {

// Runs the command's handler, and prints the error that it returns.
Exit run_on_inputs(const CommandSpec& command, const Arguments& arguments);

}  // namespace cli
