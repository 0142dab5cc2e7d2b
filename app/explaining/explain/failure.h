// The words for a failed check or a failed line of a scenario.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/explaining/explain/situation.h"

namespace check {
struct Violation;
}
namespace scenario {
struct Statement;
}
namespace session {
struct HistoryKnown;
}

namespace explain {

struct Failure {
  std::uint64_t event = 0;  // it shows from this event on
  words::Phrase brief{};    // "Line 12 fails"; empty: nothing has failed
  Headline headline{};      // "Line 12 fails: x on n3 is 1"
};

Failure failure_of(const check::Violation& violation);
// The words for the first unexpected violation, if there is one. With a `history`, a wrong answer
// is named by its values.
Failure violation_failure(const std::vector<check::Violation>& violations,
                          const sim::ClusterView& view, const session::HistoryKnown* history);
// `view` is the moment at which the statement has failed, and `error` is the session's reason.
Failure failure_of(const scenario::Statement& statement, const sim::ClusterView& view,
                   const words::Phrase& error, bool condition_failed = true);
// Returns the session's message without the file and line at its start.
std::string error_without_place(const scenario::Statement& statement, const std::string& error);

}  // namespace explain
