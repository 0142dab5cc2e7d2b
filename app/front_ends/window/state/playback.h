// Controls time in the window: playing and stepping the shown run, jumping to other moments, and
// comparing two branches.
#pragma once

#include <array>
#include <memory>
#include <string>

#include "app/explaining/explain/compare.h"
#include "app/explaining/explain/event_log.h"
#include "app/explaining/explain/printed_log.h"
#include "app/explaining/explain/run_figures.h"
#include "app/explaining/explain/run_words.h"
#include "app/front_ends/window/state/changes.h"
#include "app/front_ends/window/state/run.h"
#include "app/presenting/idle_skip.h"
#include "app/presenting/movement.h"
#include "app/presenting/pictures.h"
#include "app/presenting/play_pace.h"
#include "app/presenting/sequence_reading.h"
#include "app/presenting/stage.h"

namespace ui {

struct ScriptDocument;
struct UiState;

// Data that panels derive from the run. It is kept between frames and updated incrementally.
struct Readings {
  explain::EventLog events;
  explain::TapeBuilder tape;
  presenting::SequenceReading sequence;
  explain::RunFigures figures;
  Changes changes;
  presenting::Stage stage;
  presenting::IdleSkip skip;
  presenting::PlayPace pace;
  explain::PrintedLog printed;
  std::array<presenting::Motion, 2> motion;  // for the main window and the second window
};

// The scenario that belongs to a run.
struct RunScript {
  std::string text{}, file{};  // set these for a run that was made from a text without Scripting
  std::shared_ptr<ScriptDocument> document{};  // Scripting keeps its state here
};

// Returns a function that returns true until this frame's time budget is used up.
std::function<bool()> frame_share();

class Playback {
 public:
  // The arguments must outlive this object.
  Playback(session::Session& session, UiState& state);

  Run& run() { return trace_ ? *trace_ : own_run_; }
  // Returns the session's run, even while a trace is shown.
  SessionRun& own_run() { return own_run_; }
  // True while a lesson or a puzzle has not revealed its mistakes.
  bool hides_mistakes() const;
  Readings& readings() { return readings_; }
  RunScript& script() { return script_; }
  // The record of the shown run, and the run's position in it.
  decisions::Reader decisions();
  std::uint64_t event();
  // Starts showing a new run: the session's run, or a trace. A lesson or puzzle closes.
  void begin();
  void begin(std::unique_ptr<explain::Trace> trace);
  // What belongs to the shown run, apart from the session.
  struct Belongings {
    std::unique_ptr<Run> trace;
    RunScript script;
  };
  Belongings take_belongings() { return {std::move(trace_), std::move(script_)}; }
  // Shows a run again.
  void begin(Belongings belongings);
  // Shows another run of the same scenario. The selected node, the stops and the panes stay.
  void begin_rerun();
  // Both count the runs that were shown, but openings() leaves out the reruns.
  std::uint64_t openings() const { return openings_; }
  std::uint64_t runs() const { return runs_; }

  // Only these give the run a lesson or a puzzle, so that UiState::shown knows of it.
  void open_lesson(std::unique_ptr<LessonRun> lesson);
  void open_puzzle(std::unique_ptr<PuzzleRun> puzzle);
  // Returns the lesson that was open, or null.
  std::unique_ptr<LessonRun> close_lesson();
  void close_puzzle();

  // --- Each frame
  void pass(double seconds);
  // Continues work that takes several frames: seeking and comparing.
  void follow();
  bool busy() const;
  // Brings the stage to the current moment.
  const presenting::Stage& stage();
  void lay_tape();

  // --- Steps. Errors appear as a notice.
  void one_event();
  // Runs at least one event, and then more until `arrived`. Returns false if the run ends first.
  bool step_until(const std::function<bool()>& arrived);
  void one_tick();
  // Plays one tick slowly enough to follow. A tick that is still playing is finished first.
  void play_tick();
  void event_back();
  void tick_back();
  // Goes to the next or previous turning point, refusal or fault, and names it in the notice. At
  // the end of the branch, time runs on until one comes, for a limited number of ticks.
  void go_to_decision(bool ahead);
  void go_to(const session::Target& target);
  // Goes to the end of the branch, and runs on from there up to this event.
  void run_to_event(std::uint64_t event);
  // If there is no landmark of this kind, shows the translation of `none` as a notice.
  void go_to_next(session::Landmark kind, const char* none);
  // Like go_to_next(), but plays the last few ticks before the landmark instead of skipping them.
  void walk_to_next(session::Landmark kind, const char* none);
  void go_to_previous(session::Landmark kind, const char* none);
  bool has_next(session::Landmark kind) { return run().landmark(kind, true).has_value(); }
  // Starts a "movement", which plays the session's run to the end of `pace` slowly enough to
  // follow. Space pauses and resumes it, and a manual step or jump cancels it.
  void move(explain::Pace pace);
  bool moves() const { return movement_.has_value(); }
  // Jumps to the end of the movement.
  void finish_moving();
  // Ends the movement before the user acts. If recorded commands lie ahead, jumps to the end of the
  // movement so that the action comes after them.
  void make_way();
  // Cancels any movement, and stays at the current position.
  void stand();
  bool cancel_seek();
  // Drops the data cached from earlier frames. Call it after a jump in time.
  void arrive();
  void bookmark();
  // Gives the mark another text, and with `to` another moment. Without a text it deletes the mark.
  Status change_mark(const session::Mark& mark, const std::optional<std::string>& text,
                     std::optional<sim::Instant> to);
  // Adds the predicate as a breakpoint, and starts playing.
  Status stop_when(const std::string& predicate);

  // --- Branches
  void undo();
  void redo();
  void open_branch(std::size_t number);
  void open_next_branch();
  // Null unless two branches are compared.
  explain::Comparison* comparison();
  void compare_with(std::size_t number);
  // Shows the next branch in the comparison, or ends the comparison after the last branch.
  void compare_with_next();
  void end_comparison();
  void go_to_first_difference();

 private:
  // Stops time and clears the notice, before a step or a jump.
  void halt();
  // Drops what was derived from another past, if the session has moved back or to another branch.
  void notice_jump();
  void forget_past();
  void ask_for_program();
  void go_on_seeking();
  // A trace has no timers, and a lesson has its own pace.
  bool plays_freely() const;
  // Lets the run go on. Returns false if it has stopped, or cannot keep pace.
  bool advance(sim::Duration by);
  void walk(double seconds);
  void play_tick_on(double seconds);
  void move_on(double seconds);
  void move_by(double seconds);
  void go_on_comparing();

  session::Session& session_;
  UiState& state_;
  SessionRun own_run_;
  std::unique_ptr<Run> trace_;
  Readings readings_;
  RunScript script_;
  std::uint64_t runs_ = 0, openings_ = 0;
  // Where the session was in the last frame. A deleted branch's name may be used again.
  struct Drawn {
    std::string branch;
    sim::Position fork, at;
  };
  Drawn drawn_;
  // The stretch of time that walk_to_next() plays: the last ticks before a landmark.
  struct Walk {
    sim::Position to;
    double speed = 0;  // thousandths of a tick per second
  };
  std::optional<Walk> walk_;
  std::optional<sim::Instant> tick_end_;          // of the tick that play_tick() has begun
  std::optional<presenting::Movement> movement_;  // the movement in progress, if any
  std::unique_ptr<explain::Comparison> compare_;
  bool compare_there_ = false;  // the other branch has reached the shown time
};

}  // namespace ui
