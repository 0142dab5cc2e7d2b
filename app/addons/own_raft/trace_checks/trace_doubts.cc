#include "app/addons/own_raft/trace_checks/trace_doubts.h"

#include <vector>

namespace check {

void TraceDoubts::add(const TraceRecord& record) {
  if (record.kind == kUnsureOrderKind) order_ = record.reason;
  if (record.kind == kUnsureRunKind) run_ = record.reason;
}

void TraceDoubts::withdraw(TraceReport& report) const {
  const std::string why = order_ + (order_.empty() || run_.empty() ? "" : "; or else ") + run_;
  if (why.empty()) return;
  const auto withdrawn = std::erase_if(report.violations, [&](const Violation& violation) {
    // Two leaders of one term are wrong in any order.
    if (run_.empty() && violation.property == Property::kElectionSafety) return false;
    if (std::erase(report.checked, violation.property) > 0)
      report.not_checked.push_back({violation.property, words::Phrase::as_is(why)});
    return true;
  });
  if (withdrawn == 0) return;
  report.unread = "cannot be judged: " + why;
  report.remarks.insert(report.remarks.begin(), "the log " + report.unread);
}

}  // namespace check
