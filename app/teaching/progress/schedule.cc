#include "app/teaching/progress/schedule.h"

#include <algorithm>

namespace progress {
namespace {

constexpr Seconds kHour = 3600, kDay = 24 * kHour;
// A question is due a few hours early, in case the learner starts at an earlier time of day.
constexpr Seconds kEarlier = 4 * kHour;

}  // namespace

std::optional<Seconds> asked_again_at(const std::vector<Answer>& answers) {
  std::optional<Seconds> due;
  std::size_t pause = 0;  // index of the current interval in kDaysBetween
  for (const Answer& answer : answers) {
    if (!answer.right) {
      pause = 0;
    } else if (!due || answer.at < *due) {
      continue;
    } else if (++pause == kDaysBetween.size()) {
      due.reset();
      continue;
    }
    due = answer.at + kDaysBetween[pause] * kDay - kEarlier;
  }
  return due;
}

bool is_due(const std::vector<Answer>& answers, Seconds now) {
  const auto due = asked_again_at(answers);
  return due && (*due <= now || answers.back().at > now + kDay);
}

std::uint64_t days_until(Seconds then, Seconds now) {
  const Seconds left = then > now ? then - now : 0;
  return std::max<std::uint64_t>(1, (left + kDay - 1) / kDay);
}

}  // namespace progress
