// The check results for the run that is shown. Each property holds, is violated or is not checked.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/simulation/checks/linearizability.h"
#include "app/simulation/checks/violation.h"

namespace check {
struct TraceReport;
}
namespace session {
class Session;
}

namespace explain {

using check::PropertyWords;
using check::words_of;

enum class CheckState : std::uint8_t {
  kHeld,
  kViolated,
  kChecking,  // no violation so far, but the check is still running
  kUnknown,
  kNotChecked,
};

struct CheckRow {
  check::Property property = check::Property::kElectionSafety;
  CheckState state = CheckState::kHeld;
  std::size_t first = 0;  // kViolated: the first violation, as an index into `violations`
  std::size_t times = 0;
  bool expected = false;  // all its violations were expected
  words::Phrase why;      // the reason for kNotChecked, kUnknown or kChecking
};

struct ChecksView {
  std::vector<CheckRow> rows;                                 // in the order of the properties
  const std::vector<check::Violation>* violations = nullptr;  // not owned
  std::size_t held = 0;
  std::size_t broken = 0;      // the number of violated properties
  std::size_t unexpected = 0;  // the number of properties with an unexpected violation
  bool covered = false;        // a lesson hides the results until the learner answers
  bool checking = false;       // a check has not reached the current event yet
  const CheckRow* row(check::Property property) const;
  // Returns the first property with an unexpected violation, or null.
  const CheckRow* first_unexpected() const;
};

// The result of the last full check of the clients' history, which covered the run up to `event`.
struct HistoryCheck {
  check::Verdict verdict = check::Verdict::kUnknown;
  words::Phrase text;
  std::uint64_t event = 0;
  // If the history is not linearizable, `culprit` is the request whose answer no order can produce.
  // `smallest` is the smallest set of requests that cannot be ordered.
  std::uint64_t culprit = 0;
  std::vector<std::uint64_t> smallest{};
};
ChecksView checks_of(const session::Session& session, const std::optional<HistoryCheck>& history);
ChecksView checks_of(const check::TraceReport& report);

// Returns the status line for a run without violations. It never claims more than was checked. Set
// `brief` if there is little room.
words::Phrase held_words(const ChecksView& checks, bool brief);

}  // namespace explain
