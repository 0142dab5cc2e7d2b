// The results of the linearizability check at one position of a run.
#pragma once

#include <cstdint>
#include <vector>

#include "app/simulation/checks/history_watch.h"

namespace session {

struct HistoryKnown {
  // The position that the results are for.
  std::size_t branch = 0;
  std::uint64_t event = 0;
  // Everything up to this event is checked. If it is below `event`, the check is still running.
  std::uint64_t upto = 0;
  // The non-linearizable answers, earliest first, and the keys that the check could not decide.
  std::vector<check::Unexplained> unexplained;
  std::vector<check::Undecided> undecided;
};

}  // namespace session
