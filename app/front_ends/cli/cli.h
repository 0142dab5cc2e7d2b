// The command line: what `raftarium` does with its arguments.
#pragma once

#include <string>
#include <vector>

namespace cli {

// `arguments` does not include the program's name. Returns the exit code.
int run(const std::vector<std::string>& arguments);

}  // namespace cli
