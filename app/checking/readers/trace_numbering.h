// Raft counts servers and entries from 1. Programs count as they like, or name their servers: here
// the lines of all files of a trace get Raft's numbers.
#pragma once

#include <string>
#include <vector>

#include "app/checking/readers/trace_lines.h"

namespace check {

struct TraceFile {
  std::string name;
  TraceLines lines;
};

// Returns remarks that say what has changed. Errors: kCorruption, "NAME: line N: …".
Result<std::vector<std::string>> number_from_1(std::vector<TraceFile>& files,
                                               const ServerNames& names);

}  // namespace check
