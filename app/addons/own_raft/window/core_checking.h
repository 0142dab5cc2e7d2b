// The checks of the user's own core in Step: their verdicts, the work on them, and the one that is
// open. While a check is open, the user's own run and text wait. It starts only the command that
// the shown run may start.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/addons/own_raft/window/check_job.h"
#include "app/addons/own_raft/window/own_cores.h"

namespace ui {

class CoreLoop;
class Playback;

class CoreChecking {
 public:
  // The references must outlive this object.
  CoreChecking(session::Session& session, UiState& state, Playback& playback, Files& files,
               CoreLoop& loop, Wait wait);

  // From now on the checks begin when Step is shown. Otherwise the first ones wait for start().
  void start_by_itself() { by_itself_ = true; }
  // Call it each frame, after CoreLoop::follow().
  void follow();
  // Takes the news of the job. Returns true if there was some, so that a frame is due.
  bool look();

  // Checks the rows that have no verdict, or else all again.
  void start();
  void stop();
  void choose(core_check::Course course);
  // Shows the row's run at its cause. A row without a verdict is checked first.
  void open(const std::string& name);
  // Returns to the user's run. Returns false if no check is open.
  bool close();
  // Makes the open check the user's own scenario. It asks before unsaved work is dropped.
  void edit_copy();

  enum class Stage : std::uint8_t { kNoCore, kAwaitsBuild, kRests, kRuns, kDone };
  Stage stage() const;
  core_check::Course course() const { return course_; }
  // In the window's language. No verdict is older than the last save of the source.
  const std::vector<core_check::Row>& rows() const;
  std::size_t count(core_check::Verdict verdict) const;
  // True if the row's last verdict before that save was a failure.
  bool failed_before(std::size_t place) const { return kept_[place].failed_before; }
  bool has_run(std::size_t place) const { return !kept_[place].recording.empty(); }
  struct Current {
    std::size_t place = 0;
    std::uint64_t cases = 0;
  };
  // The row that is being checked.
  const std::optional<Current>& current() const { return current_; }
  // Why the checks have ended early. Usually empty.
  const std::string& problem() const { return problem_; }
  // The name of the row that opens as soon as it has a verdict, or an empty string.
  const std::string& wanted() const { return wanted_; }
  // Null unless a check is open.
  const core_check::Row* opened() const;
  // The same, but null unless it fails, and the position is at its cause.
  const core_check::Row* failure_here() const;

  // What the user has unfolded: the list, and the details of one row that has no run.
  std::optional<bool> list_open;
  std::string detailed;

 private:
  struct Kept {
    std::string recording{};
    bool failed_before = false;
  };

  std::optional<std::size_t> place_of(const std::string& name) const;
  void list(core_check::Course course);
  void forget_verdicts();
  void follow_core();
  void end_job();
  CheckOrder order() const;
  void begin_job();
  void check_behind_waiting_screen();
  void take(CheckNews news);
  void open_wanted();
  Status show(std::size_t place);

  session::Session& session_;
  UiState& state_;
  Playback& playback_;
  Files& files_;
  CoreLoop& loop_;
  Wait wait_;
  std::string command_;
  std::uint64_t builds_ = 0, openings_ = 0;
  core_check::Course course_ = core_check::Course::kTinyKv;
  bool knows_course_ = false;
  std::array<std::vector<core_check::Row>, 2> rows_;  // by words::Language
  std::vector<Kept> kept_;
  std::optional<session::Child> job_;
  std::optional<Current> current_;
  bool by_itself_ = false;
  bool due_ = false;       // a job begins once the core is built and Step is shown
  bool outdated_ = false;  // CoreLoop::is_outdated() in the last frame
  std::string problem_, wanted_, opened_;
  bool reopens_ = false;  // `wanted_` replaces its own run of an older build
};

}  // namespace ui
