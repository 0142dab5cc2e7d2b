// Decides what is shown of a run's current moment. The window, the pages, the wall, the phones and
// the exports all draw from a Stage, so they hide and mark the same things.
#pragma once

#include <deque>
#include <optional>
#include <span>
#include <vector>

#include "app/explaining/explain/gone_entries.h"
#include "app/pictures/desk_picture/tick_shares.h"
#include "app/presenting/marks.h"
#include "app/presenting/told_run.h"
#include "app/simulation/cluster/compiled_once.h"
#include "app/simulation/session/session.h"
#include "app/teaching/lesson/cover.h"

namespace presenting {

// `focus` may be null.
Pointed pointed_by(const lesson::Focus* focus);

// The current moment of a session or of a trace.
struct RunNow {
  const sim::ClusterView& view;  // without what the covers hide
  const std::deque<sim::Fact>& facts;
  const std::vector<session::Milestone>& milestones;
  std::span<const check::Violation> violations;
  std::uint64_t event;  // later violations are not shown
  const session::HistoryKnown* history = nullptr;
  const session::Session* session = nullptr;  // null: no skipped entries are marked
  bool has_logs = true;  // false: the stage lasts for one ring, and reads no facts for the logs
};

class Stage {
 public:
  RAFTARIUM_COMPILED_ONCE(Stage);

  // Call before each picture. The cost is proportional to the number of new facts.
  void show(const RunNow& run, const lesson::Covers& covers, Pointed pointed);
  void show(session::Session& session, const lesson::Covers& covers = {}, Pointed pointed = {});
  void show(const explain::Trace& trace);
  // Call after a jump in time.
  void arrive();
  // Draws the election timers as they were at their last tick, until the next one.
  void rest_timers() { ticks_.forget(); }

  // REQUIRES: the run has not moved since show().
  const sim::ClusterView& view() const { return covered_ ? *covered_ : *view_; }
  const std::deque<sim::Fact>& facts() const { return *facts_; }
  const std::vector<session::Milestone>& milestones() const { return *milestones_; }
  RecordOwner record() const { return record_; }
  const lesson::Covers& covers() const { return covers_; }
  const Marks& marks() const { return marks_; }
  // The first violation so far, expected or not, unless the covers hide the checks.
  const std::optional<check::Violation>& alarm() const { return alarm_; }

 private:
  void mark(const RunNow& run, const lesson::Covers& covers, Pointed pointed);

  // These four belong to the run.
  RecordOwner record_;
  const sim::ClusterView* view_ = nullptr;
  const std::deque<sim::Fact>* facts_ = nullptr;
  const std::vector<session::Milestone>* milestones_ = nullptr;
  lesson::Covers covers_;
  std::optional<sim::ClusterView> covered_;
  Marks marks_;
  std::optional<check::Violation> alarm_;
  scene::TickShares ticks_;
  explain::GoneEntries gone_;
  explain::RepeatedEntries repeats_;
};

// Checks what the clients have heard, for a limited number of steps. Call it before each picture,
// so that a stale read is among the violations.
void check_answers(session::Session& session);

}  // namespace presenting
