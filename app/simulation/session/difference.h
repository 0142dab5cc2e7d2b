// Finds where two runs first differ. They may be two branches or two recordings.
#pragma once

#include <cstddef>
#include <string>

#include "app/simulation/session/recording.h"
#include "app/simulation/session/session.h"

namespace session {

struct Difference {
  bool equal = true;
  sim::Position at;  // where the runs first differ, or their end if they are equal
  // The differing field of the `--state` JSON, such as "nodes/2/term"; "end" if only the lengths
  // differ.
  std::string field;
  std::string first, second;  // the two values as JSON; for "end", the two positions
};

// Replays both branches and finds the first world event after which their states differ. Errors:
// those of Session::replay(), and kUnavailable if cancelled. REQUIRES: both branches exist.
Result<Difference> first_difference(const Recording& a, std::size_t branch_a, const Recording& b,
                                    std::size_t branch_b, const Progress& progress = {});

}  // namespace session
