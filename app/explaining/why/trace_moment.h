// Turns the current line of a trace into a moment, so that the same answers serve a trace and a
// run. Its facts have their node's state and their message, as far as earlier lines report them.
#pragma once

#include <deque>
#include <map>

#include "app/explaining/explain/trace_run.h"
#include "app/explaining/why/moment.h"

namespace why {

class TraceMoment {
 public:
  // The moment is valid until the trace moves.
  explicit TraceMoment(const explain::TraceRun& trace);
  Moment moment() const {
    return {view_,          facts_,  facts_.size() < session::kFactWindow, false, nullptr,
            Source::kTrace, reports_};
  }

 private:
  struct Known;

  void add_fact(const check::TraceRecord& line, std::uint64_t id, const Known& node);
  void add_message(const check::TraceRecord& line, Fact& fact);
  void complete_view(const std::map<NodeId, Known>& nodes, bool has_disks);

  const explain::TraceRun& trace_;
  sim::ClusterView view_;
  std::deque<Fact> facts_;
  TraceReports reports_;
};

}  // namespace why
