// Follows a student who works on a task. As long as they make the author's moves, their run is the
// author's. Once it differs, this class finds out whether they have reached the goal, lets the
// consequences of their commands arrive, and notices when the goal is out of reach.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "app/simulation/session/session.h"
#include "app/teaching/lesson/rehearsal.h"
#include "app/teaching/lesson/task.h"

namespace lesson {

// A position on one branch of a session.
struct Moment {
  std::string branch;
  sim::Position at;
  bool operator==(const Moment&) const = default;
};
Moment moment_of(const session::Session& session);
// Errors: the branch has been deleted or renamed.
Status go_to_moment(session::Session& session, const Moment& moment);
// The user may have acted after the session's position. Passing time would repeat those commands,
// so this continues on a branch without them.
Status leave_later_commands(session::Session& session);

class Attempt {
 public:
  // The session is where the task begins. REQUIRES: the step has a goal.
  Attempt(const Step& step, const session::Session& session);

  const Task& task() const { return *task_; }
  // The moves that are part of the author's run so far, and those that were made in any way.
  std::size_t played() const { return played_; }
  std::size_t made() const { return made_; }
  // The student's run has reached the goal, and is not the author's.
  bool has_reached_goal() const { return reached_; }
  bool has_own_commands() const { return has_own_commands_; }
  // The remaining moves no longer reach the goal.
  bool is_out_of_reach() const { return is_out_of_reach_; }
  bool can_step_back() const { return !reached_ && !way_back_.empty(); }

  // True if the session's run is the author's, up to the end of the moves that were played.
  bool is_on_script(const session::Session& session) const;
  // True if it is one event further, and that event is the command of the next move.
  bool has_begun_next_move(session::Session& session) const;
  // Call after the next move has been played on the author's run.
  void count_played(const session::Session& session);

  // Only tests the goal, which is quick enough for each frame.
  void see(session::Session& session);
  // Also lets the consequence of a new command arrive, and looks ahead.
  void follow(session::Session& session);
  // Makes a move on the student's own run. Errors: the cluster refuses its command.
  Status make(session::Session& session, std::size_t move);
  // Returns to the last moment at which the goal was within reach. REQUIRES: can_step_back().
  Status step_back(session::Session& session);

 private:
  bool is_done(session::Session& session) const;
  std::size_t count_made(session::Session& session) const;
  // Tries the moves after `made` on a copy. `made` then also counts those that the cluster refuses.
  bool can_reach_goal(const sim::Cluster& from, std::size_t& made) const;
  void let_consequence_arrive(session::Session& session);
  void look_ahead(session::Session& session);
  void take_stock(session::Session& session);
  void go_along(session::Session& session, const Rehearsal& rehearsal);

  Goal goal_;
  std::shared_ptr<const Task> task_;
  Moment script_end_;
  std::shared_ptr<const sim::Cluster> cluster_at_script_end_;
  Moment followed_;               // the moment that follow() has dealt with
  std::vector<Moment> way_back_;  // earlier ones, at which the goal was within reach
  std::size_t played_ = 0, made_ = 0;
  bool reached_ = false, has_own_commands_ = false, is_out_of_reach_ = false;
};

}  // namespace lesson
