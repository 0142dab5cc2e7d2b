// The run that is shown, with what can be done to it: Playback moves through it, commands act on
// it.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/front_ends/window/state/shown_run.h"
#include "app/pictures/explain/checks.h"
#include "app/pictures/explain/forecast.h"
#include "app/pictures/scene/tape.h"
#include "app/simulation/session/session.h"

namespace explain {
class TraceRun;
}

namespace ui {

class LessonRun;
class PuzzleRun;

class Run : public ShownRun {
 public:
  // Valid until somebody moves or acts.
  virtual const sim::ClusterView& view() = 0;
  virtual explain::ChecksView checks(const std::optional<explain::HistoryCheck>& asked) const = 0;
  // It has answers of clients that no order explains.
  virtual bool found_unordered() const { return false; }
  virtual std::vector<session::Mark> marks() const { return {}; }
  // What the tape shows beside the run itself.
  struct Futures {
    sim::Instant tip;
    std::optional<sim::Instant> known;
    std::string branch;
    std::vector<scene::KeptBranch> kept;
  };
  virtual Futures futures() = 0;

  // Errors: why not; then nothing has changed.
  virtual Status act(const sim::Command& command) = 0;
  virtual Status execute(const scenario::Statement& statement) = 0;

  // One event. Errors: there is none more.
  virtual Status step() = 0;
  virtual void tick() = 0;
  // So many thousandths of a tick, or as many as there is time for in a frame.
  struct Passed {
    bool stopped = false, slowed = false;
    std::string why;  // it stopped
  };
  virtual Passed pass(std::uint64_t millis) = 0;
  // On the way there the session may still be seeking. Errors: it has no such place.
  virtual Status go_to(const session::Target& target) = 0;
  // The next one of the kind, ahead or behind.
  virtual std::optional<session::Target> landmark(session::Landmark kind, bool ahead) = 0;
};

// A run of ours.
class SessionRun final : public Run {
 public:
  explicit SessionRun(session::Session& session);
  ~SessionRun() override;

  const std::deque<sim::Fact>& facts() const override { return session_.facts(); }
  const std::vector<session::Milestone>& milestones() const override;
  words::Narration words(const sim::Fact& fact) const override;
  const explain::Forecast& forecast(const sim::MessageView& message) const override;
  const RunWords& speech() const override;
  std::string why_not(Needs) const override { return ""; }
  std::string why_untold(Part) const override { return ""; }
  session::Session* session() const override { return &session_; }
  const sim::ClusterView& view() override;
  lesson::Covers covers() const override;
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

  // Held in this run: it hides some of what happens, and waits for goals. Null: none.
  std::unique_ptr<LessonRun> lesson;
  // Likewise: whatever somebody does is a move, and time stands still between two. Null: none.
  std::unique_ptr<PuzzleRun> puzzle;

 private:
  bool hides(std::uint64_t event) const override;
  session::Session& session_;
  mutable explain::Forecasts forecasts_;
  // The moment as it is seen with something covered, and what that was.
  struct Covered {
    lesson::Covers covers;
    sim::Cluster::Moment at;
    sim::ClusterView view;
  };
  Covered covered_;
  mutable std::vector<session::Milestone> milestones_;  // without those that are covered
  mutable lesson::Covers told_;
  mutable std::uint64_t telling_ = 0;
};

// Somebody else's, of which there is a trace: nobody can act on it.
class TracedRun final : public Run {
 public:
  explicit TracedRun(explain::TraceRun trace);
  ~TracedRun() override;
  explain::TraceRun& trace() { return *trace_; }

  const std::deque<sim::Fact>& facts() const override;
  const std::vector<session::Milestone>& milestones() const override;
  words::Narration words(const sim::Fact& fact) const override;
  const explain::Forecast& forecast(const sim::MessageView& message) const override;
  const RunWords& speech() const override;
  std::string why_not(Needs needs) const override;
  std::string why_untold(Part part) const override;
  std::string file() const override;
  std::optional<Lines> lines() const override;
  std::optional<std::uint64_t> line_of(const check::Violation& violation) const override;
  const sim::ClusterView& view() override;
  explain::ChecksView checks(const std::optional<explain::HistoryCheck>& asked) const override;
  Futures futures() override;
  Status act(const sim::Command& command) override;
  Status execute(const scenario::Statement& statement) override;
  Status step() override;
  void tick() override;
  Passed pass(std::uint64_t millis) override;
  Status go_to(const session::Target& target) override;
  std::optional<session::Target> landmark(session::Landmark kind, bool ahead) override;

 private:
  std::unique_ptr<explain::TraceRun> trace_;
};

}  // namespace ui
