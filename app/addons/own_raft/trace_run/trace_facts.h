// Turns the lines of a trace into facts like those of a run. The event list needs only what a line
// itself reports. Answers and the sequence diagram also need what earlier lines have reported.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "app/addons/own_raft/trace_run/trace_node.h"
#include "app/addons/own_raft/trace_run/trace_run.h"

namespace explain {

// Returns the fact of lines[place], with only the values of that line. The fact points into
// `lines`.
sim::Fact fact_of_line(const std::vector<check::TraceRecord>& lines, std::size_t place,
                       std::uint64_t cause);

// The same for the record of decisions, which also needs the line's entries, its message and the
// state of its node. `send` is the place of the line that has sent the message, and `node` has
// taken the line.
sim::Fact fact_for_record(const std::vector<check::TraceRecord>& lines, std::size_t place,
                          std::uint64_t cause, std::size_t send, const TraceNode& node);

// Rebuilds the request that a line sends, if the line has all its fields (docs/traces.md). `fact`
// gives the sender and the receiver.
std::optional<raft::Message> whole_request(const check::TraceRecord& line, const sim::Fact& fact);

// The latest facts of a trace. Each also has its node's state and its message, as far as earlier
// lines report them.
class TraceFacts {
 public:
  // A fact keeps only the last `most_entries` of its entries.
  explicit TraceFacts(std::size_t most_entries = SIZE_MAX) : most_entries_(most_entries) {}
  // Reads on to the trace's position. REQUIRES: the trace has not gone back since the last call.
  void update(const TraceRun& trace);

  const std::deque<sim::Fact>& facts() const { return facts_; }
  const TraceNodes& nodes() const { return nodes_; }

 private:
  void add_fact(const TraceRun& trace, std::size_t id, const TraceNode& node);
  void add_message(const check::TraceRecord& line, const LineLinks& links, sim::Fact& fact);

  std::size_t most_entries_;
  std::size_t done_ = 0;  // lines
  TraceNodes nodes_;
  std::deque<sim::Fact> facts_;
};

}  // namespace explain
