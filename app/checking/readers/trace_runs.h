// Traces as people bring them: a file for each server, several runs behind each other, servers that
// have names or count from 0, logs that do, wall clocks. What comes out is one run after the other,
// each in one order, with nodes from 1 on and ticks from its beginning.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/checking/checks/trace.h"

namespace check {

struct TraceText {
  std::string name;  // for messages
  std::string text;
};

struct ToldRun {
  std::string name;  // what its line of kind `run` says, and its group; empty without both
  std::vector<TraceRecord> records;
  std::vector<std::string> remarks;  // what was understood, and what was left out
};

// Runs in their order, none without a line. Errors: kCorruption or kInvalidArgument, "NAME: line N:
// …".
Result<std::vector<ToldRun>> read_traces(const std::vector<TraceText>& files);

// The line as it would stand in a trace of one file: numbers and times are the record's, all else
// is what its own line says.
std::string write_record(const TraceRecord& record);

}  // namespace check
