// Schedules the repetition of a wrongly answered question: after 1 day, then after 3, 7 and 21
// days. A right answer moves to the next interval, and a wrong answer goes back to the first.
#pragma once

#include <array>
#include <optional>

#include "app/teaching/progress/learnt.h"

namespace progress {

inline constexpr std::array<std::uint64_t, 4> kDaysBetween = {1, 3, 7, 21};

// Returns when the question is due, or nullopt if it needs no repetition. Right answers before that
// time do not count, because the learner has just read the explanation.
std::optional<Seconds> asked_again_at(const std::vector<Answer>& answers);

// Returns true if the question is due now. It is also due if its last answer is dated more than a
// day ahead, so that a wrong clock cannot postpone it for years.
bool is_due(const std::vector<Answer>& answers, Seconds now);

// Returns the days from `now` until `then`, rounded up, and at least 1.
std::uint64_t days_until(Seconds then, Seconds now);

}  // namespace progress
