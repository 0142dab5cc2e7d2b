// Raft counts servers and entries from 1, but a program may count from 0 or give its servers names.
// This converts the lines of all files of a trace to Raft's numbering.
#pragma once

#include <string>
#include <vector>

#include "app/checking/readers/trace_lines.h"

namespace check {

struct TraceFile {
  std::string name;
  TraceLines lines;
};

// Returns remarks that describe the changes. Errors: kCorruption, "NAME: line N: …".
Result<std::vector<std::string>> number_from_1(std::vector<TraceFile>& files,
                                               const ServerNames& names);

}  // namespace check
