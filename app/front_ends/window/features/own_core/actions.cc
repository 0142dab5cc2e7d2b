#include "app/front_ends/window/features/own_core/actions.h"

#include <array>

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/own_core/core_checking.h"
#include "app/front_ends/window/features/own_core/core_loop.h"
#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/state/outside.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/own_program.h"

namespace ui {

namespace {

void ask_for_core(Common& app) {
  CoreState& core = app.state().own<CoreState>();
  const auto& program = session::program_of(app.session());
  if (program != nullptr) core.command = program->command();
  if (core.command.empty()) core.command = app.state().last_core;
  core.go_on = app.part<OwnCores>().there() || app.part<ScenarioFile>().is_open();
  app.part<CoreLoop>().fill_dialog();
  open_dialog(app, Dialog::kOwnCore);
}

// A recording may name any program, so the user must confirm it in the dialog before it starts.
void build_again(Common& app) {
  if (!app.part<CoreLoop>().may_run()) return ask_for_core(app);
  app.part<CoreLoop>().again();
}

void check_core(Common& app) {
  if (!app.part<OwnCores>().runs()) return ask_for_core(app);
  begin_stepping(app);
  app.part<CoreChecking>().list_open = true;
  app.state().own<StepState>().stops_open = false;
  if (app.state().tabbed) app.state().own<StepState>().tab = StepTab::kChecks;
  app.part<CoreChecking>().start();
}

std::string why_no_checks_run(Common& app) {
  return app.part<CoreChecking>().stage() == CoreChecking::Stage::kRuns ? ""
                                                                        : tr("No check is running");
}

std::string why_no_own_core(Common& /*app*/) {
  return own::starts_programs() ? "" : why_not_here();
}

std::string why_not_again(Common& app) {
  if (!own::starts_programs()) return why_not_here();
  return app.part<OwnCores>().there() ? "" : tr("The nodes run the built-in core");
}

// Each row has two lines: first the key and the texts, then the effect and `why_off`.
// clang-format off
constexpr auto kOwnCoreActions = std::to_array<ActionInfo>({
    {action::kOwnCore, Menu::kSession, 470, "Own core…", "", 0, false, "Let the nodes run your own program as their Raft", "It starts only when you say so.",
     OnWindow{.act = ask_for_core, .why_off = why_no_own_core, .use = Use::kOtherRun}},
    {action::kBuildAgain, Menu::kNone, 480, "Run your core again", "", 0, false, "Replay this run with the current version of your program", "The whole scenario runs, and your position stays.",
     OnWindow{.act = build_again, .why_off = why_not_again, .use = Use::kRun}},
    {action::kCheckCore, Menu::kNone, 490, "Check your core", "", 0, false, "Try the behaviours and the small cases with your program", "",
     OnWindow{.act = check_core, .why_off = why_not_again, .needs = Needs::kActing, .use = Use::kRun, .opens = Show::kStep}},
    {action::kStopChecks, Menu::kNone, 500, "Stop checking your core", "", 0, false, "Stop, and keep the verdicts so far", "",
     OnWindow{.act = [](Common& app) { app.part<CoreChecking>().stop(); }, .why_off = why_no_checks_run}},
    {action::kEditCheck, Menu::kNone, 510, "Edit a copy", "", 0, false, "Make this check your own scenario", "",
     OnWindow{.act = [](Common& app) { app.part<CoreChecking>().edit_copy(); }, .within = Show::kCheck}},
    {action::kLeaveCheck, Menu::kNone, 520, "Back to my run", "", 0, false, "Close this check, and return to your own run and text", "",
     OnWindow{.act = [](Common& app) { app.part<CoreChecking>().close(); }, .within = Show::kCheck}},
});
// clang-format on

}  // namespace

std::span<const ActionInfo> own_core_actions() { return kOwnCoreActions; }

}  // namespace ui
