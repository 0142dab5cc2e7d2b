// Reads times as loggers print them: "17:53:51.123", "2026/02/11 17:53:51",
// "2026-02-11T17:53:51,5Z".
#pragma once

#include <optional>
#include <string_view>

#include "app/simulation/cluster/time.h"

namespace check {

struct ClockTime {
  sim::Instant at;  // 10 ms per tick; never 0, and only differences are meaningful
  // How often the printed time repeats: every day, for example, if it has no date. 0: never.
  sim::Duration period;
};

// Returns nullopt if the text is not a time, or if its date is ambiguous, like 02/11/2026.
std::optional<ClockTime> read_clock_time(std::string_view text);

}  // namespace check
