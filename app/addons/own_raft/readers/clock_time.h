// Reads times as loggers print them: "17:53:51.123", "2026/02/11 17:53:51",
// "2026-02-11T17:53:51,5Z".
#pragma once

#include <optional>
#include <string_view>

#include "app/simulation/cluster/time.h"

namespace check {

struct ClockTime {
  // Only differences between these times are meaningful. The value is never 0. A tick is 10 ms.
  sim::Instant at;
  // The time after which the clock wraps around, such as a day if it has no date. 0: never.
  sim::Duration period;
};

// Returns nullopt if the text is not a time, or if its date is ambiguous, like 02/11/2026.
std::optional<ClockTime> read_clock_time(std::string_view text);
// Returns true if the time has no date.
bool is_time_of_day(const ClockTime& time);

}  // namespace check
