// Prints the report of `view --check`, and decides its exit code.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "app/addons/own_raft/readers/trace_runs.h"
#include "app/front_ends/cli/options.h"

namespace cli {

// Reasons why a trace can fail the check even though it has no violation.
struct Doubts {
  std::string file;         // the trace's name, if it is one file
  std::string unread;       // the first event that could not be read, if any
  std::string why_nothing;  // the error message if no line can be checked
};

// Checks the runs [first, end). If stdout is a terminal, it prints a short report that ends with
// the verdict. Otherwise it prints a line for each property.
Exit check_runs(const std::vector<check::PackedRun>& runs, std::size_t first, std::size_t end,
                const Doubts& doubts);

}  // namespace cli
