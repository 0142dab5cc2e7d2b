// Reads traces in the forms that users have: one file per server, several runs in a row, servers
// with names or counted from 0, logs counted from 0, and wall clocks. The result is a list of runs.
// Each run is one merged sequence of lines, with nodes counted from 1 and ticks from its beginning.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/checking/checks/trace.h"

namespace check {

struct TraceText {
  std::string name;  // for error messages
  std::string text;
};

struct ToldRun {
  std::string name;  // the text of its `run` line, plus its group; may be empty
  std::vector<TraceRecord> records;
  std::vector<std::string> remarks;  // how the input was interpreted, and what was left out
};

// Returns the runs in order. Each has at least one line. Errors: kCorruption or kInvalidArgument,
// "NAME: line N: …".
Result<std::vector<ToldRun>> read_traces(const std::vector<TraceText>& files);

// Returns the line for a merged trace. Numbers and times come from the record, and all other fields
// from its original line.
std::string write_record(const TraceRecord& record);

}  // namespace check
