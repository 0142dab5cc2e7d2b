// Turns the seconds between two frames into a run's time.
#pragma once

#include <functional>
#include <optional>

#include "app/presenting/pace.h"
#include "app/simulation/session/session.h"

namespace presenting {

// Time that passes evenly.
class Flow {
 public:
  // Returns the time to simulate now. Less than a thousandth of a tick is kept for the next call.
  sim::Duration due(double seconds, double ticks_per_second);

 private:
  double backlog_ = 0;  // thousandths of a tick
};

// Plays a stretch of a run slowly enough to follow.
class Movement {
 public:
  Movement() = default;
  // REQUIRES: the session is where `pace` begins.
  explicit Movement(explain::Pace pace);
  // For a recorded stretch. Leaves the session at `from`. The movement takes at most `most`
  // seconds, after it has waited for `wait`.
  Status begin(session::Session& session, const sim::Position& from, const sim::Position& to,
               double most = explain::Pace::kMost, double wait = 0);
  // Returns true if it has played a notable event. It calls `before_event` first.
  bool pass(session::Session& session, double seconds,
            const std::function<void()>& before_event = {});
  Status go_to(session::Session& session, double share);
  double share() const { return share_; }
  bool over() const { return share_ >= 1; }

 private:
  sim::Position position() const;

  std::optional<explain::Pace> pace_;
  double seconds_ = 0, share_ = 1;
};

}  // namespace presenting
