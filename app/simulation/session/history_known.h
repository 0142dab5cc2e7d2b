// What is known of the answers that clients have heard, at a position of a run.
#pragma once

#include <cstdint>
#include <vector>

#include "app/checking/checks/history_watch.h"

namespace session {

struct HistoryKnown {
  // Of which position it speaks.
  std::size_t branch = 0;
  std::uint64_t event = 0;
  // All up to this event is checked; less than `event`: it is being checked.
  std::uint64_t upto = 0;
  // Answers that no order of the requests explains, the first to be heard first, and keys that
  // nobody can say it of.
  std::vector<check::Unexplained> unexplained;
  std::vector<check::Undecided> undecided;
};

}  // namespace session
