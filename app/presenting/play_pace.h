// The speed of Play. After a stop (stops.h), time slows down so that nothing else arrives before
// the headline can be read.
#pragma once

#include <cstdint>
#include <memory>

#include "app/presenting/idle_skip.h"
#include "app/presenting/movement.h"

namespace decisions {
struct Decision;
}

namespace presenting {

class PlayPace {
 public:
  // Returns the time to simulate now. `ticks_per_second` is the speed that the user has chosen.
  sim::Duration due(session::Session& session, double seconds, double ticks_per_second);
  // The same for time that never slows down, as in a lesson's step or a game.
  sim::Duration due_evenly(double seconds, double ticks_per_second);
  // True while a headline has to be read, so that no skip may begin.
  bool forbids(const IdleSkip& skip, session::Session& session, double ticks_per_second);
  // Returns the speed of the latest call, if that has slowed time down, or else `chosen`.
  double ticks_per_second(double chosen) const { return slowed_to_ > 0 ? slowed_to_ : chosen; }

 private:
  void notice_stop(session::Session& session, double ticks_per_second);

  Flow flow_;
  std::uint64_t seen_ = 0;                           // the newest event at the last call
  std::shared_ptr<const decisions::Decision> read_;  // the newest decision that has had its time
  double reading_ = 0;                               // the seconds that are left for it
  double slowed_to_ = 0;
};

}  // namespace presenting
