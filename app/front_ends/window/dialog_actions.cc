#include "app/front_ends/window/dialog_actions.h"

#include <memory>
#include <random>
#include <utility>

#include "app/front_ends/window/app.h"
#include "app/front_ends/window/features/own_core/core_loop.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/state/file_dialog.h"
#include "app/front_ends/window/state/keeping.h"
#include "app/front_ends/window/state/outside.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/own_program.h"

namespace ui {

void open_dialog(App& app, Dialog dialog) {
  app.leaving().stay();
  show_dialog(app.state(), dialog);
}

void open_dialog(App& app, Dialog dialog, std::string path) {
  app.state().dialog.path = std::move(path);
  open_dialog(app, dialog);
}

void ask_for_run(App& app) {
  DialogState& dialog = app.state().dialog;
  // The user did not choose the cluster of a lesson or a puzzle, so do not offer it again.
  const bool given = app.guide().lesson() != nullptr || app.puzzling().puzzle() != nullptr;
  const sim::ClusterView& view = app.session().view();
  dialog.seed = given ? DialogState{}.seed : std::to_string(view.config.seed);
  dialog.nodes = given ? DialogState{}.nodes : std::to_string(view.nodes.size());
  app.state().core.go_on = app.cores().runs();
  open_dialog(app, Dialog::kNew);
}

void ask_for_file(App& app) {
  if (pick_file()) return;
  app.leaving().stay();
  ask_which_file(app.state(), "");
}

std::string why_nothing_recent(App& app) {
  if (kInBrowser) return why_not_here();
  return app.state().recent.empty() ? tr("You have not opened or saved a run yet") : "";
}

void ask_where_to_keep(App& app) {
  app.leaving().stay();
  app.files().keeping().ask();
}

std::string why_no_keeping(App& app) {
  if (app.state().in_browser) return tr("A browser cannot keep a folder");
  return app.files().set_aside() != nullptr ? tr("Go back to your own run first") : "";
}

void ask_what_to_export(App& app) {
  // An author who tries a story wants to share that, and not a new draft of the trial's run.
  if (app.state().shown.has(Show::kTrial)) app.story().enter();
  auto proof = app.state().shown.has(Show::kProof) ? app.setting_up().draft_of_proof()
                                                   : std::unique_ptr<story::Document>();
  std::string course;
  if (const lesson::Playlist* lecture = app.lecture().playlist()) {
    course = lecture->file;
  } else if (const LessonRun* lesson = app.playback().own_run().lesson.get()) {
    course = lesson->path();
  }
  app.exporting().open_dialog(proof ? *std::move(proof) : nullptr, course);
  open_dialog(app, Dialog::kExport);
}

// The export dialog shows the progress, and the file afterwards.
void make_short_film(App& app) {
  open_dialog(app, Dialog::kExport);
  if (const Status begun = app.exporting().begin_short_film(); !begun)
    app.state().dialog.error = begun.error().message;
}

void ask_for_exercises(App& app) {
  constexpr std::uint64_t kSeeds = 1'000'000;
  app.state().dialog.seed = std::to_string(std::random_device()() % kSeeds);
  app.setting_up().exercising().begin(std::nullopt);
  open_dialog(app, Dialog::kExercises);
}

void ask_for_own_sheet(App& app) {
  ask_for_exercises(app);
  app.setting_up().exercising().begin(app.setting_up().draft().drawing());
}

void open_story(App& app) {
  if (app.state().shown.has(Show::kCheck)) app.files().come_back();
  if (!app.state().shown.has(Show::kProof)) return app.story().enter();
  auto proof = app.setting_up().draft_of_proof();
  if (proof) return app.story().enter_with(*std::move(proof));
  app.state().notice = proof.error().message;
}

void ask_what_to_search(App& app) {
  app.state().search.told.clear();
  open_dialog(app, Dialog::kSearch);
}

void ask_for_core(App& app) {
  CoreState& core = app.state().core;
  const auto& program = session::program_of(app.session());
  if (program != nullptr) core.command = program->command();
  if (core.command.empty()) core.command = core.started;
  core.go_on = app.cores().there() || app.scenario_file().is_open();
  app.core_loop().fill_dialog();
  open_dialog(app, Dialog::kOwnCore);
}

void ask_what_to_hand_in(App& app) {
  app.state().dialog.overwrite.clear();
  open_dialog(app, Dialog::kHandIn, in_last_folder(app.state(), "answers.json"));
}

}  // namespace ui
