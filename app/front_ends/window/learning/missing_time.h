// Finds out, while a learner is at a task, whether nothing but time is missing to its goal: where
// the lesson wants him only to wait, and once he has done what brings the goal about.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "app/pictures/explain/pace.h"
#include "app/teaching/lesson/time_alone.h"
#include "app/teaching/lesson/walkthrough.h"

namespace ui {

class MissingTime {
 public:
  // The next look is at another task, or at the same one from its beginning.
  void forget();
  // Each frame while the step's goal waits. The way there, once it is known that time alone leads
  // to it.
  std::optional<explain::Pace> look(session::Session& session, const lesson::Step& step);
  // There is more to find out.
  bool busy() const { return ahead_ != nullptr; }

 private:
  std::unique_ptr<lesson::TimeAlone> ahead_;  // null: the answer is known
  std::optional<std::uint64_t> work_;         // of the session when that was begun
  bool begun_ = false;                  // it is known what happens if the learner does nothing
  std::optional<sim::Instant> anyway_;  // the goal is reached then
};

}  // namespace ui
