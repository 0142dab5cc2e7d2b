#include "app/front_ends/window/features/step/actions.h"

#include <array>

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/step/editor/script_pane.h"
#include "app/front_ends/window/features/step/requests.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/step/stepping.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/simulation/session/own_program.h"

namespace ui {

namespace {

// Step has the list of stops. In Step itself, and where Step is not allowed, a dialog opens.
void ask_when_to_stop(Common& app) {
  const bool traced = app.playback().run().session() == nullptr;
  if (!traced &&
      (app.state().shown.has(Show::kStep) || !app.state().shown.why_not(Show::kStep).empty()))
    return open_dialog(app, Dialog::kStops, "");
  if (!may_show(app.state(), Show::kStep)) return;
  begin_stepping(app);
  app.state().own<StepState>().stops_open = true;
  if (app.state().tabbed) app.state().own<StepState>().show(StepTab::kStops);
}

// The editor shows its caret only while it has the keyboard. Otherwise the triangle marks the line.
void toggle_stop(Common& app) {
  Scripting& scripting = app.part<Scripting>();
  const ScriptPane& pane = app.state().own<ScriptPane>();
  const std::size_t line = editor_has_keys(app.gui()) || pane.find.has_keys()
                               ? pane.text.caret().paragraph + 1
                               : scripting.current_line();
  if (line == 0 || line > scripting.line_count()) {
    app.state().notice = tr("Click a line of the scenario first");
    return;
  }
  scripting.carry_out({InScript::What::kToggleStop, line});
}

template <bool to_replace>
void open_find_bar(Common& app) {
  ScriptPane& pane = app.state().own<ScriptPane>();
  pane.find.open(pane.text, to_replace);
}

void begin_new_scenario(Common& app) {
  app.files().leave([&app] { return app.part<ScenarioFile>().begin_empty(); });
}

// A lesson or a comparison ends with its run, so only a class keeps Step from opening.
std::string why_no_new_scenario(Common& app) {
  return has_audience(app.state()) ? app.state().shown.why_not(Show::kStep) : "";
}

void save_as_scenario(Common& app) {
  app.part<ScenarioFile>().save_under_another_name();
  app.part<ScenarioFile>().choose_shown_branch();
}

std::string why_no_node_to_follow(Common& app) {
  return app.part<Stepping>().node() == raft::kNoNode
             ? tr("Choose a node first: click it, or press 1 to 9")
             : "";
}

template <bool ahead>
void step_by_key(Common& app) {
  Stepping& stepping = app.part<Stepping>();
  ImGui::GetIO().KeyShift ? stepping.go_by_event(ahead) : stepping.go_by_decision(ahead);
}

void follow_or_stop(Common& app) {
  Following& following = app.part<Following>();
  if (following.stop()) return;
  if (const auto thread = following.offer())
    return show_error(app.state(), following.begin(*thread));
  app.state().notice = tr("This event is about nothing to follow. Right-click an entry instead");
}

// Each row has two lines: first the key and the texts, then the effect and `why_off`.
// clang-format off
constexpr auto kStepActions = std::to_array<ActionInfo>({
    {action::kNewScenario, Menu::kFile, 20, tr_later("New scenario"), "", 0, false, tr_later("Type a scenario, and see the result of each line"), "",
     OnWindow{.act = begin_new_scenario, .why_off = why_no_new_scenario}},
    {action::kSaveScenario, Menu::kNone, 90, tr_later("Save as scenario…"), "", 0, false, tr_later("Save this branch as a text that you can edit"), "",
     OnWindow{.act = save_as_scenario, .needs = Needs::kSaving, .use = Use::kRun}},
    {action::kFind, Menu::kNone, 92, tr_later("Find text…"), "Ctrl+F", 'F', true, tr_later("In Step: find words in the scenario"), "",
     OnWindow{.act = open_find_bar<false>, .within = Show::kStep}, false, KeyScope::kStepping},
    {action::kReplace, Menu::kNone, 94, tr_later("Replace text…"), "Ctrl+H", 'H', true, tr_later("In Step: replace words in the scenario"), "",
     OnWindow{.act = open_find_bar<true>, .why_off = [](Common& app) { return app.part<Scripting>().why_read_only(); }, .within = Show::kStep}, false, KeyScope::kStepping},
    {action::kStops, Menu::kSession, 200, tr_later("Stop when…"), "U", 'U', false, tr_later("Choose the events at which stepping and playing stop"), tr_later("From a list, or as predicates of the scenario language."),
     OnWindow{.act = ask_when_to_stop, .use = Use::kRun}},
    {action::kStepAhead, Menu::kNone, 202, tr_later("Step forward"), "Right", key::kRight, false, tr_later("In Step: to the next decision, or the next step of what you follow"), tr_later("With Shift, it moves by one event."),
     OnWindow{.act = step_by_key<true>, .use = Use::kRun, .within = Show::kStep, .needs_run = true}, false, KeyScope::kStepping},
    {action::kStepBack, Menu::kNone, 204, tr_later("Step back"), "Left", key::kLeft, false, tr_later("In Step: to the previous decision, or the previous step of what you follow"), tr_later("With Shift, it moves by one event."),
     OnWindow{.act = step_by_key<false>, .use = Use::kRun, .within = Show::kStep}, false, KeyScope::kStepping},
    {action::kFollow, Menu::kNone, 206, tr_later("Follow, or stop following"), "", 0, false, tr_later("In Step: follow the entry, request, election or snapshot of this event"), "",
     OnWindow{.act = follow_or_stop, .use = Use::kRun, .within = Show::kStep}},
    {action::kNextStop, Menu::kNone, 210, tr_later("Next stop"), "F5", key::kF5, false, tr_later("In Step: run to the next stop, or to the line that fails"), tr_later("With the built-in core, it looks up to 500 ticks past the end."),
     OnWindow{.act = [](Common& app) { app.part<Stepping>().go_to_stop(!ImGui::GetIO().KeyShift); }, .use = Use::kRun, .within = Show::kStep, .needs_run = true}, false, KeyScope::kStepping},
    {action::kPreviousStop, Menu::kNone, 220, tr_later("Previous stop"), "", 0, false, tr_later("In Step: go to the last event that a stop has hit"), "",
     OnWindow{.act = [](Common& app) { app.part<Stepping>().go_to_stop(false); }, .use = Use::kRun, .within = Show::kStep}},
    {action::kToggleStop, Menu::kNone, 225, tr_later("Set or remove a stop"), "F9", key::kF9, false, tr_later("In Step: stop before the line with the caret"), "",
     OnWindow{.act = toggle_stop, .use = Use::kRun, .within = Show::kStep}, false, KeyScope::kStepping},
    {action::kNextLine, Menu::kNone, 230, tr_later("Next line"), "F10", key::kF10, false, tr_later("In Step: run one line of the scenario"), tr_later("With Shift, it goes back by one line."),
     OnWindow{.act = [](Common& app) { app.part<Stepping>().go_by_line(!ImGui::GetIO().KeyShift); }, .use = Use::kRun, .within = Show::kStep, .needs_run = true}, false, KeyScope::kStepping},
    {action::kPreviousLine, Menu::kNone, 240, tr_later("Previous line"), "", 0, false, tr_later("In Step: go back by one line of the scenario"), "",
     OnWindow{.act = [](Common& app) { app.part<Stepping>().go_by_line(false); }, .use = Use::kRun, .within = Show::kStep}},
    {action::kNextAtNode, Menu::kNone, 250, tr_later("Next decision at this node"), "", 0, false, tr_later("In Step: go to the next decision at the chosen node"), tr_later("If none is chosen, it is the node of this step."),
     OnWindow{.act = [](Common& app) { app.part<Stepping>().go_to_next_event_at_node(); }, .why_off = why_no_node_to_follow, .use = Use::kRun, .within = Show::kStep, .needs_run = true}},
    {action::kRunScenario, Menu::kNone, 410, tr_later("Run the scenario"), "Ctrl+Enter", key::kEnter, true, tr_later("Run the edited text now"), tr_later("After a run of more than two seconds, edits wait for this."),
     OnWindow{.act = [](Common& app) { app.part<Scripting>().carry_out({InScript::What::kRun}); }, .needs = Needs::kActing, .use = Use::kRun, .within = Show::kStep}},
    {action::kStepMode, Menu::kMode, 890, tr_later("Step"), "Ctrl+2", key::k1 + 1, true, tr_later("See how a node handles each event"), "",
     OnWindow{.act = begin_stepping, .on = [](const UiState& state) { return state.shown.has(Show::kStep); }, .opens = Show::kStep}},
});
// clang-format on

}  // namespace

std::span<const ActionInfo> step_actions() { return kStepActions; }

void begin_stepping(Common& app) {
  UiState& state = app.state();
  state.shown.open(Show::kStep);
  state.own<StepState>().pane_open = true;
  state.playing = state.welcome_open = false;
  app.part<Asking>().close();
}

}  // namespace ui
