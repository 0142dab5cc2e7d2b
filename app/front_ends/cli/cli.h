// The command line: what `raftarium` does with its arguments.
#pragma once

#include <string>
#include <vector>

namespace cli {

// `arguments` does not include the program's name. Returns the exit code.
int run(const std::vector<std::string>& arguments);

// Reports that memory ran out, without allocating any, and returns the exit code. This can happen
// even if the input files are within their size limits.
int tell_no_memory();

}  // namespace cli
