// App is the part of the window that needs no window system. It holds the session, the user's
// choices and the panels, and builds one frame at a time. The platform code (or a test) feeds input
// to ImGui and renders the draw data that frame() produces.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "app/front_ends/window/common/actions.h"
#include "app/front_ends/window/common/choosing.h"
#include "app/front_ends/window/common/commands.h"
#include "app/front_ends/window/common/requests.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lectures/audience.h"
#include "app/front_ends/window/features/lectures/classroom.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/lessons/puzzling.h"
#include "app/front_ends/window/features/own_core/own_cores.h"
#include "app/front_ends/window/features/sharing/exporting.h"
#include "app/front_ends/window/features/step/stepping.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/features/watch/searching.h"
#include "app/front_ends/window/features/welcome/welcome.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/look.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/front_ends/window/widgets/gui.h"
#include "app/simulation/session/session.h"

namespace ui {

class CoreChecking;
class CoreLoop;
class LectureEditor;
class ScenarioFile;
class Scripting;
class Diagnosing;
struct Layout;
struct LayoutWishes;
struct PanelContext;

class App {
 public:
  // `session` must outlive the app; opening a file replaces its value. An ImGui context must be
  // current.
  explicit App(session::Session& session);
  ~App();

  // Loads fonts and style for a window of this size in pixels. Errors: fonts are missing.
  Status prepare(float width, float height);
  // Advances time and draws one frame into ImGui. `seconds` is the time since the last frame.
  // REQUIRES: prepare().
  void frame(double seconds);
  // Call after frame(). If the frame used characters that are not loaded yet, such as pasted
  // Chinese text, loads them and redraws the frame. Calls `loaded` after each rebuild of the font
  // atlas.
  Status complete_frame(float width, float height, const std::function<void()>& loaded);
  // Sets the callback that displays the waiting screen and returns whether to keep waiting. Without
  // this callback the user cannot cancel a wait.
  void set_display(Wait shows) { shows_ = std::move(shows); }
  // Draws the screen that replaces normal frames while the window waits for the user's program.
  void draw_waiting(const Waiting& waiting);
  // Returns true if the window has work for the next frame, as when time is running. An animation
  // need not report here: platform/settling.h asks for frames until the picture stays the same.
  bool moving() const;
  // True if an idle window must call look_at_files() a few times a second.
  bool watches_files();
  // Returns true if another program has changed a file, or a check has news, so that a frame is
  // due.
  bool look_at_files();

  // Performs an action. If the action is disabled, shows the reason below the stage.
  void perform(Action action);
  // Returns why the action is disabled, or an empty string if it is enabled.
  std::string why_off(Action action);
  // Returns the scenario line for the action, or an empty string if the action is not a command.
  std::string line_of(Action action);

  // Skips to just before the first election, and starts playing so that the user can watch it.
  // `bare` means that the user has asked for nothing. Then it offers the work that was not saved.
  // If there is none, the welcome screen opens, until the user has once chosen Play.
  void begin_first_start(bool bare = true);
  // Opens a recording, scenario, trace, lesson or drawing, by the file's extension. `core` is the
  // command line of a program that the user allows the nodes to run. A recording uses that program
  // to continue past its end. On an error nothing changes.
  Status open_file(const std::string& path, const session::Target& at = session::AtEnd{},
                   const std::string& core = {});
  // Like open_file(), but first asks the user whether to save the work that the file replaces.
  void open_by_hand(const std::string& path);

  // Opens Practice, with other problems each time.
  void practise(std::uint64_t level);

  // Returns the text for the title bar: the file, the seed and the program's name.
  std::string title();

  session::Session& session() { return session_; }
  // Returns the view of the shown run, which is either the session's run or a trace.
  const sim::ClusterView& view() { return playback_.run().view(); }
  UiState& state() { return state_; }
  const Gui& gui() const { return gui_; }
  void clear_focus() { gui_.focus.clear(); }

  Look& look() { return look_; }
  Playback& playback() { return playback_; }
  Asking& asking() { return asking_; }
  Stepping& stepping() { return stepping_; }
  Scripting& scripting() { return *scripting_; }
  SettingUp& setting_up() { return setting_up_; }
  Storytelling& story() { return story_; }
  DrawingFile& drawing() { return setting_up_.file(); }
  // The run, its scenario, the story, the drawing or the lecture: the one that Ctrl+S saves.
  Work& shown_work();
  Commands& commands() { return commands_; }
  Choosing& choosing() { return choosing_; }
  Leaving& leaving() { return leaving_; }
  Files& files() { return files_; }
  Guide& guide() { return guide_; }
  Puzzling& puzzling() { return puzzling_; }
  Lecture& lecture() { return lecture_; }
  Classroom& classroom() { return classroom_; }
  const Audience& audience() const { return audience_; }
  Learning& learning() { return learning_; }
  Welcome& welcome() { return welcome_; }
  LectureEditor& lecture_editor() { return *lecture_editor_; }
  Exporting& exporting() { return exporting_; }
  Diagnosing& diagnosing() { return *diagnosing_; }
  Searching& searching() { return searching_; }
  OwnCores& cores() { return cores_; }
  CoreLoop& core_loop() { return *core_loop_; }
  CoreChecking& core_checking() { return *core_checking_; }
  ScenarioFile& scenario_file() { return *scenario_file_; }

 private:
  Status open_by_name(const std::string& path, const session::Target& at, const std::string& core);
  std::optional<sim::Command> command_of(Action action);
  std::string why_no_move(Action action);
  std::string why_not_while_shown(Action action) const;
  bool wait(const Waiting& waiting);
  void show_console(double seconds);
  void handle_focus();
  void handle_keys();
  void show_to_class(double seconds);
  bool shows_demo_parts() const;
  void draw_panels();
  // Draws the second window, which uses the layout of demo mode.
  void draw_wall(const std::function<PanelContext(const Layout&)>& context, LayoutWishes wishes);
  void carry_out();

  session::Session& session_;
  UiState state_;
  Gui gui_;
  Look look_;
  Playback playback_;
  Asking asking_;
  Stepping stepping_;
  Commands commands_;
  Leaving leaving_{state_};
  Files files_;
  std::unique_ptr<Scripting> scripting_;
  Choosing choosing_{state_};
  Guide guide_;
  Puzzling puzzling_;
  Lecture lecture_;
  Classroom classroom_;
  Audience audience_;
  Learning learning_;
  SettingUp setting_up_;
  Storytelling story_;
  Exporting exporting_;
  Searching searching_;
  OwnCores cores_;
  std::unique_ptr<CoreLoop> core_loop_;
  std::unique_ptr<CoreChecking> core_checking_;
  std::unique_ptr<ScenarioFile> scenario_file_;
  Welcome welcome_{*this};
  std::unique_ptr<Diagnosing> diagnosing_;
  std::shared_ptr<LectureEditor> lecture_editor_;
  Wait shows_;
  bool drawing_ = false;  // true between ImGui::NewFrame() and ImGui::Render()
  // The last frame has carried out requests after drawing, or has left the checks unfinished.
  bool unshown_ = false;
  Outbox out_;
};

}  // namespace ui
