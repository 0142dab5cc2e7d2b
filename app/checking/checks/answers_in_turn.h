// Checks the answers for one key in time order, each against the orders that explain the earlier
// answers (key_orders.h). A late answer costs no more than an early one, and the result names the
// first answer that no order explains. If very many orders are possible, the result may be
// undecided.
#pragma once

#include <cstdint>

#include "app/checking/checks/key_history.h"
#include "app/checking/checks/key_orders.h"

namespace check {

struct Judgement {
  Fit fit = Fit::kExplained;  // kExplained only if every answer is explained
  std::size_t moment = 0;     // otherwise: the return of the first answer that is not explained
};

// Adds the steps that it used to `steps`. Gives up as undecided after `max_steps`.
Judgement judge_answers(const History& history, const KeyHistory& key, std::uint64_t& steps,
                        std::uint64_t max_steps);

}  // namespace check
