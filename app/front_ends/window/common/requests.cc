#include "app/front_ends/window/common/requests.h"

#include <filesystem>
#include <utility>

#include "app/checking/file_kinds/output_guard.h"
#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/state/file_dialog.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/run_text.h"
#include "app/support/files/text_file.h"

namespace ui {

namespace {

bool name_fits(Writing what, const std::string& path) {
  if (what == Writing::kScenario) return files::ending_of(path) == ".scenario";
  if (what == Writing::kLecture) return files::ending_of(path) == ".playlist";
  // A drawing is also saved in the language of scenarios.
  return what == Writing::kDrawing || files::ending_of(path) != ".scenario";
}

// Returns "" if the file may be written. An export and a hand-in ask the guard by themselves.
std::string why_not_written(const UiState& state, const std::string& path) {
  const DialogState& dialog = state.dialog;
  if (!name_fits(dialog.writing, path))
    return tr("A {1} file cannot hold this. Choose a name that ends in {2}.",
              files::ending_of(path), dialog.ending);
  if (state.in_browser || dialog.writing == Writing::kExport || dialog.writing == Writing::kAnswers)
    return "";
  const std::string endings = dialog.writing == Writing::kRun        ? ".raftrec|.md"
                              : dialog.writing == Writing::kScenario ? ".scenario"
                              : dialog.writing == Writing::kDrawing  ? ".raftlogs|.scenario"
                                                                     : dialog.ending;
  const Status guarded = file_kinds::guard_output({path, endings});
  return guarded ? "" : guarded.error().message;
}

std::string objection_to(Common& app, const std::string& path) {
  const UiState& state = app.state();
  const bool shares_story = state.dialog.writing == Writing::kExport &&
                            state.dialog.ending == ".md" && state.shown.has(Show::kStory);
  Work* work = app.leaving().work_of(shares_story ? Writing::kStory : state.dialog.writing);
  return work == nullptr ? "" : work->objection_to(path);
}

}  // namespace

void carry_out(Action action, Common& app) { app.perform(action); }
void carry_out(const sim::Command& command, Common& app) { app.commands().act(command); }
void carry_out(const Unfinished& /*ask*/, Common& /*app*/) {}

void carry_out(const RunLines& ask, Common& app) { app.commands().run(ask.lines); }

void carry_out(const GoToInstant& ask, Common& app) {
  app.playback().go_to(session::AtTick{ask.at});
}

void carry_out(const GoToPosition& ask, Common& app) {
  app.playback().go_to(session::AtPosition{ask.at});
}

void carry_out(const GoToEvent& ask, Common& app) {
  // A message may arrive after the end of the run.
  const session::Session* const shown = app.playback().run().session();
  if (shown != nullptr && ask.event > shown->tip().events)
    return app.playback().run_to_event(ask.event);
  app.playback().go_to(session::AtEvent{ask.event});
}

void carry_out(const OpenFile& ask, Common& app) {
  std::error_code ignored;
  // Lesson lists send OpenFile too, but only the Open dialog sets the last used folder.
  if (app.state().dialog.open == Dialog::kOpen && std::filesystem::exists(ask.path, ignored))
    remember_folder_of(app.state(), ask.path);
  app.open_by_hand(ask.path);
}

void carry_out(const SaveFile& ask, Common& app) {
  DialogState& dialog = app.state().dialog;
  dialog.path = ask.path;
  if (dialog.writing == Writing::kFolder) {
    app.state().kept.typed = ask.path;
    return show_dialog(app.state(), Dialog::kKeepFolder);
  }
  // The name's ending decides between a run's two forms.
  const std::string ending = files::ending_of(ask.path);
  if (dialog.writing == Writing::kRun && ending == ".scenario") {
    dialog.writing = Writing::kScenario;
    app.files().text().choose_shown_branch();
  } else if (dialog.writing == Writing::kScenario &&
             (ending == ".raftrec" || files::names_lesson(ask.path))) {
    dialog.writing = Writing::kRun;
  }
  if (std::string why = why_not_written(app.state(), ask.path); !why.empty()) {
    dialog.open = Dialog::kSave;
    dialog.fresh = true;  // the field takes the keyboard again
    dialog.error = std::move(why);
    return;
  }
  std::error_code ignored;
  const bool exists = std::filesystem::exists(ask.path, ignored);
  // The desktop's dialog has only asked because the file exists.
  const std::string objection =
      exists && dialog.open != Dialog::kOverwrite ? objection_to(app, ask.path) : "";
  if (exists && (!ask.may_overwrite || !objection.empty())) {
    dialog.open = Dialog::kOverwrite;
    dialog.error = objection;
    return;
  }
  app.write(dialog.writing, ask.path);
}

void carry_out(const BrowseFor& ask, Common& app) {
  if (ask.what == Writing::kFolder) return ask_which_folder(app.state(), ask.typed);
  const bool named = !split_path(ask.typed).rest.empty();
  ask_where_to_write(app.state(), ask.what,
                     with_ending(named ? ask.typed : ask.typed + "run", ask.ending));
}

void carry_out(const StopKeeping& /*ask*/, Common& app) { app.files().stop_keeping(); }

void carry_out(const OpenDownloads& /*ask*/, Common& app) {
  report_in_dialog(app, open_link(app.state().downloads));
}

}  // namespace ui
