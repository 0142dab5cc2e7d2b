// Builds the user's own core and plays the whole scenario again, whenever its source is saved. It
// starts only commands that the user has typed or confirmed since the window opened.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/addons/own_raft/process/build.h"
#include "app/addons/own_raft/window/core_state.h"
#include "app/addons/own_raft/window/requests.h"
#include "app/addons/own_raft/window/source_watch.h"
#include "app/front_ends/window/common/requests.h"
#include "app/simulation/session/session.h"

namespace ui {

class OwnCores;
class Playback;
class Scripting;

class CoreLoop {
 public:
  // The references must outlive this object.
  CoreLoop(session::Session& session, UiState& state, Playback& playback, Scripting& scripting,
           OwnCores& cores);

  // Handles the dialog's start button, which allows the command and the build command.
  Status allow(const StartCore& wish);
  // True if the run has a program whose exact command the user has allowed.
  bool may_run() const;
  // Begins a round: build, start, play and report. REQUIRES: may_run().
  void again();
  // Fills the dialog's fields with what was last allowed for its command.
  void fill_dialog();
  // Stops a build. Returns false if none runs.
  bool cancel();

  // Call it each frame. It reports in CoreState::loop.
  void follow(double seconds);
  // True if follow() needs another frame soon.
  bool busy() const;
  bool watches() const { return watch_.has_value(); }
  // Looks at the source now, and returns true if a file has changed.
  bool look();

  // The command that the shown run may start, or an empty string.
  const std::string& command() const { return watched_command_; }
  // True from a save of the source until its build has started without an error.
  bool is_outdated() const { return outdated_ || (watch_ && watch_->settles()); }
  // Counts those builds.
  std::uint64_t builds() const { return builds_; }

 private:
  bool shows_check() const;
  bool may_begin_round() const;
  std::string command_of_run() const;
  void follow_run();
  void watch(const StartCore& wish);
  void begin_round(const std::string& command);
  void follow_build();
  Status use(const StartCore& wish);
  Status play(const std::string& command);
  Status replay(const std::string& command);
  void report_run();
  void report(CoreState::Loop loop);

  session::Session& session_;
  UiState& state_;
  Playback& playback_;
  Scripting& scripting_;
  OwnCores& cores_;
  std::map<std::string, StartCore> allowed_;  // by the command
  std::string watched_command_;
  std::optional<SourceWatch> watch_;
  std::vector<std::string> saved_;     // the files that wait for a round
  std::vector<std::string> unplayed_;  // all that were saved since the last round
  double look_in_ = 0;                 // seconds
  std::unique_ptr<own::Build> build_;
  StartCore round_;           // what is being built
  bool from_dialog_ = false;  // the dialog stays open until its program has started
  int builds_in_a_row_ = 0;
  std::uint64_t attempts_ = 0;  // counts the rounds, so that two equal verdicts do not look alike
  std::weak_ptr<own::Program> played_;  // the program of the last round
  bool failed_before_ = false, differed_before_ = false;
  std::uint64_t openings_ = 0, outcomes_ = 0;
  std::uint64_t builds_ = 0;
  bool outdated_ = false;
  bool check_was_open_ = false;
  // The program of the user's own run. It has missed the rounds during an open check.
  std::weak_ptr<own::Program> own_program_;
  bool missed_round_ = false;
};

}  // namespace ui
