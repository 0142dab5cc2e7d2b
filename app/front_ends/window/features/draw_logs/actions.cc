#include "app/front_ends/window/features/draw_logs/actions.h"

#include <array>
#include <random>

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/state/program.h"

namespace ui {

namespace {

void copy_scenario(Common& app) {
  ImGui::SetClipboardText(app.part<SettingUp>().draft().scenario().c_str());
  app.state().notice = tr("Copied. Paste it into a scenario or a lesson");
}

void ask_for_exercises(Common& app) {
  constexpr std::uint64_t kSeeds = 1'000'000;
  app.state().dialog.seed = std::to_string(std::random_device()() % kSeeds);
  app.part<SettingUp>().exercising().begin(std::nullopt);
  open_dialog(app, Dialog::kExercises);
}

void ask_for_own_sheet(Common& app) {
  ask_for_exercises(app);
  app.part<SettingUp>().exercising().begin(app.part<SettingUp>().draft().drawing());
}

std::string why_no_problem(Common& app) {
  return app.part<SettingUp>().practice() != nullptr ? "" : tr("No problem is open");
}

// The new run uses the same program as the current one.
void play_from_here(Common& app) {
  app.part<SettingUp>().play_from_here(running_core(app.session()));
}

// Each row has two lines: first the key and the texts, then the effect and `why_off`.
// clang-format off
constexpr auto kDrawLogsActions = std::to_array<ActionInfo>({
    {action::kSetUpMode, Menu::kMode, 900, tr_later("Draw logs"), "Ctrl+3", key::k1 + 2, true, tr_later("Draw any logs, see what can become of them, and play from there"), "",
     OnWindow{.act = [](Common& app) { app.part<SettingUp>().enter(); }, .on = [](const UiState& state) { return state.shown.sets_up(); }, .opens = Show::kSetUp}},
    {action::kStartFrom, Menu::kNone, 920, tr_later("Start from…"), "", 0, false, tr_later("Figures, random logs, the number of nodes and Raft's options"), "",
     OnWindow{.act = [](Common& app) { open_dialog(app, Dialog::kStartFrom); }, .within = Show::kSetUp}},
    {action::kPasteLogs, Menu::kNone, 930, tr_later("Paste logs as text"), "", 0, false, tr_later("Read logs from a text or from a spreadsheet's cells"), "",
     OnWindow{.act = [](Common& app) { open_dialog(app, Dialog::kPasteLogs, ""); }, .within = Show::kSetUp}},
    {action::kCopyScenario, Menu::kNone, 940, tr_later("Copy as scenario"), "", 0, false, tr_later("Copy the lines that boot a cluster from these logs"), "",
     OnWindow{.act = copy_scenario, .within = Show::kSetUp}},
    {action::kExercises, Menu::kNone, 950, tr_later("Make exercises…"), "", 0, false, tr_later("Write problems about logs, with a key, for paper, Moodle or Canvas"), "",
     OnWindow{.act = ask_for_exercises, .keeps_welcome = true}},
    {action::kOwnSheet, Menu::kNone, 960, tr_later("Make exercises from these logs"), "", 0, false, tr_later("Write problems about the logs that you have drawn, with a key"), "",
     OnWindow{.act = ask_for_own_sheet, .within = Show::kSetUp}},
    {action::kPlayFromHere, Menu::kNone, 970, tr_later("Play from here"), "", 0, false, tr_later("Start a new run from these logs. All nodes are followers"), "",
     OnWindow{.act = play_from_here, .within = Show::kSetUp}},
    {action::kProofAgain, Menu::kNone, 980, tr_later("Play it again"), "", 0, false, tr_later("Play the run that proves the answer from its start"), "",
     OnWindow{.act = [](Common& app) { app.part<SettingUp>().replay_proof(); }, .within = Show::kProof}},
    {action::kKeepProof, Menu::kNone, 990, tr_later("Keep this run"), "", 0, false, tr_later("Go on with this run instead of your last one"), "",
     OnWindow{.act = [](Common& app) { app.part<SettingUp>().keep_proof(); }, .within = Show::kProof}},
    {action::kProofBack, Menu::kNone, 1000, tr_later("Back to Draw logs"), "", 0, false, tr_later("Leave this run, and return to the drawn logs"), "",
     OnWindow{.act = [](Common& app) { app.part<SettingUp>().enter(); }, .within = Show::kProof, .opens = Show::kSetUp}},
    {action::kDecidingRun, Menu::kNone, 1010, tr_later("Show the run"), "", 0, false, tr_later("Play the run that decides this problem"), "",
     OnWindow{.act = [](Common& app) { app.part<SettingUp>().show_deciding_run(); }, .why_off = why_no_problem}},
    {action::kNextProblem, Menu::kNone, 1020, tr_later("Next problem"), "", 0, false, tr_later("Leave this problem"), "",
     OnWindow{.act = [](Common& app) { app.part<SettingUp>().next_problem(); }, .why_off = why_no_problem, .opens = Show::kPractice}},
    {action::kPractice, Menu::kLesson, 1660, tr_later("Practice"), "", 0, false, tr_later("One fresh problem about logs after another"), "",
     OnWindow{.act = [](Common& app) { practise(app, 1); }, .opens = Show::kPractice}},
});
// clang-format on

}  // namespace

std::span<const ActionInfo> draw_logs_actions() { return kDrawLogsActions; }

void practise(Common& app, std::uint64_t level) {
  if (app.state().dialog.open == Dialog::kStartFrom) app.state().dialog.open = Dialog::kNone;
  app.part<SettingUp>().practise(level, std::random_device()());
  app.part<SettingUp>().new_problem.send();
}

}  // namespace ui
