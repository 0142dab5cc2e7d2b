// What the checks say about the run that is shown, in plain words: held, violated, not checked.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/checking/checks/linearizability.h"
#include "app/checking/checks/violation.h"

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
  kChecking,  // held so far; the rest is being looked at
  kUnknown,
  kNotChecked,
};

struct CheckRow {
  check::Property property = check::Property::kElectionSafety;
  CheckState state = CheckState::kHeld;
  std::size_t first = 0;  // kViolated: place of its first violation
  std::size_t times = 0;
  bool expected = false;  // all of them
  words::Phrase why;      // kNotChecked, kUnknown, kChecking: why; else empty
};

struct ChecksView {
  std::vector<CheckRow> rows;                                 // in the order of the properties
  const std::vector<check::Violation>* violations = nullptr;  // not owned
  std::size_t held = 0;
  std::size_t broken = 0;      // properties
  std::size_t unexpected = 0;  // properties violated that nobody said would be
  bool covered = false;        // a question of a lesson asks for them: nothing is told
  bool checking = false;       // one of them is not known up to here yet, but soon will be
  const CheckRow* row(check::Property property) const;
  // The first property that broke, and that nobody expected to; null: none.
  const CheckRow* first_unexpected() const;
};

// `history`: what the last check of the clients' history said, and up to which event.
struct HistoryCheck {
  check::Verdict verdict = check::Verdict::kUnknown;
  words::Phrase text;
  std::uint64_t event = 0;
  // Not linearizable: the request that no order explains, and those that together cannot be
  // ordered.
  std::uint64_t culprit = 0;
  std::vector<std::uint64_t> smallest{};
};
ChecksView checks_of(const session::Session& session, const std::optional<HistoryCheck>& history);
ChecksView checks_of(const check::TraceReport& report);

// What a line says of them where nothing is broken: that they hold, and never more than is known.
// `brief`: there is little room.
words::Phrase held_words(const ChecksView& checks, bool brief);

}  // namespace explain
