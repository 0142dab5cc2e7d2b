// Turns the lines of a trace into facts like those of a run. Each has its node's state and its
// message, as far as earlier lines report them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>

#include "app/explaining/trace_run/trace_run.h"
#include "app/explaining/why/moment.h"

namespace why {

class TraceFacts {
 public:
  // The last values that the trace has reported for a node.
  struct Known {
    raft::Term term;
    raft::Role role = raft::Role::kFollower;
    NodeId vote;
    raft::Index commit, applied, last;
    raft::Index commit_before, commit_line;  // as of the two latest lines that are about it
    std::optional<raft::Index> durable;
    const raft::ConfState* config = nullptr;

    void take(const check::TraceRecord& line);
    void take_log(const check::TraceRecord& line);
  };

  // A fact keeps only the last `most_entries` of its entries.
  explicit TraceFacts(std::size_t most_entries = SIZE_MAX) : most_entries_(most_entries) {}
  // Reads on to the trace's position. REQUIRES: the trace has not gone back since the last call.
  void update(const explain::TraceRun& trace);

  const std::deque<Fact>& facts() const { return facts_; }
  const std::map<NodeId, Known>& nodes() const { return nodes_; }

 private:
  void add_fact(const explain::TraceRun& trace, std::size_t id, const Known& node);
  void add_message(const check::TraceRecord& line, const explain::LineLinks& links, Fact& fact);

  std::size_t most_entries_;
  std::size_t done_ = 0;  // lines
  std::map<NodeId, Known> nodes_;
  std::deque<Fact> facts_;
};

}  // namespace why
