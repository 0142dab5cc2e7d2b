#include "app/front_ends/window/features/lessons/missing_time.h"

#include <chrono>
#include <utility>

namespace ui {

bool task_is_to_wait(const lesson::Step& step) {
  return step.by_hand() == nullptr || lesson::only_waits(*step.by_hand());
}

std::optional<explain::Pace> MissingTime::look(session::Session& session,
                                               const lesson::Step& step) {
  // Looking ahead would make calls to the user's program that the real run may never make.
  const bool own_core = session.cluster().config().program != nullptr;
  // If the run is rewound, recorded commands would run too, so a look-ahead would be wrong.
  if (own_core || session.in_past()) return std::nullopt;
  // Never interrupt the first look-ahead. It finds out what happens if the learner does nothing.
  if (work_ != session.work() && (ahead_ == nullptr || begun_)) {
    ahead_ = std::make_unique<lesson::TimeAlone>(session.cluster(), step.goal()->predicate,
                                                 lesson::kGoalPatience);
    work_ = session.work();
  }
  if (ahead_ == nullptr) return std::nullopt;
  constexpr std::chrono::milliseconds kSlice{3};
  const auto end = std::chrono::steady_clock::now() + kSlice;
  if (!ahead_->look_ahead([end] { return std::chrono::steady_clock::now() < end; }))
    return std::nullopt;
  const std::unique_ptr<lesson::TimeAlone> known = std::move(ahead_);
  const std::optional<sim::Position>& goal = known->reached();
  const bool waits = task_is_to_wait(step);
  const bool first = !std::exchange(begun_, true);
  if (first && goal) anyway_ = goal->at;
  // The result is outdated if the learner has acted since the look-ahead started.
  if ((first && !waits) || work_ != session.work()) return std::nullopt;
  if (!goal || !session::is_before(session.position(), *goal)) return std::nullopt;
  // If the goal is reached no sooner than without the learner's actions, the task is not done yet.
  if (!waits && anyway_ && *anyway_ <= goal->at) return std::nullopt;
  return explain::Pace(known->facts(), session.position(), *goal);
}

}  // namespace ui
