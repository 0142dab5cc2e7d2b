// Decides whether a history is linearizable: whether one order of all operations respects their
// times and explains every output (Herlihy and Wing 1990; search of Wing and Gong with Lowe's
// cache). Keys are independent, so each key is decided alone. Effort is counted in steps and not in
// seconds, so a history gets the same verdict on every machine.
#pragma once

#include <cstdint>
#include <string>

#include "app/simulation/checks/history.h"
#include "app/support/words/phrase.h"

namespace check {

enum class Verdict : std::uint8_t { kLinearizable, kNotLinearizable, kUnknown };

struct LinearizabilityReport {
  Verdict verdict = Verdict::kLinearizable;
  std::string key;  // the key of the unexplained operation, or the first undecided key
  // kNotLinearizable: the position in the history of the first operation whose return cannot be
  // explained. The history up to just before that return is linearizable.
  std::uint64_t operation = 0;
  words::Phrase text;  // empty if the history is linearizable
  std::uint64_t steps = 0;
};

inline constexpr std::uint64_t kLinearizabilitySteps = 2000000;

LinearizabilityReport check_linearizability(const History& history,
                                            std::uint64_t max_steps = kLinearizabilitySteps);

}  // namespace check
