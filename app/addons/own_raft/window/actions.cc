#include "app/addons/own_raft/window/actions.h"

#include <array>

#include "app/addons/own_raft/explaining/lab_way.h"
#include "app/addons/own_raft/window/core_checking.h"
#include "app/addons/own_raft/window/core_loop.h"
#include "app/addons/own_raft/window/debugging.h"
#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/step/stepping.h"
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

const explain::TraceRun* shown_trace_run(Common& app) {
  return static_cast<const explain::TraceRun*>(app.playback().run().trace());
}

void debug_shown_event(Common& app) {
  if (const explain::TraceRun* trace = shown_trace_run(app))
    return debug_event(*trace, app.state());
  show_error(app.state(),
             debug_event(app.session(), app.part<Stepping>().shown_part()->node, app.state()));
}

std::string why_nothing_to_debug(Common& app) {
  if (const explain::TraceRun* trace = shown_trace_run(app)) {
    if (!step::names_its_seed(*trace))
      return tr("Only a trace from raftarium lab test names a seed that a debugger can play");
    return step::way_to_lab_debugger(*trace) ? "" : tr("Your code does not run in this event.");
  }
  if (app.playback().run().session() == nullptr || session::program_of(app.session()) == nullptr)
    return tr("Only a run of your own core has calls that a debugger can play");
  return app.part<Stepping>().shown_part() == nullptr ? tr("No node takes part in this event.")
                                                      : "";
}

// Each row has two lines: first the key and the texts, then the effect and `why_off`.
// clang-format off
constexpr auto kOwnCoreActions = std::to_array<ActionInfo>({
    {action::kDebugEvent, Menu::kNone, 260, tr_later("Debug this event…"), "", 0, false, tr_later("In Step: take this event of your own core or lab to a debugger"), tr_later("Gives you the command, and starts nothing. For your own core, it writes the node's calls into a file."),
     OnWindow{.act = debug_shown_event, .why_off = why_nothing_to_debug, .use = Use::kRun, .within = Show::kStep}},
    {action::kOwnCore, Menu::kSession, 470, tr_later("Own core…"), "", 0, false, tr_later("Let the nodes run your own program as their Raft"), tr_later("It starts only when you say so."),
     OnWindow{.act = ask_for_core, .why_off = why_no_own_core, .use = Use::kOtherRun}},
    {action::kBuildAgain, Menu::kNone, 480, tr_later("Run your core again"), "", 0, false, tr_later("Replay this run with the current version of your program"), tr_later("The whole scenario runs, and your position stays."),
     OnWindow{.act = build_again, .why_off = why_not_again, .use = Use::kRun}},
    {action::kCheckCore, Menu::kNone, 490, tr_later("Check your core"), "", 0, false, tr_later("Try the behaviours and the small cases with your program"), "",
     OnWindow{.act = check_core, .why_off = why_not_again, .needs = Needs::kActing, .use = Use::kRun, .opens = Show::kStep}},
    {action::kStopChecks, Menu::kNone, 500, tr_later("Stop checking your core"), "", 0, false, tr_later("Stop, and keep the verdicts so far"), "",
     OnWindow{.act = [](Common& app) { app.part<CoreChecking>().stop(); }, .why_off = why_no_checks_run}},
    {action::kEditCheck, Menu::kNone, 510, tr_later("Edit a copy"), "", 0, false, tr_later("Make this check your own scenario"), "",
     OnWindow{.act = [](Common& app) { app.part<CoreChecking>().edit_copy(); }, .within = Show::kCheck}},
    {action::kLeaveCheck, Menu::kNone, 520, tr_later("Back to my run"), "", 0, false, tr_later("Close this check, and return to your own run and text"), "",
     OnWindow{.act = [](Common& app) { app.part<CoreChecking>().close(); }, .within = Show::kCheck}},
});
// clang-format on

}  // namespace

std::span<const ActionInfo> own_core_actions() { return kOwnCoreActions; }

}  // namespace ui
