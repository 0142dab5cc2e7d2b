// Makes a recording of its own from some of a run's commands.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "app/checking/experiment/replay.h"
#include "app/teaching/story/choosing/moved_marks.h"
#include "app/teaching/story/points/point.h"

namespace story {

// Plays a recording's active branch once, in slices, to get its commands in a form that still
// works when others are left out.
class WholeRun : private experiment::Outcome {
 public:
  // The recording must outlive this object.
  explicit WholeRun(const session::Recording& recording) : recording_(recording) {}
  // Works until `more` returns false. Returns true at the end. Errors: those of script_of() and
  // Replay::start(); kCorruption if a command fails.
  Result<bool> go_on(const std::function<bool()>& more);

  const session::Recording& recording() const { return recording_; }
  // These are known at the end.
  const experiment::Script& script() const { return script_; }
  const ElectionCourse& course() const { return course_; }

 private:
  experiment::Seen look(experiment::Replay&) override { return experiment::Seen::kNotYet; }
  bool holds_at_end(experiment::Replay&) override { return true; }

  const session::Recording& recording_;
  std::unique_ptr<experiment::Replay> replay_;
  bool played_ = false;
  experiment::Script script_;
  ElectionCourse course_;
};

struct ShortRun {
  session::Recording recording{};
  std::vector<Point> points{};  // as they are in this run
  std::vector<LostMark> lost_marks{};
};

// Plays a script until the points have happened, the last command and mark have come, and the
// cluster has settled. Without points, it plays to the script's end.
class ShortRunPlayer : private experiment::Outcome {
 public:
  // `whole` is played, and must outlive this object. `points` are as in that run.
  ShortRunPlayer(const WholeRun& whole, const std::vector<Point>& points, Likeness likeness,
                 experiment::Script script);
  ShortRunPlayer(const ShortRunPlayer&) = delete;
  ShortRunPlayer& operator=(const ShortRunPlayer&) = delete;

  // Works until `more` returns false. Returns true at the end.
  bool go_on(const std::function<bool()>& more);
  // These are for the end. Nullopt if the run lacks a point, or a command was impossible.
  std::optional<ShortRun> take();
  // The step that was impossible. Null if there was none.
  const experiment::Step* impossible() const;

 private:
  bool reads_decisions() const override { return watcher_->reads_decisions(); }
  void begin(const experiment::Replay& replay) override { watcher_->begin(replay); }
  void on_fact(const sim::Fact& fact) override;
  experiment::Seen look(experiment::Replay& replay) override;
  bool holds_at_end(experiment::Replay& replay) override;

  const WholeRun& whole_;
  std::vector<Point> wanted_;
  experiment::Steps steps_;
  SortedMarks marks_;
  std::vector<Point> found_;
  std::unique_ptr<experiment::Outcome> watcher_;
  experiment::Seen point_seen_ = experiment::Seen::kNotYet;
  std::vector<sim::Instant> instants_;  // of all events
  std::unique_ptr<experiment::Replay> replay_;
};

}  // namespace story
