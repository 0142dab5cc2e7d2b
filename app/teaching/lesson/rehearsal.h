// Tries commands and waits on a copy of the cluster, and watches for a task's goal. The student's
// run does not change. Unlike a session, it goes on after a condition that fails.
#pragma once

#include <optional>

#include "app/simulation/cluster/cluster.h"
#include "app/teaching/lesson/lesson.h"

namespace lesson {

class Rehearsal {
 public:
  // `goal` may be null, and must outlive this object. Time stops as soon as the goal holds.
  Rehearsal(const sim::Cluster& now, const Goal* goal);

  // Returns false if the cluster refuses the statement's command.
  bool play(const scenario::Statement& statement);
  // Waits for at most kGoalPatience.
  void wait_for_goal();
  // Waits until the messages and writes that are under way have arrived, apart from heartbeats.
  void settle();

  bool has_reached_goal() const { return reached_; }
  const sim::Cluster& cluster() const { return copy_; }

 private:
  template <class Done>
  void wait(sim::Duration longest, const Done& is_done);

  sim::Cluster copy_;
  const Goal* goal_;
  std::optional<sim::Command> deed_;
  bool reached_ = false;
};

}  // namespace lesson
