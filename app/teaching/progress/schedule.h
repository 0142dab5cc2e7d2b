// When a question that was answered wrong is asked again: after a day, then after 3, 7 and 21. A
// right answer leads to the next of these, a wrong one back to the first.
#pragma once

#include <array>
#include <optional>

#include "app/teaching/progress/learnt.h"

namespace progress {

inline constexpr std::array<std::uint64_t, 4> kDaysBetween = {1, 3, 7, 21};

// From when on it is to be asked; nullopt: it is not. Right answers before that change nothing:
// who has just read the comment knows it anyway.
std::optional<Seconds> asked_again_at(const std::vector<Answer>& answers);

// Whether it is to be asked now. Answers from the future are those of a clock that was wrong, and
// do not put a question off for years.
bool is_due(const std::vector<Answer>& answers, Seconds now);

// Whole days from now on until it is asked again, one at least.
std::uint64_t days_until(Seconds then, Seconds now);

}  // namespace progress
