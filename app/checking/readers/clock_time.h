// Reads times as loggers print them: "17:53:51.123", "2026/02/11 17:53:51",
// "2026-02-11T17:53:51,5Z".
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "app/simulation/cluster/time.h"

namespace check {

// How often a printed time repeats. A time without a date, for example, repeats every day.
enum class ClockPeriod : std::uint8_t { kNone, kYear, kDay, kHour };

struct ClockTime {
  sim::Instant at;  // 10 ms per tick; never 0, and only differences are meaningful
  ClockPeriod period = ClockPeriod::kNone;
};

// Returns nullopt if the text is not a time, or if its date is ambiguous, like 02/11/2026.
std::optional<ClockTime> read_clock_time(std::string_view text);

// Returns 0 for kNone.
sim::Duration length_of(ClockPeriod period);

}  // namespace check
