#include "app/front_ends/window/actions/window_actions.h"

#include <algorithm>

#include "app/front_ends/window/actions/message_actions.h"
#include "app/front_ends/window/app.h"
#include "app/front_ends/window/platform/outside.h"
#include "app/pictures/explain/causes.h"
#include "app/pictures/scene/fact_sign.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/link.h"
#include "app/simulation/session/own_program.h"
#include "app/support/files/text_file.h"

namespace ui {
namespace {

void open_dialog(App& app, Dialog dialog) {
  app.files().stay();
  DialogState& shown = app.state().dialog;
  shown.open = dialog;
  shown.fresh = true;
  shown.error.clear();
}

void open_dialog(App& app, Dialog dialog, std::string path) {
  app.state().dialog.path = std::move(path);
  open_dialog(app, dialog);
}

}  // namespace

void ask_for_run(App& app) {
  DialogState& dialog = app.state().dialog;
  dialog.seed = std::to_string(app.session().view().config.seed);
  dialog.nodes = std::to_string(app.session().view().nodes.size());
  app.state().core.go_on = app.cores().runs();
  open_dialog(app, Dialog::kNew);
}

void ask_for_file(App& app) {
  if (pick_file()) return;
  app.files().stay();
  const std::string& left = app.files().offered();
  ask_which_file(app.state(), left);
  // The user would not find the journal folder, so show the recovered session in our own dialog.
  if (!left.empty()) app.state().dialog.on_desktop = false;
}

void ask_where_to_save(App& app) {
  const std::string& file = app.state().file;
  app.files().stay();
  const bool recording = files::ending_of(file) == ".raftrec";
  ask_where_to_write(app.state(), Writing::kRun, recording ? absolute_path(file) : "run.raftrec");
}

void ask_what_to_export(App& app) {
  app.exporting().open_dialog();
  open_dialog(app, Dialog::kExport);
}

void copy_link(App& app) {
  if (const Status may = session::check_for_link(app.session().recording()); !may) {
    app.state().notice = may.error().message;
    return ask_where_to_save(app);
  }
  const std::string page = page_address(app.look().settings().page);
  const std::string link =
      session::link_to(page, app.session().recording(), app.session().position());
  if (link.size() > session::kLongestLink) {
    app.state().notice =
        tr("This run is too long for a link ({1} characters): save it as a file", link.size());
    return ask_where_to_save(app);
  }
  ImGui::SetClipboardText(link.c_str());
  app.state().notice = page.empty() ? tr("Copied. Append it to the address of a Raftarium page, or "
                                         "name that page in the settings file")
                                    : tr("The link to this moment is copied");
}

void copy_moves(App& app) {
  const std::string moves = app.puzzling().puzzle()->game().solution();
  ImGui::SetClipboardText(moves.c_str());
  app.state().notice = tr("Copied. Paste the moves into the console to repeat them");
}

void ask_for_lesson_file(App& app) {
  app.files().stay();
  ask_where_to_write(app.state(), Writing::kRun, "lesson.md");
}

void ask_when_to_stop(App& app) { open_dialog(app, Dialog::kStops, ""); }

void ask_what_to_search(App& app) {
  app.state().search.told.clear();
  open_dialog(app, Dialog::kSearch);
}

void ask_for_core(App& app) {
  CoreState& core = app.state().core;
  const auto& program = session::program_of(app.session());
  if (program != nullptr) core.command = program->command();
  if (core.command.empty()) core.command = core.started;
  core.go_on = app.cores().there() && !app.cores().runs();
  open_dialog(app, Dialog::kOwnCore);
}

// Never start a command from a recording unseen. Show it to the user in the dialog first.
void build_again(App& app) {
  if (!app.cores().runs()) return ask_for_core(app);
  app.cores().build_again();
}

void ask_for_branch(App& app) { open_dialog(app, Dialog::kBranches); }

void quit(App& app) {
  app.files().leave([&app]() -> Status {
    app.files().forgive();  // the user has saved or discarded the run
    app.state().quit = true;
    return ok();
  });
}

namespace {

// Returns the landmarks that Page Up and Page Down visit. In demo mode these are the bookmarks, if
// there are any.
session::Landmark walked(App& app) {
  const auto& milestones = app.playback().run().milestones();
  const bool own = std::any_of(milestones.begin(), milestones.end(), [](const auto& milestone) {
    return milestone.kind == session::MilestoneKind::kBookmark;
  });
  return app.state().demo.on && own ? session::Landmark::kBookmark : session::Landmark::kMoment;
}

}  // namespace

namespace {

// Returns true if Page Down should open the next scene, because this one has no file or is at its
// end.
bool scene_is_over(App& app) {
  const Lecture& lecture = app.lecture();
  if (lecture.at_last_scene()) return false;
  if (lecture.playlist()->scenes[lecture.scene()].file.empty()) return true;
  if (const LessonRun* lesson = app.guide().lesson()) return lesson->walk().finished();
  return !app.playback().has_next(walked(app));
}

void go_to_scene(App& app, std::size_t scene) {
  if (const Status shown = app.lecture().go_to(scene); !shown)
    app.state().notice = shown.error().message;
}

}  // namespace

// A puzzle move consists of several commands, so a puzzle has its own undo.
void undo(App& app) {
  if (app.puzzling().puzzle() != nullptr) return app.puzzling().step_back();
  app.playback().undo();
}

void previous_bookmark(App& app) {
  if (app.puzzling().puzzle() != nullptr) return app.puzzling().step_back();
  const LessonRun* lesson = app.guide().lesson();
  const bool first = lesson == nullptr || lesson->walk().step() == 0;
  if (app.lecture().playlist() != nullptr && app.lecture().scene() > 0 && first)
    return go_to_scene(app, app.lecture().scene() - 1);
  if (app.guide().lesson() != nullptr) return app.guide().back();
  app.playback().go_to_previous(walked(app), tr_later("No earlier moment"));
}

void next_bookmark(App& app) {
  if (app.puzzling().puzzle() != nullptr) return app.puzzling().next();
  if (scene_is_over(app)) return go_to_scene(app, app.lecture().scene() + 1);
  if (app.guide().lesson() != nullptr) return app.guide().next();
  // A presentation clicker has only two keys, so after the last moment its forward key plays and
  // pauses.
  if (app.state().demo.on && !app.playback().has_next(walked(app))) {
    app.state().playing = !app.state().playing;
    return;
  }
  app.playback().walk_to_next(walked(app), tr_later("Nothing later yet. Press Space to run"));
}

void write_a_key(App& app) {
  UiState& state = app.state();
  state.console.text.clear();
  state.console.focus = true;
  state.welcome_open = false;
}

void toggle_inbox(App& app) {
  UiState& state = app.state();
  state.inbox = !state.inbox;
  if (!state.inbox) return;
  state.playing = false;
  if (state.stage_view == StageView::kSequence) state.stage_view = StageView::kRing;
  if (chosen_message(state.selected, app.view()) == nullptr) next_message(app);
}

void next_message(App& app) {
  app.state().selected = message_after(app.view(), app.state().selected, 1);
}

void previous_message(App& app) {
  app.state().selected = message_after(app.view(), app.state().selected, -1);
}

void choose_cause(App& app) {
  const auto& facts = app.playback().run().facts();
  const sim::Fact* fact = scene::find_fact(facts, app.state().selected.fact);
  const sim::Fact* cause = fact == nullptr ? nullptr : scene::find_fact(facts, fact->cause);
  if (cause == nullptr) {
    app.state().notice = tr("none of the kept facts caused it");
    return;
  }
  app.state().selected = explain::target_of(*cause);
}

void go_on_with_lesson(App& app) {
  app.files().leave([&app] { return app.learning().go_on(); });
}

void ask_again(App& app) {
  app.files().leave([&app] { return app.learning().ask_again(); });
}

void ask_what_to_hand_in(App& app) {
  app.state().dialog.overwrite.clear();
  open_dialog(app, Dialog::kHandIn, in_last_folder(app.state(), "answers.json"));
}

void toggle_demo(App& app) {
  UiState& state = app.state();
  state.demo.on = !state.demo.on;
  state.welcome_open = false;
  app.playback().end_comparison();
  if (state.demo.on && state.stage_view == StageView::kBoth) state.stage_view = StageView::kRing;
}

void toggle_notes(App& app) {
  UiState& state = app.state();
  state.presenter.notes = !state.presenter.notes;
  state.demo.on = false;
  state.welcome_open = false;
  if (state.presenter.notes) state.pane_open = true;
}

void toggle_second_window(App& app) {
  UiState& state = app.state();
  state.presenter.wall = !state.presenter.wall;
  state.presenter.frozen = state.presenter.black = false;
  if (!state.presenter.wall) return;
  state.presenter.notes = true;
  state.demo.on = false;
  state.welcome_open = false;
}

void toggle_faults(App& app) {
  UiState& state = app.state();
  state.page = state.faults_open ? Page::kInspector : Page::kFaults;
  state.faults_open = !state.faults_open;
  if (state.tabbed && state.faults_open) state.pane_open = true;
}

void toggle_welcome(App& app) {
  app.state().welcome_open = !app.state().welcome_open;
  if (app.state().welcome_open) app.guide().find_lessons();
}

void open_palette(App& app) {
  app.guide().find_lessons();
  app.state().dialog.chosen = 0;
  open_dialog(app, Dialog::kPalette, "");
}

void open_settings(App& app) {
  app.state().dialog.sure = false;
  open_dialog(app, Dialog::kSettings);
}

void open_keys(App& app) { open_dialog(app, Dialog::kKeys); }

void begin_tour(App& app) {
  UiState& state = app.state();
  state.tour = 0;
  state.welcome_open = false;
  state.pane_open = true;
  state.inspector_folded = false;
}

void escape(App& app) {
  UiState& state = app.state();
  if (state.tour) {
    state.tour.reset();
  } else if (state.cut_from) {
    state.cut_from.reset();
  } else if (state.dialog.open == Dialog::kOverwrite) {
    state.dialog.open = Dialog::kSave;
  } else if (state.dialog.open != Dialog::kNone) {
    give_up_choosing(state);
    app.files().stay();
  } else if (app.playback().cancel_seek()) {
    return;
  } else if (state.console.active) {
    state.console.text.clear();
    state.console.error.clear();
  } else if (state.welcome_open) {
    state.welcome_open = false;
  } else if (state.core.asked) {
    state.core.asked = false;
  } else if (app.leave_focus()) {
    return;
  } else if (app.playback().comparison() != nullptr) {
    app.playback().end_comparison();
  } else if (state.demo.on && state.selected.kind == scene::Target::Kind::kNone) {
    state.demo.on = false;
  } else {
    state.selected = {};
    state.console.error.clear();
    state.notice.clear();
  }
}

std::string why_no_search(App& app) {
  if (std::string why = why_not_here(); !why.empty()) return why;
  return app.cores().there() ? tr("The search only works with the built-in core") : "";
}

std::string why_no_own_core(App& /*app*/) { return why_not_here(); }

std::string why_not_again(App& app) {
  if (std::string why = why_not_here(); !why.empty()) return why;
  return app.cores().there() ? "" : tr("The nodes run the built-in core");
}

std::string why_no_second_window(App& /*app*/) { return why_not_here(); }

std::string why_no_quit(App& /*app*/) {
  return kInBrowser ? tr("Close the tab to quit. Reloading it restores the run") : "";
}

std::string why_no_undo(App& app) { return app.session().can_undo() ? "" : tr("Nothing to undo"); }

std::string why_no_redo(App& app) { return app.session().can_redo() ? "" : tr("Nothing to redo"); }

std::string why_one_branch(App& app) {
  return app.session().branches() > 1
             ? ""
             : tr("There is only one branch. Go back in time and act to make another");
}

std::string why_not_compared(App& app) {
  return app.playback().comparison() != nullptr ? "" : tr("No two branches are compared");
}

std::string why_not_slower(App& app) {
  return app.state().speed == 0 ? tr("This is the slowest") : "";
}

std::string why_not_faster(App& app) {
  return app.state().speed + 1 == static_cast<int>(kSpeeds.size()) ? tr("This is the fastest") : "";
}

std::string why_no_cause(App& app) {
  return app.state().selected.kind == scene::Target::Kind::kFact
             ? ""
             : tr("Choose a fact first: in the sequence, the events or the checks");
}

std::string why_nothing_begun(App& app) {
  return app.learning().begun() ? "" : tr("There is no unfinished lesson");
}

std::string why_nothing_to_ask(App& app) {
  // The action also ends a round, so it stays enabled at the last question.
  const bool some = app.learning().round() != nullptr || !app.learning().to_ask_again().empty();
  return some ? "" : tr("No questions are due today");
}

std::string why_nothing_learnt(App& app) {
  return app.learning().memory().learnt().lessons.empty() ? tr("You have not started a lesson yet")
                                                          : "";
}

std::string why_no_lesson(App& app) {
  return app.guide().lesson() != nullptr ? "" : tr("No lesson is open");
}

std::string why_no_puzzle(App& app) {
  return app.puzzling().puzzle() != nullptr ? "" : tr("No puzzle is open");
}

}  // namespace ui
