// Skips the time in which a cluster only waits for a timer. A skip takes two seconds, however long
// the wait is, and ends half a tick before the timer fires.
#pragma once

#include <functional>
#include <optional>

#include "app/simulation/analysis/timers.h"
#include "app/simulation/session/session.h"

namespace presenting {

// True for five seconds after a command, at this speed. No time is skipped then, so that the user
// can take the command back before a timer fires. A new run's first setting does not count.
bool has_fresh_command(const session::Session& session, double ticks_per_second);

class IdleSkip {
 public:
  static constexpr double kSeconds = 2;
  static constexpr sim::Duration kLead{500};

  // Lets the session run for this long. Returns false if this frame must not run any further.
  using Advance = std::function<bool(sim::Duration)>;
  // Spends `seconds` on a skip. Returns false if there is nothing to skip; then the caller passes
  // the time at its usual speed, `ticks_per_second`.
  bool pass(session::Session& session, double seconds, double ticks_per_second,
            const Advance& advance = {});

  bool is_on() const { return speed_ > 0; }
  double ticks_per_second() const { return speed_; }  // 0 unless it is on
  // The timer that the cluster waits for. It is worked out once for each event.
  const analysis::AwaitedTimer& timer(session::Session& session);

 private:
  // Returns where a skip would end. That is not in the future if there is nothing to skip.
  sim::Instant end_in(session::Session& session);

  sim::Cluster::Moment seen_;
  analysis::AwaitedTimer timer_;
  double speed_ = 0, seconds_left_ = 0;
  sim::Instant end_;
  // When a timer that is not reported should have fired. A faulty core gets no second skip.
  std::optional<sim::Instant> guess_;
};

}  // namespace presenting
