// The words for a failed check or a failed line of a scenario.
#pragma once

#include <cstdint>
#include <string>

#include "app/explaining/explain/situation.h"

namespace check {
struct Violation;
}
namespace scenario {
struct Statement;
}

namespace explain {

struct Failure {
  std::uint64_t event = 0;  // it shows from this event on
  words::Phrase brief{};    // "Line 12 failed"; empty: nothing has failed
  Headline headline{};      // "Line 12 failed: x on n3 is 1, not 2"
};

Failure failure_of(const check::Violation& violation);
// `view` is the moment at which the statement has failed, and `error` is the session's message.
Failure failure_of(const scenario::Statement& statement, const sim::ClusterView& view,
                   std::string error);

}  // namespace explain
