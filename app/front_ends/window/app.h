// The window without a window system: a session, what the person has chosen, and one frame after
// the other. Whoever owns a display (or a test) feeds ImGui's input and draws what frame() leaves
// behind. Each part of it has a file of its own; App holds them together.
#pragma once

#include <functional>
#include <string>

#include "app/front_ends/window/actions/actions.h"
#include "app/front_ends/window/actions/choosing.h"
#include "app/front_ends/window/actions/commands.h"
#include "app/front_ends/window/actions/exporting.h"
#include "app/front_ends/window/actions/own_cores.h"
#include "app/front_ends/window/actions/requests.h"
#include "app/front_ends/window/actions/searching.h"
#include "app/front_ends/window/learning/guide.h"
#include "app/front_ends/window/learning/learning.h"
#include "app/front_ends/window/learning/lecture.h"
#include "app/front_ends/window/learning/puzzling.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/look.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/front_ends/window/widgets/gui.h"
#include "app/simulation/session/session.h"

namespace ui {

struct Layout;
struct LayoutWishes;
struct PanelContext;

class App {
 public:
  // `session` must outlive the app; opening a file replaces its value. An ImGui context must be
  // current.
  explicit App(session::Session& session);

  // Loads fonts and style for a window of so many pixels. Errors: fonts missing.
  Status prepare(float width, float height);
  // Lets time pass and draws one frame into ImGui. `seconds`: since the last frame. REQUIRES:
  // prepare().
  void frame(double seconds);
  // Whoever owns the display shows what draw_waiting() draws, and says whether to wait any longer.
  // Without one nobody can give up.
  void set_display(Wait shows) { shows_ = std::move(shows); }
  // Instead of a frame, while a program is waited for.
  void draw_waiting(const Waiting& waiting);
  // Whether the picture would change without input: time passes, or something was asked for.
  bool moving() const;

  // A row of the table of actions. What cannot be done says why below the stage.
  void perform(Action action);
  // Why an action cannot be done now; empty: it can.
  std::string why_off(Action action);
  // The scenario line of an action on the chosen node; empty: it is no command.
  std::string line_of(Action action);

  // Lets time run until shortly before the first election, which the first start shows slowly.
  void begin_first_start();
  // A recording, a scenario, a trace or a lesson, by its ending. Errors: why not; then nothing has
  // changed.
  // `core`: the program that a person lets its nodes run; a recording of one goes on with it.
  Status open_file(const std::string& path, const session::Target& at = session::AtEnd{},
                   const std::string& core = {});
  // The same for a person, who is asked first what becomes of the run that is there.
  void open_by_hand(const std::string& path);

  session::Session& session() { return session_; }
  // Of the run that is shown: the session's, or a trace.
  const sim::ClusterView& view() { return playback_.run().view(); }
  UiState& state() { return state_; }
  const Gui& gui() const { return gui_; }
  // Takes the keyboard from the button that has it. False: none had.
  bool leave_focus();

  Look& look() { return look_; }
  Playback& playback() { return playback_; }
  Commands& commands() { return commands_; }
  Choosing& choosing() { return choosing_; }
  Files& files() { return files_; }
  Guide& guide() { return guide_; }
  Puzzling& puzzling() { return puzzling_; }
  Lecture& lecture() { return lecture_; }
  Learning& learning() { return learning_; }
  Exporting& exporting() { return exporting_; }
  Searching& searching() { return searching_; }
  OwnCores& cores() { return cores_; }

 private:
  std::optional<sim::Command> command_of(Action action);
  std::string why_no_move(Action action);
  bool wait(const Waiting& waiting);
  void show_console(double seconds);
  void draw_panels();
  // The second window, which shows what a demonstration does.
  void draw_wall(const std::function<PanelContext(const Layout&)>& context, LayoutWishes wishes);
  void carry_out();

  session::Session& session_;
  UiState state_;
  Gui gui_;
  Look look_;
  Playback playback_;
  Commands commands_;
  Files files_;
  Choosing choosing_{state_};
  Guide guide_;
  Puzzling puzzling_;
  Lecture lecture_;
  Learning learning_;
  Exporting exporting_;
  Searching searching_;
  OwnCores cores_;
  Wait shows_;
  bool drawing_ = false;  // a frame is open
  Outbox out_;
};

}  // namespace ui
