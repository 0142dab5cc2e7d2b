#include "app/addons/own_raft/readers/trace_clock.h"

namespace check {
namespace {

// A Unix time is recognised by its size: it lies in the years 2008 to 2103. A time that counts from
// the start of a program is smaller.
struct UnixUnit {
  std::uint64_t from, below;
  int power;  // the power of ten that converts it to thousandths of ticks; a tick is 10 ms
  std::string_view name;
};
constexpr UnixUnit kUnixUnits[] = {
    {1200000000, 4200000000, 5, "seconds since 1970"},
    {1200000000000, 4200000000000, 2, "milliseconds since 1970"},
    {1200000000000000, 4200000000000000, -1, "microseconds since 1970"},
    {1200000000000000000, 4200000000000000000, -4, "nanoseconds since 1970"},
};

Error other_clock(const JsonValue& tick) {
  return {Code::kCorruption,
          "'tick' must have the form that it has in the lines before, found " + shown_value(tick)};
}

}  // namespace

Result<sim::Instant> TraceClock::read(const JsonValue& tick) {
  if (tick.is(JsonValue::Kind::kText) && !scaled_number(tick.text, 0)) return read_text(tick);
  if (tick.is(JsonValue::Kind::kNumber)) {
    if (printed_) return other_clock(tick);
    if (!known_) look_at_number(tick);
  }
  return tick.instant("tick", power_);
}

void TraceClock::look_at_number(const JsonValue& tick) {
  const auto whole = scaled_number(tick.text, 0);
  if (!whole || *whole == 0) return;
  known_ = true;
  for (const UnixUnit& unit : kUnixUnits) {
    if (*whole < unit.from || *whole >= unit.below) continue;
    power_ = unit.power;
    wall_clock_ = unit.name;
  }
}

Result<sim::Instant> TraceClock::read_text(const JsonValue& tick) {
  const auto time = read_clock_time(tick.text);
  if (!time) {
    return Error{Code::kCorruption,
                 "'tick' must be a number of ticks such as 12.5, or a clock time such as "
                 "\"2026-02-11 17:53:51.123\", found " +
                     shown_value(tick)};
  }
  if (known_ && (!printed_ || time->period != period_)) return other_clock(tick);
  known_ = printed_ = true;
  wall_clock_ = "clock times";
  period_ = time->period;
  last_ = unwrapped(time->at, last_, period());
  return last_;
}

bool TraceClock::compares_with(const TraceClock& other) const {
  return wall_clock_.empty() == other.wall_clock_.empty() && printed_ == other.printed_ &&
         period_ == other.period_;
}

sim::Instant unwrapped(sim::Instant at, sim::Instant near, sim::Duration period) {
  const std::uint64_t reach = at.millis + period.millis / 2;
  if (period.millis == 0 || reach >= near.millis) return at;
  const std::uint64_t periods = (near.millis - reach + period.millis - 1) / period.millis;
  return {at.millis + periods * period.millis};
}

}  // namespace check
