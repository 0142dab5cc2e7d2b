// Finds the differences of a trace. It gives the lines to the same rules as a run of an own core,
// and adds the mistakes that the trace's checks report where they are made.
#pragma once

#include <cstdint>
#include <vector>

#include "app/addons/own_raft/trace_checks/told_logs.h"
#include "app/addons/own_raft/trace_checks/trace_check.h"
#include "app/addons/own_raft/trace_checks/trace_seen.h"
#include "app/simulation/checks/differences.h"
#include "app/simulation/checks/rule_watch.h"

namespace check {

// Like check_trace(), and also lists the differences. A position's `events` counts the records.
TraceReport check_trace(const std::vector<TraceRecord>& trace,
                        std::vector<Difference>& differences);

// The rules whose breach a trace's checks report as a violation.
enum class BrokenRule : std::uint8_t {
  kOlderLog,
  kCommitsOldTerm,
  kCommitsWithoutMajority,
  kRemovesEntry,
  kOldLeader,
};

class TraceDifferences {
 public:
  TraceDifferences(const Seen& seen, const ToldLogs& logs, const Model& model, Findings& findings);

  // Call it for every record, also for those that look() does not get.
  void count(const TraceRecord& record);
  // Call this with each line and its fact, before the checks and the model see them.
  void look(const TraceRecord& record, const sim::Fact& fact);
  // Adds the violation to the findings. It is a difference, too.
  void report(BrokenRule rule, Violation violation);
  // Reports the leaders that do not go back.
  void finish();
  // `violations` are those that the trace's report has kept.
  std::vector<Difference> list(const std::vector<TraceRecord>& trace,
                               const std::vector<Violation>& violations) const;

 private:
  void check_acceptance(const Flight& reply, const sim::Fact& fact);

  const Seen& seen_;
  const ToldLogs& logs_;
  const Model& model_;
  Findings& findings_;
  Reported reported_;
  RuleWatch watch_;
  sim::Position position_;
  std::vector<std::pair<BrokenRule, Violation>> broken_;
};

}  // namespace check
