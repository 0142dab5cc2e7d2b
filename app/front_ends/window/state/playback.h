// Time in the window: the run that is shown, how time passes in it, going to other moments, and the
// comparison of two branches.
#pragma once

#include <array>
#include <memory>
#include <string>

#include "app/front_ends/window/state/changes.h"
#include "app/front_ends/window/state/drift.h"
#include "app/front_ends/window/state/run.h"
#include "app/pictures/explain/compare.h"
#include "app/pictures/explain/event_log.h"
#include "app/pictures/explain/gone_entries.h"
#include "app/pictures/explain/pace.h"
#include "app/pictures/explain/printed_log.h"
#include "app/pictures/explain/run_figures.h"
#include "app/pictures/explain/run_words.h"
#include "app/pictures/scene/sequence_model.h"

namespace ui {

struct UiState;

// What panels have read off the run so far; it goes on from frame to frame.
struct Readings {
  explain::EventLog events;
  explain::TapeBuilder tape;
  scene::SequenceModel sequence;
  explain::RunFigures figures;
  Changes changes;
  explain::GoneEntries gone;
  explain::PrintedLog printed;
  std::array<Drift, 2> drift;  // in this window, and in that for the class
};

class Playback {
 public:
  // Both must outlive it.
  Playback(session::Session& session, UiState& state);

  Run& run();
  // The one of the session, which is kept beside a trace that is shown.
  SessionRun& own_run() { return own_run_; }
  Readings& readings() { return readings_; }
  // Another run is there: that of the session, or a trace.
  void begin();
  void begin(explain::TraceRun trace);

  // --- Each frame
  void pass(double seconds);
  // Goes on with what takes several frames: seeks, and the comparison.
  void follow();
  bool busy() const;
  void lay_tape();
  // Title and caption of a demonstration.
  void tell_demo();

  // --- Steps. What cannot be is told in the console's line.
  void one_event();
  void one_tick();
  void event_back();
  void tick_back();
  void go_to(const session::Target& target);
  // `none`: what to say if there is none; for tr().
  void go_to_next(session::Landmark kind, const char* none);
  // The same, but the last ticks before it are played, so that one sees what leads there.
  void walk_to_next(session::Landmark kind, const char* none);
  void go_to_previous(session::Landmark kind, const char* none);
  bool has_next(session::Landmark kind) { return run().landmark(kind, true).has_value(); }
  // Lets the run of the session go on to where the pace ends, so that one can follow. Space stops
  // it and lets it go on; a step or a jump by hand ends it where it is.
  // `rest`: nobody has asked for it, and it begins so many seconds later, or with Space.
  void move(explain::Pace pace, double rest = 0);
  bool moves() const { return pace_.has_value(); }
  // At once to where it ends.
  void finish_moving();
  // Whoever acts meanwhile does so where what he sees ends: not before commands that are recorded.
  void make_way();
  // Nothing is under way any more: time stands where it is.
  void stand();
  bool cancel_seek();
  // Time stands somewhere else: nothing that was remembered of the frames before holds.
  void arrive();
  void bookmark();
  // Lets time run until the predicate comes true.
  Status stop_when(const std::string& predicate);

  // --- Branches
  void undo();
  void redo();
  void open_branch(std::size_t number);
  void open_next_branch();
  explain::Comparison* comparison() { return compare_.get(); }
  void compare_with(std::size_t number);
  // The next one, and behind the last it ends.
  void compare_with_next();
  void end_comparison() { compare_.reset(); }
  void go_to_first_difference();

 private:
  void tell_end();
  void go_on_seeking();
  void walk(double seconds);
  void move_on(double seconds);
  void move_to(const sim::Position& to);
  void go_on_comparing();

  session::Session& session_;
  UiState& state_;
  SessionRun own_run_;
  std::unique_ptr<TracedRun> trace_;
  Readings readings_;
  struct Walk {
    sim::Position to;
    double speed = 0;  // thousandths of a tick in a second
  };
  std::optional<Walk> walk_;
  std::optional<explain::Pace> pace_;  // of the session's run, which goes on by it
  double moved_ = 0;                   // seconds of it that have passed; below 0: it has not begun
  bool by_itself_ = false;
  double owed_ = 0;  // simulated thousandths of a tick still to pass
  std::unique_ptr<explain::Comparison> compare_;
  bool compare_there_ = false;  // it has nothing more to do
};

}  // namespace ui
