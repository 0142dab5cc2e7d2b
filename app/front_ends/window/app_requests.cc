// Passes each request from a panel to the part of the window that handles it.
#include <filesystem>

#include "app/front_ends/window/app.h"
#include "app/front_ends/window/features/lectures/acting.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/own_core/core_checking.h"
#include "app/front_ends/window/features/own_core/core_loop.h"
#include "app/front_ends/window/features/step/debugging.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/watch/violations.h"
#include "app/front_ends/window/shell/recovering.h"
#include "app/front_ends/window/state/keeping.h"
#include "app/front_ends/window/state/outside.h"
#include "app/simulation/session/link.h"
#include "app/simulation/session/recording_name.h"
#include "app/support/files/text_file.h"

namespace ui {
namespace {

struct Handler {
  App& app;
  std::error_code ignored{};

  void operator()(Action action) { app.perform(action); }
  void operator()(const sim::Command& command) { app.commands().act(command); }
  void operator()(const RunLines& ask) { app.commands().run(ask.lines); }

  void operator()(const GoToPosition& ask) { app.playback().go_to(session::AtPosition{ask.at}); }
  void operator()(const GoToInstant& ask) { app.playback().go_to(session::AtTick{ask.at}); }
  void operator()(const GoToEvent& ask) {
    // A message may arrive after the end of the run.
    const session::Session* const shown = app.playback().run().session();
    if (shown != nullptr && ask.event > shown->tip().events)
      return app.playback().run_to_event(ask.event);
    app.playback().go_to(session::AtEvent{ask.event});
  }
  void operator()(const OpenBranch& ask) {
    app.playback().end_comparison();
    app.playback().open_branch(ask.number);
  }
  void operator()(const NameBranch& ask) {
    report(app.session().rename_branch(ask.number, ask.name));
  }
  void operator()(const DeleteBranch& ask) {
    app.playback().end_comparison();  // deleting renumbers the branches
    report(app.session().delete_branch(ask.number));
  }
  void operator()(const CompareWith& ask) { app.playback().compare_with(ask.number); }
  void operator()(const EndComparison&) { app.playback().end_comparison(); }
  void operator()(const StopWhen& ask) {
    close_dialog_if(app.state(), app.playback().stop_when(ask.predicate));
  }
  void operator()(const ForgetStop& ask) {
    auto& stops = app.session().breakpoints();
    stops.erase(stops.begin() + static_cast<std::ptrdiff_t>(ask.place));
  }
  void operator()(const ChangeMark& ask) {
    if (app.scripting().trial())
      return close_dialog_if(app.state(),
                             Error{Code::kUnavailable, app.why_off(Action::kBookmark)});
    close_dialog_if(app.state(), app.playback().change_mark(ask.mark, ask.text, ask.to));
  }
  void operator()(const InScript& ask) { app.scripting().carry_out(ask); }
  void operator()(const InStory& ask) { carry_out(ask, app.story()); }
  void operator()(const Unfinished&) const {}
  void operator()(const ChooseSource& ask) {
    close_dialog_if(app.state(), choose_source(ask.folder, app.state()));
  }
  void operator()(const CheckHistory&) { check_history(app.session(), app.state()); }

  void operator()(const why::Question& question) {
    show_error(app.state(), app.asking().ask(question));
  }
  void operator()(const CloseQuestion&) { app.asking().close(); }
  void operator()(const ShowWayOn&) { app.asking().show_way_on(); }
  void operator()(const FindNeeds& ask) {
    if (ask.cancel) return app.asking().experiments().cancel();
    app.asking().find_needs();
  }

  void operator()(const StartRun& ask) {
    app.files().leave([this_app = &app, ask] {
      OwnCores& cores = this_app->cores();
      // The new run may use the same program as the current run.
      std::string core;
      if (cores.runs() && this_app->state().core.go_on)
        core = session::program_of(this_app->session())->command();
      const Status started = core.empty() ? this_app->files().start(ask.seed, ask.nodes)
                                          : cores.start(core, ask.seed, ask.nodes);
      this_app->state().playing = started.has_value();
      return started;
    });
  }
  void operator()(const OpenFile& ask) {
    // Lesson lists send OpenFile too, but only the Open dialog sets the last used folder.
    if (app.state().dialog.open == Dialog::kOpen && std::filesystem::exists(ask.path, ignored))
      remember_folder_of(app.state(), ask.path);
    app.open_by_hand(ask.path);
  }
  void operator()(const OpenExample& ask) {
    app.files().leave([this_app = &app, ask] { return this_app->files().open_example(ask.name); });
  }
  void operator()(const SaveFile& ask) {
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
      app.scenario_file().choose_shown_branch();
    } else if (dialog.writing == Writing::kScenario &&
               (ending == ".raftrec" || files::names_lesson(ask.path))) {
      dialog.writing = Writing::kRun;
    }
    if (!name_fits(dialog.writing, ask.path)) {
      dialog.open = Dialog::kSave;
      dialog.fresh = true;  // the field takes the keyboard again
      dialog.error =
          tr("A {1} file cannot hold this. Choose a name that ends in {2}.", ending, dialog.ending);
      return;
    }
    const bool exists = std::filesystem::exists(ask.path, ignored);
    // The desktop's dialog has only asked because the file exists.
    const std::string objection =
        exists && dialog.open != Dialog::kOverwrite ? objection_to(ask.path) : "";
    if (exists && (!ask.may_overwrite || !objection.empty())) {
      dialog.open = Dialog::kOverwrite;
      dialog.error = objection;
      return;
    }
    switch (dialog.writing) {
      case Writing::kRun:
      case Writing::kDrawing:
      case Writing::kScenario:
      case Writing::kStory:
      case Writing::kLecture:
        return app.leaving().work_of(dialog.writing)->save_from_dialog(ask.path);
      case Writing::kExport:
        dialog.open = Dialog::kExport;
        app.state().exporting.path = ask.path;
        app.state().exporting.overwrite = exists ? ask.path : "";
        return (*this)(StartExport{});
      case Writing::kAnswers:
        dialog.open = Dialog::kHandIn;
        dialog.overwrite = exists ? ask.path : "";
        return (*this)(HandIn{ask.path, dialog.name});
      case Writing::kTallies:
        return finish_saving(ask.path, app.classroom().save_tallies(ask.path));
      case Writing::kExercises:
        return save_exercises(ask.path);
      case Writing::kKey:
        return finish_saving(ask.path, app.setting_up().exercising().write_key(ask.path));
      case Writing::kFolder:
        return;
      case Writing::kDatabase:
        dialog.open = Dialog::kSave;
        return close_dialog_if(app.state(), app.files().save_database(dialog.database, ask.path));
    }
  }
  void operator()(const KeepFolder& ask) { app.files().keeping().keep(ask.path, ask.replace); }
  void operator()(const StopKeeping&) { app.files().stop_keeping(); }
  void operator()(const AnswerAboutFolder& ask) { app.files().answer_about_folder(ask.answer); }
  void operator()(const BrowseFor& ask) {
    UiState& state = app.state();
    if (ask.what == Writing::kFolder) return ask_which_folder(state, state.kept.typed);
    const bool exports = ask.what == Writing::kExport;
    const std::string ending = exports ? state.exporting.ending() : ".json";
    const std::string& typed = exports ? state.exporting.path : state.dialog.path;
    const bool named = !split_path(typed).rest.empty();
    ask_where_to_write(state, ask.what, with_ending(named ? typed : typed + "run", ending));
  }
  void operator()(const FromWelcome& ask) { app.welcome().choose(ask.what); }
  void operator()(const SlidesOfLecture& ask) { app.exporting().ask_for_slides_of(ask.playlist); }
  void operator()(const EditLecture& ask) { app.lecture_editor().carry_out(ask); }
  void operator()(const CopyLink& ask) {
    DialogState& dialog = app.state().dialog;
    if (const Status fits = session::check_sentence(ask.sentence); !fits) {
      dialog.error = fits.error().message;
      return;
    }
    dialog.open = Dialog::kNone;
    copy_link_with(app, ask.sentence);
  }
  void operator()(const LeaveWork& ask) { app.leaving().answer(ask.save); }
  void operator()(const AnswerChangedFile& ask) { app.scenario_file().answer(ask.load); }
  void operator()(const RecoverSpare& ask) { recover_spare(ask.spare, app.leaving(), app.state()); }
  void operator()(const DeleteSpare& ask) { delete_spare(ask.spare, app.leaving(), app.state()); }
  void operator()(const StartExport&) { report(app.exporting().begin()); }
  void operator()(const PlayPreview&) { app.exporting().play_or_stop(); }
  void operator()(const CopyPicture&) { report(app.exporting().begin_copy()); }
  void operator()(const SetMenuEntry& entry) {
    const Status done = set_menu_entry(entry.wanted);
    close_dialog_if(app.state(), done);
    if (done)
      app.state().notice = entry.wanted ? tr("Raftarium is in your menu")
                                        : tr("Raftarium is no longer in your menu");
  }
  void operator()(const OpenExported&) { report(open_outside(app.state().exporting.written)); }
  void operator()(const OpenDownloads&) { report(open_link(app.state().downloads)); }
  void operator()(const StartSearch&) { report(app.searching().begin()); }
  void operator()(const StartCore& ask) {
    if (const Status begun = app.core_loop().allow(ask); !begun) report(begun);
    // If the dialog is still open, focus its field again so that the user can fix a typo.
    DialogState& dialog = app.state().dialog;
    dialog.fresh = dialog.fresh || dialog.open == Dialog::kOwnCore;
  }

  void operator()(const OpenCheck& ask) { app.core_checking().open(ask.name); }
  void operator()(const ChooseCourse& ask) {
    app.core_checking().choose(ask.lab ? core_check::Course::kMit : core_check::Course::kTinyKv);
  }

  void operator()(const Redraw& ask) {
    app.state().notice.clear();
    app.setting_up().draft().replace(ask.drawing);
  }
  void operator()(const StartFrom& ask) {
    app.state().dialog.open = Dialog::kNone;
    app.setting_up().start_from(ask.origin);
  }
  void operator()(const ReadLogs& ask) {
    close_dialog_if(app.state(), app.setting_up().read(ask.text));
  }
  void operator()(const SetStartOption& ask) {
    const Status set = app.setting_up().draft().set_option(ask.key, ask.value);
    app.state().console.error = set ? "" : set.error().message;
  }
  void operator()(const ShowProof& ask) { app.setting_up().show_proof(ask.title, ask.scenario); }
  void operator()(const Pose& ask) {
    app.setting_up().pose(ask.problem);
    app.classroom().turn_to_class();
  }
  void operator()(const Practise& ask) { app.practise(ask.level); }
  void operator()(const AnswerProblem& ask) { app.setting_up().answer(ask.option); }
  void operator()(const CloseProblem&) { app.setting_up().close(); }

  void operator()(const AnswerLesson& ask) { app.guide().answer(ask.choice); }
  void operator()(const GoToStep& ask) { app.guide().go_to_step(ask.step); }
  void operator()(const HandIn& ask) {
    DialogState& dialog = app.state().dialog;
    if (dialog.overwrite != ask.path && std::filesystem::exists(ask.path, ignored)) {
      dialog.overwrite = ask.path;
      dialog.error = tr("{1} already exists. Replace it?", ask.path);
      return;
    }
    const Status written = app.learning().hand_in(ask.path, ask.name);
    close_dialog_if(app.state(), written);
    if (!written) return;
    remember_folder_of(app.state(), ask.path);
    app.state().notice = tr("{1} is ready to hand in", ask.path);
  }
  void operator()(const ForgetLearnt&) {
    const Status forgotten = app.learning().memory().forget();
    app.state().notice =
        forgotten ? tr("What you have learnt is forgotten") : forgotten.error().message;
  }
  void operator()(const GoToScene& ask) {
    app.classroom().put_away();
    show_error(app.state(), app.lecture().go_to(ask.scene, ask.press));
  }
  void operator()(const OpenRoom& ask) {
    report(app.classroom().open(ask.where));
    DialogState& dialog = app.state().dialog;
    dialog.fresh = dialog.open == Dialog::kRoom;
  }
  void operator()(const GiveHome& ask) { app.classroom().give_home(ask.minutes); }

 private:
  static bool name_fits(Writing what, const std::string& path) {
    if (what == Writing::kRun)
      return files::names_lesson(path) || session::check_recording_name(path).has_value();
    if (what == Writing::kScenario) return files::ending_of(path) == ".scenario";
    if (what == Writing::kLecture) return files::ending_of(path) == ".playlist";
    // A drawing is also saved in the language of scenarios.
    return what == Writing::kDrawing || files::ending_of(path) != ".scenario";
  }
  std::string objection_to(const std::string& path) {
    const UiState& state = app.state();
    const bool shares_story = state.dialog.writing == Writing::kExport && state.exporting.lesson &&
                              state.shown.has(Show::kStory);
    Work* work = app.leaving().work_of(shares_story ? Writing::kStory : state.dialog.writing);
    return work == nullptr ? "" : work->objection_to(path);
  }
  void finish_saving(const std::string& path, const Status& saved) {
    app.state().dialog.open = Dialog::kSave;
    close_dialog_if(app.state(), saved);
    if (saved) app.state().notice = tr("saved {1}", path);
  }
  void save_exercises(const std::string& path) {
    Exercising& exercising = app.setting_up().exercising();
    const Status saved = exercising.write(path);
    finish_saving(path, saved);
    if (saved && exercising.writes_key_apart()) exercising.ask_where_for_key(path);
  }
  // Shows the error, if any, in the dialog. The dialog stays open.
  void report(const Status& done) { app.state().dialog.error = done ? "" : done.error().message; }
};

}  // namespace

void App::carry_out() {
  Outbox todo;
  std::swap(todo, out_);
  unshown_ = unshown_ || !todo.empty();
  for (const AnyRequest& request : todo) std::visit(Handler{*this}, request);
  const bool acted = audience_.acting().carry_out([this](const sim::Command& command) -> Status {
    if (std::string why = commands_.why_not(); !why.empty())
      return Error{Code::kUnavailable, std::move(why)};
    commands_.act(command);
    // An error in the console would open the console on the wall.
    std::string why = std::exchange(state_.console.error, "");
    return why.empty() ? ok() : Error{Code::kInvalidArgument, std::move(why)};
  });
  unshown_ = unshown_ || acted;
}

}  // namespace ui
