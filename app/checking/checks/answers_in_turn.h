// One key's answers, each held against the orders that explain those before it (key_orders.h). That
// costs no more at the end of a long history than at its beginning, and tells which answer is the
// first that no order explains. Where a great many orders are possible it may stay undecided.
#pragma once

#include <cstdint>

#include "app/checking/checks/key_history.h"
#include "app/checking/checks/key_orders.h"

namespace check {

struct Judgement {
  Fit fit = Fit::kExplained;  // of all; otherwise of the first that is not explained for sure
  std::size_t moment = 0;     // its return
};

// Adds what it needed to `steps`; beyond `max_steps` it is undecided.
Judgement judge_answers(const History& history, const KeyHistory& key, std::uint64_t& steps,
                        std::uint64_t max_steps);

}  // namespace check
