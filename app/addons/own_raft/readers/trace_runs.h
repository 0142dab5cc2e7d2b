// Reads traces in the forms that users have: one file per server, several runs in a row, servers
// with names or counted from 0, logs counted from 0, and wall clocks. The result is a list of runs.
// Each run is one merged sequence of lines, with nodes counted from 1 and ticks from its beginning.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/addons/own_raft/readers/printed_line.h"
#include "app/addons/own_raft/readers/trace_lines.h"
#include "app/addons/own_raft/trace_checks/packed_trace.h"

namespace check {

struct TraceText {
  std::string name;  // for error messages
  std::string text;
};

template <class Records>
struct RunOf {
  std::string name;  // the text of its `run` line, plus its group; may be empty
  Records records;
  std::vector<std::string> remarks;  // how the input was interpreted, and what was left out
};
using ToldRun = RunOf<std::vector<TraceRecord>>;
using PackedRun = RunOf<PackedTrace>;

struct TraceFile {
  std::string name;
  TraceLines lines;
  std::vector<std::uint64_t> numbers;  // what the user's file calls each line; empty: the same
};

// Reads files piece by piece, and keeps none of their text unless it is asked to. All errors are
// kCorruption or kInvalidArgument, "NAME: line N: …".
class TraceReader {
 public:
  explicit TraceReader(Originals originals) : originals_(originals) {}
  // `numbers` is for a text whose lines are in another order than those of the user's file.
  void begin_file(std::string name, std::vector<std::uint64_t> numbers = {}) {
    files_.push_back({std::move(name), {}, std::move(numbers)});
  }
  // Ends each run with a line for each doubt (app/addons/own_raft/trace_checks/trace_doubts.h).
  void doubt(LogDoubts doubts) { doubts_ = std::move(doubts); }
  // Takes the next part of that file. Each part but the last must end with a line.
  Status add(std::string_view part);
  // Returns true if the current file has had a valid line.
  bool has_lines() const { return !files_.empty() && !files_.back().lines.records.empty(); }
  // Returns the runs in order. Each has at least one line.
  Result<std::vector<PackedRun>> finish() &&;

 private:
  Originals originals_;
  std::vector<TraceFile> files_;
  ServerNames names_;
  LogDoubts doubts_;
  std::uint64_t bytes_ = 0;
};

// Does the same for whole texts, and unpacks the runs.
Result<std::vector<ToldRun>> read_traces(const std::vector<TraceText>& texts);

// Returns the line for a merged trace. Numbers and times come from the record, and all other fields
// from its original line.
std::string write_record(const TraceRecord& record);

}  // namespace check
