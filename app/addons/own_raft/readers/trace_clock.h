// Reads the `tick` field of one file's lines, which holds ticks, Unix times or clock times.
#pragma once

#include <string_view>

#include "app/addons/own_raft/readers/clock_time.h"
#include "app/checking/readers/json_lines.h"

namespace check {

// The first time that is not 0 sets the format for the whole file.
class TraceClock {
 public:
  // Errors: kCorruption.
  Result<sim::Instant> read(const JsonValue& tick);

  // Returns a description such as "seconds since 1970" or "clock times". It is empty if the file
  // counts ticks from its own beginning.
  std::string_view wall_clock() const { return wall_clock_; }
  // Returns true if the lines of the two files can be merged by their times.
  bool compares_with(const TraceClock& other) const;
  // Returns the time after which the clock wraps around, as it does at midnight. 0 means never.
  sim::Duration period() const { return period_; }

 private:
  void look_at_number(const JsonValue& tick);
  Result<sim::Instant> read_text(const JsonValue& tick);

  bool known_ = false;
  bool printed_ = false;  // the times are clock times
  int power_ = 3;         // thousandths of ticks = number * 10^power_
  std::string_view wall_clock_;
  sim::Duration period_;
  sim::Instant last_;
};

// Adds whole periods to `at` until it is no earlier than `near` minus half a period.
sim::Instant unwrapped(sim::Instant at, sim::Instant near, sim::Duration period);

}  // namespace check
