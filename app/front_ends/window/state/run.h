// The shown run, with the operations that change it. Playback moves through it, and commands act on
// it.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/explain/checks.h"
#include "app/explaining/explain/forecast.h"
#include "app/explaining/step/stop_kinds.h"
#include "app/front_ends/window/state/shown_run.h"
#include "app/pictures/desk_picture/tape.h"
#include "app/presenting/caption.h"
#include "app/presenting/stage.h"
#include "app/simulation/session/session.h"

namespace explain {
class Trace;
}
namespace step {
class HitFinder;
}

namespace ui {

class LessonRun;
class PuzzleRun;

class Run : public ShownRun {
 public:
  // The view is valid until the run moves in time or a command runs.
  virtual const sim::ClusterView& view() = 0;
  virtual void show_on(presenting::Stage& stage) = 0;
  virtual explain::ChecksView checks(const std::optional<explain::HistoryCheck>& asked) const = 0;
  // Returns true if the clients' history was found not to be linearizable.
  virtual bool found_unordered() const { return false; }
  virtual std::vector<session::Mark> marks() const { return {}; }
  // Data for the timeline: the end of this branch, and the other branches.
  struct Futures {
    sim::Instant tip;
    std::optional<sim::Instant> known;
    std::string branch;
    std::vector<scene::KeptBranch> kept;
  };
  virtual Futures futures() = 0;

  virtual explain::Trace* trace() { return nullptr; }

  // On an error nothing changes.
  virtual Status act(const sim::Command& command) = 0;
  virtual Status execute(const scenario::Statement& statement) = 0;

  // Runs one event. Fails if there is no next event.
  virtual Status step() = 0;
  virtual void tick() = 0;
  // pass() advances by `millis` thousandths of a tick, or less if the frame's time budget runs out.
  struct Passed {
    bool stopped = false, slowed = false;
    std::string why;  // the reason for stopping
  };
  virtual Passed pass(std::uint64_t millis) = 0;
  // The session may still be seeking when this returns. Fails if the run has no such position.
  virtual Status go_to(const session::Target& target) = 0;
  // Returns the next landmark (such as an election or a bookmark) of this kind, or the previous one
  // if `ahead` is false.
  virtual std::optional<session::Target> landmark(session::Landmark kind, bool ahead) = 0;
};

// A run of our own simulator.
class SessionRun final : public Run {
 public:
  explicit SessionRun(session::Session& session);
  ~SessionRun() override;

  const std::deque<sim::Fact>& facts() const override { return session_.facts(); }
  const std::vector<session::Milestone>& milestones() const override;
  words::Narration words(const sim::Fact& fact) const override;
  const explain::Forecast& forecast(const sim::MessageView& message) const override;
  RunWords speech() const override;
  std::string why_not(Needs) const override { return ""; }
  std::string why_untold(Part) const override { return ""; }
  session::Session* session() const override { return &session_; }
  explain::NodeDatabase* database(raft::NodeId node) const override;
  const sim::ClusterView& view() override;
  void show_on(presenting::Stage& stage) override;
  scene::Told told() const override;
  lesson::Covers covers() const override;
  presenting::Secrets secrets() const override;
  std::uint64_t telling() const override;
  explain::ChecksView checks(const std::optional<explain::HistoryCheck>& asked) const override;
  bool found_unordered() const override;
  std::vector<session::Mark> marks() const override { return session_.marks(); }
  Futures futures() override;
  Status act(const sim::Command& command) override;
  Status execute(const scenario::Statement& statement) override;
  Status step() override;
  void tick() override;
  Passed pass(std::uint64_t millis) override;
  Status go_to(const session::Target& target) override { return session_.begin_seek(target); }
  std::optional<session::Target> landmark(session::Landmark kind, bool ahead) override;

  // Playing halts at these, and at the session's breakpoints.
  ::step::Stops stops;
  ::step::HitFinder* finder = nullptr;  // Step's search through this run, or null
  // The open lesson, or null. A lesson hides parts of the run and waits for goals.
  std::unique_ptr<LessonRun> lesson;
  // The open puzzle, or null. In a puzzle each command is a move, and time stops between moves.
  std::unique_ptr<PuzzleRun> puzzle;

 private:
  session::Session& session_;
  mutable explain::Forecasts forecasts_;
  // A cached copy of the view without the parts that a lesson hides. It is rebuilt when `covers` or
  // `at` changes.
  struct Covered {
    lesson::Covers covers;
    sim::Cluster::Moment at;
    sim::ClusterView view;
  };
  Covered covered_;
  mutable std::unique_ptr<explain::NodeDatabase> database_;
  mutable std::vector<session::Milestone> milestones_;  // without those that a lesson hides
  mutable lesson::Covers told_;
  mutable std::uint64_t telling_ = 0;
};

// Returns a run that shows the trace. The user can look at it but cannot act on it.
std::unique_ptr<Run> traced_run(std::unique_ptr<explain::Trace> trace);

}  // namespace ui
