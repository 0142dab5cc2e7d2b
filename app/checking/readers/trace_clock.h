// The `tick` of the lines of one file: ticks as they stand, Unix time, or clock times.
#pragma once

#include <cstdint>
#include <string_view>

#include "app/checking/readers/clock_time.h"
#include "app/checking/readers/json_lines.h"

namespace check {

// The first time that is not 0 decides for the whole file.
class TraceClock {
 public:
  // Errors: kCorruption.
  Result<sim::Instant> read(const JsonValue& tick);

  // "seconds since 1970", "clock times"; empty: the file counts ticks from its own beginning.
  std::string_view wall_clock() const { return wall_clock_; }
  // Lines of two files can be put in order by their times.
  bool compares_with(const TraceClock& other) const;
  // After so long the clock shows the same again, as at midnight; 0: never.
  sim::Duration period() const { return length_of(period_); }

 private:
  void look_at_number(const JsonValue& tick);
  Result<sim::Instant> read_text(const JsonValue& tick);

  bool known_ = false;
  bool printed_ = false;  // as clock times
  int power_ = 3;         // of ten, from the number to thousandths of ticks
  std::string_view wall_clock_;
  ClockPeriod period_ = ClockPeriod::kNone;
  sim::Instant last_;
};

// The first instant from `at` on, in steps of `period`, that is at most half a period before
// `near`.
sim::Instant unwrapped(sim::Instant at, sim::Instant near, sim::Duration period);

}  // namespace check
