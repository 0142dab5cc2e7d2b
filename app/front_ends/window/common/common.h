// What every feature works with: the run, the shared state, the files, and the actions of all
// features. App derives from it, and adds the frame.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/front_ends/window/common/choosing.h"
#include "app/front_ends/window/common/commands.h"
#include "app/front_ends/window/common/feature.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/look.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/waiting.h"
#include "app/front_ends/window/widgets/gui.h"
#include "raft/assert.h"

namespace ui {

class Common {
 public:
  // `session` must outlive this object; opening a file replaces its value.
  explicit Common(session::Session& session);
  virtual ~Common();
  Common(const Common&) = delete;
  Common& operator=(const Common&) = delete;

  session::Session& session() { return session_; }
  // Returns the view of the shown run, which is either the session's run or a trace.
  const sim::ClusterView& view() { return playback_.run().view(); }
  UiState& state() { return state_; }
  const Gui& gui() const { return gui_; }
  Gui& gui() { return gui_; }
  void clear_focus() { gui_.focus.clear(); }
  Look& look() { return look_; }
  Playback& playback() { return playback_; }
  Commands& commands() { return commands_; }
  Choosing& choosing() { return choosing_; }
  Leaving& leaving() { return leaving_; }
  Files& files() { return files_; }

  // A feature offers the objects that its own panels and actions need, such as Storytelling. They
  // must live as long as the feature.
  template <class... Parts>
  void offer(Parts&... parts) {
    (parts_.add(std::shared_ptr<Parts>(std::shared_ptr<void>(), &parts)), ...);
  }
  // REQUIRES: a feature has offered it.
  template <class Part>
  Part& part() const {
    Part* const found = parts_.find<Part>();
    RAFT_ASSERT(found != nullptr);
    return *found;
  }
  // Returns the callback through which work that blocks the window shows the waiting screen.
  Wait waiter() {
    return [this](const Waiting& waiting) { return wait(waiting); };
  }

  // --- Actions (common_actions.cc)
  // Performs an action. If the action is disabled, shows the reason below the stage.
  void perform(Action action);
  // Returns why the action is disabled, or an empty string if it is enabled.
  std::string why_off(Action action);
  // Returns the scenario line for the action, or an empty string if the action is not a command.
  std::string line_of(Action action);
  // Closes the innermost thing that is open.
  void escape();

  // --- Files (common_files.cc)
  // Opens a recording, scenario, trace, lesson or drawing, by the file's extension. `core` is the
  // command line of a program that the user allows the nodes to run. A recording uses that program
  // to continue past its end. On an error nothing changes.
  Status open_file(const std::string& path, const session::Target& at = session::AtEnd{},
                   const std::string& core = {});
  // Like open_file(), but first asks the user whether to save the work that the file replaces.
  void open_by_hand(const std::string& path);
  // Writes what the Save dialog was opened for.
  void write(Writing what, const std::string& path);
  // The run, its scenario, the story, the drawing or the lecture: the one that Ctrl+S saves.
  Work& shown_work();

 protected:
  virtual bool wait(const Waiting& waiting) = 0;
  // From Watch upwards. App fills it, and empties it before the shared parts end.
  std::vector<std::unique_ptr<Feature>>& features() { return features_; }

 private:
  std::optional<OnWindow> effect_on_window(Action action);
  std::optional<sim::Command> command_of(Action action);
  std::string why_not_while_shown(const std::optional<OnWindow>& effect) const;
  std::string why_no_move(Action action);
  std::optional<Status> open_with_feature(const Opening& opening);
  Status open_by_name(const Opening& opening);

  session::Session& session_;
  UiState state_;
  Gui gui_;
  Look look_{state_, gui_};
  Playback playback_{session_, state_};
  Commands commands_{state_, playback_};
  Leaving leaving_{state_};
  Files files_{session_, state_, playback_, leaving_};
  Choosing choosing_{state_};
  TypeMap parts_;
  std::vector<std::unique_ptr<Feature>> features_;
};

// Opens the file once the user has saved or discarded the work that it replaces.
void open_instead_of(Common& app, Work& replaced, const std::string& path);
// Adds to an error of opening what kind of file the user has really given, if that is the cause.
Status naming_wrong_kind(const std::string& path, Status opened);
// Opens a dialog, and gives up the question about unsaved work if one is open.
void open_dialog(Common& app, Dialog dialog);
void open_dialog(Common& app, Dialog dialog, std::string path);
// Shows the error, if there is one, in the dialog. The dialog stays open.
void report_in_dialog(Common& app, const Status& done);
// Closes the Save dialog and names the file in a notice, or else shows the error in that dialog.
void finish_saving(Common& app, const std::string& path, const Status& saved);
// The `why_off` of an action that only the desktop program has.
std::string why_not_in_browser(Common& app);

}  // namespace ui
