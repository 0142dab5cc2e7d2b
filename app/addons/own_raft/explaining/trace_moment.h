// Turns the current line of a trace into a moment, so that the same answers serve a trace and a
// run.
#pragma once

#include "app/addons/own_raft/trace_run/trace_facts.h"
#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/explaining/why/moment.h"

namespace why {

class TraceMoment {
 public:
  // The moment is valid until the trace moves.
  explicit TraceMoment(const explain::TraceRun& trace);
  Moment moment() const {
    return {view_,   read_.facts(), read_.facts().size() < session::kFactWindow,
            false,   nullptr,       Source::kTrace,
            reports_};
  }

 private:
  void complete_view(bool has_disks);

  sim::ClusterView view_;
  explain::TraceFacts read_;
  TraceReports reports_;
};

}  // namespace why
