// Times as loggers print them: "17:53:51.123", "2026/02/11 17:53:51", "2026-02-11T17:53:51,5Z".
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "app/simulation/cluster/time.h"

namespace check {

// What a clock time leaves out: after so long the same text comes again.
enum class ClockPeriod : std::uint8_t { kNone, kYear, kDay, kHour };

struct ClockTime {
  sim::Instant at;  // a tick has 10 ms; never 0, and only differences mean something
  ClockPeriod period = ClockPeriod::kNone;
};

// nullopt: it is none, or its date is ambiguous, as 02/11/2026 is.
std::optional<ClockTime> read_clock_time(std::string_view text);

// 0 for kNone.
sim::Duration length_of(ClockPeriod period);

}  // namespace check
