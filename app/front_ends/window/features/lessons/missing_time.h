// Detects when a task needs nothing but time to reach its goal. This happens if the task is only to
// wait, or if the learner has already done what it asks.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "app/presenting/pace.h"
#include "app/simulation/session/session.h"
#include "app/teaching/lesson/lesson.h"
#include "app/teaching/lesson/time_alone.h"

namespace ui {

// Returns true if the step has no model answer, or if that answer only lets time pass.
bool task_is_to_wait(const lesson::Step& step);

class MissingTime {
 public:
  // Call once per frame while the step waits for its goal. Simulates ahead, and returns an
  // animation up to the goal if time alone leads there.
  std::optional<explain::Pace> look(session::Session& session, const lesson::Step& step);
  // Returns true while the look-ahead is still running.
  bool busy() const { return ahead_ != nullptr; }

 private:
  std::unique_ptr<lesson::TimeAlone> ahead_;  // the running look-ahead, if any
  std::optional<std::uint64_t> work_;         // Session::work() when that look-ahead started
  bool begun_ = false;                        // the first look-ahead has finished
  std::optional<sim::Instant> anyway_;  // the time at which the goal is reached if nobody acts
};

}  // namespace ui
