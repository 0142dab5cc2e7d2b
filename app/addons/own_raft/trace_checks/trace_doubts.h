// A trace that was made from a printed log may say that its order, or its being one run, is a
// guess. No violation may rest on that guess (docs/traces.md).
#pragma once

#include <string>
#include <string_view>

#include "app/addons/own_raft/trace_checks/trace_check.h"

namespace check {

// The kinds of the lines that say so. Their `reason` says why, and what to do.
inline constexpr std::string_view kUnsureOrderKind = "unsure-order";
inline constexpr std::string_view kUnsureRunKind = "unsure-run";

class TraceDoubts {
 public:
  void add(const TraceRecord& record);
  // Withdraws the violations that rest on a guess. Their properties then count as not checked.
  void withdraw(TraceReport& report) const;
  bool any() const { return !order_.empty() || !run_.empty(); }

 private:
  std::string order_, run_;
};

}  // namespace check
