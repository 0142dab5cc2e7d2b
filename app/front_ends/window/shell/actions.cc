#include "app/front_ends/window/shell/actions.h"

#include <array>

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/common/recovering.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/puzzling.h"
#include "app/front_ends/window/state/file_dialog.h"
#include "app/front_ends/window/state/keeping.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/program.h"

namespace ui {

namespace {

void ask_for_run(Common& app) {
  DialogState& dialog = app.state().dialog;
  // The user did not choose the cluster of a lesson or a puzzle, so do not offer it again.
  const bool given =
      app.part<Guide>().lesson() != nullptr || app.part<Puzzling>().puzzle() != nullptr;
  const sim::ClusterView& view = app.session().view();
  dialog.seed = given ? DialogState{}.seed : std::to_string(view.config.seed);
  dialog.nodes = given ? DialogState{}.nodes : std::to_string(view.nodes.size());
  dialog.is_etcd = !view.config.is_figure_2();
  dialog.keeps_core = !running_core(app.session()).empty();
  open_dialog(app, Dialog::kNew);
}

void ask_for_file(Common& app) {
  if (pick_file()) return;
  app.leaving().stay();
  ask_which_file(app.state(), "");
}

std::string why_nothing_recent(Common& app) {
  if (kInBrowser) return why_not_here();
  return app.state().recent.empty() ? tr("You have not opened or saved a run yet") : "";
}

void ask_where_to_keep(Common& app) {
  app.leaving().stay();
  app.files().keeping().ask();
}

std::string why_no_keeping(Common& app) {
  if (app.state().in_browser) return tr("A browser cannot keep a folder");
  return app.files().set_aside() != nullptr ? tr("Go back to your own run first") : "";
}

void quit(Common& app) {
  app.files().come_back();
  app.leaving().leave_all([&app]() -> Status {
    for (Work* work : app.leaving().guarded()) work->give_up();
    app.state().quit = true;
    return ok();
  });
}

std::string why_no_quit(Common& /*app*/) {
  return kInBrowser ? tr("Close the tab to quit. Reloading it restores the run") : "";
}

void open_palette(Common& app) {
  app.part<Guide>().find_lessons();
  app.state().dialog.chosen = 0;
  open_dialog(app, Dialog::kPalette, "");
}

void open_settings(Common& app) {
  app.state().dialog.sure = false;
  open_dialog(app, Dialog::kSettings);
}

void open_keys(Common& app) { open_dialog(app, Dialog::kKeys); }

std::string why_no_menu_entry(Common& /*app*/) {
  return can_have_menu_entry() ? "" : tr("Only the download for Windows or Linux needs this");
}

// Each row has two lines: first the key and the texts, then the effect and `why_off`.
// clang-format off
constexpr auto kShellActions = std::to_array<ActionInfo>({
    {action::kNewRun, Menu::kFile, 10, tr_later("New run…"), "Ctrl+N", 'N', true, tr_later("Start again at tick 0"), tr_later("Same seed and same actions: the same run."),
     OnWindow{.act = ask_for_run}},
    {action::kOpen, Menu::kFile, 30, tr_later("Open…"), "Ctrl+O", 'O', true, tr_later("Open a recording, a scenario or a folder of databases"), tr_later("The run is replayed to its end."),
     OnWindow{.act = ask_for_file, .keeps_welcome = true}, kAfterLine},
    {action::kRecent, Menu::kFile, 40, tr_later("Open recent"), "", 0, false, tr_later("Runs, scenarios and folders that you have opened or saved"), "",
     OnWindow{.why_off = why_nothing_recent, .submenu = Menu::kRecent}},
    {action::kExamples, Menu::kFile, 50, tr_later("Open an example…"), "", 0, false, tr_later("A dozen short runs to watch and step through"), "",
     OnWindow{.act = [](Common& app) { open_dialog(app, Dialog::kExamples); }}},
    {action::kRecover, Menu::kFile, 60, tr_later("Recover…"), "", 0, false, tr_later("Open work that was not saved when Raftarium ended"), "",
     OnWindow{.act = [](Common& app) { offer_spares(app.leaving(), app.state()); }, .keeps_welcome = true}},
    {action::kSave, Menu::kFile, 70, tr_later("Save"), "Ctrl+S", 'S', true, tr_later("Save the scenario, run, story or drawing that you see"), "",
     OnWindow{.act = [](Common& app) { app.shown_work().save_again(); }, .needs = Needs::kSaving, .use = Use::kSaving}},
    {action::kSaveAs, Menu::kFile, 80, tr_later("Save as…"), "", 0, false, tr_later("Save it under another name"), "",
     OnWindow{.act = [](Common& app) { app.shown_work().save_under_another_name(); }, .needs = Needs::kSaving, .use = Use::kSaving}},
    {action::kSaveRecording, Menu::kNone, 100, tr_later("Save as recording…"), "", 0, false, tr_later("Save the run with all its branches"), "",
     OnWindow{.act = [](Common& app) { app.files().save_under_another_name(); }, .needs = Needs::kSaving, .use = Use::kRun, .needs_run = true}},
    {action::kKeepFolder, Menu::kFile, 110, tr_later("Keep the SQLite databases in a folder…"), "", 0, false, tr_later("Write each node's database to a file, and keep it up to date"), "",
     OnWindow{.act = ask_where_to_keep, .why_off = why_no_keeping, .on = [](const UiState& state) { return !state.kept.folder.empty(); }, .needs = Needs::kSaving, .use = Use::kRun, .needs_run = true}},
    {action::kQuit, Menu::kFile, 170, tr_later("Quit"), "Ctrl+Q", 'Q', true, tr_later("Close the window"), "",
     OnWindow{.act = quit, .why_off = why_no_quit, .keeps_welcome = true}, kAfterLine},
    {action::kMode, Menu::kView, 870, tr_later("Mode"), "", 0, false, tr_later("Choose what the window is for"), "",
     OnWindow{.submenu = Menu::kMode}},
    {action::kDark, Menu::kView, 1340, tr_later("Dark window"), "", 0, false, tr_later("Dark theme"), tr_later("The class picture has its own switch in Settings."),
     OnWindow{.act = [](Common& app) { app.state().theme = &scene::dark_theme(); }, .on = [](const UiState& state) { return state.theme == &scene::dark_theme(); }, .keeps_welcome = true}, kAfterLine},
    {action::kLight, Menu::kView, 1350, tr_later("Light window"), "", 0, false, tr_later("Light theme"), "",
     OnWindow{.act = [](Common& app) { app.state().theme = &scene::light_theme(); }, .on = [](const UiState& state) { return state.theme == &scene::light_theme(); }, .keeps_welcome = true}},
    {action::kProjector, Menu::kView, 1360, tr_later("High contrast"), "", 0, false, tr_later("High contrast: larger type, stronger lines"), "",
     OnWindow{.act = [](Common& app) { app.state().theme = &scene::projector_theme(); }, .on = [](const UiState& state) { return state.theme == &scene::projector_theme(); }, .keeps_welcome = true}},
    {action::kLanguageAndSize, Menu::kView, 1370, tr_later("Language and size"), "", 0, false, tr_later("Choose the language and the size of the text"), "",
     OnWindow{.submenu = Menu::kLanguageAndSize}, kAfterLine},
    {action::kEnglish, Menu::kLanguageAndSize, 1380, tr_later("English"), "", 0, false, tr_later("English words"), "",
     OnWindow{.act = [](Common& app) { app.state().language = words::Language::kEnglish; }, .on = [](const UiState& state) { return state.language == words::Language::kEnglish; }, .keeps_welcome = true}, kAfterLine},
    {action::kChinese, Menu::kLanguageAndSize, 1390, tr_later("中文"), "", 0, false, tr_later("Chinese words"), "",
     OnWindow{.act = [](Common& app) { app.state().language = words::Language::kChinese; }, .why_off = [](Common& app) { return app.look().why_no_chinese(); }, .on = [](const UiState& state) { return state.language == words::Language::kChinese; }, .keeps_welcome = true}},
    {action::kLarger, Menu::kLanguageAndSize, 1400, tr_later("Larger"), "Ctrl++", key::kEqual, true, tr_later("Larger text and shapes, up to 300 %"), "",
     OnWindow{.act = [](Common& app) { app.look().larger(); }, .keeps_welcome = true}, kAfterLine},
    {action::kSmaller, Menu::kLanguageAndSize, 1410, tr_later("Smaller"), "Ctrl+−", key::kMinus, true, tr_later("Smaller text and shapes, down to 75 %"), "",
     OnWindow{.act = [](Common& app) { app.look().smaller(); }, .keeps_welcome = true}},
    {action::kNaturalSize, Menu::kLanguageAndSize, 1420, tr_later("Natural size"), "Ctrl+0", key::k0, true, tr_later("Back to 100 %"), "",
     OnWindow{.act = [](Common& app) { app.state().scale = 1; }, .keeps_welcome = true}},
    {action::kSettings, Menu::kView, 1430, tr_later("Settings…"), "Ctrl+,", ',', true, tr_later("Theme, size, language, motion"), tr_later("They are kept for the next start."),
     OnWindow{.act = open_settings, .keeps_welcome = true}},
    {action::kPalette, Menu::kHelp, 1750, tr_later("Find an action…"), "Ctrl+P", 'P', true, tr_later("Type to find any action"), "",
     OnWindow{.act = open_palette, .keeps_welcome = true}},
    {action::kManual, Menu::kHelp, 1760, tr_later("Manual"), "", 0, false, tr_later("First steps, how to teach and debug, and the reference"), "",
     OnWindow{.act = [](Common& app) { open_dialog(app, Dialog::kManual); }}},
    {action::kKeys, Menu::kHelp, 1790, tr_later("Keys"), "", 0, false, tr_later("Every key"), "",
     OnWindow{.act = open_keys}},
    {action::kMenuEntry, Menu::kHelp, 1800, tr_later("Add to the menu…"), "", 0, false, tr_later("Start Raftarium from the desktop's menu, and open recordings with a double click"), "",
     OnWindow{.act = [](Common& app) { show_dialog(app.state(), Dialog::kMenuEntry); }, .why_off = why_no_menu_entry}, kAfterLine},
    {action::kEscape, Menu::kNone, 1810, tr_later("Close, or clear the selection"), "Esc", key::kEscape, false, "", "",
     OnWindow{.act = [](Common& app) { app.escape(); }, .keeps_welcome = true}},
});
// clang-format on

}  // namespace

std::span<const ActionInfo> shell_actions() { return kShellActions; }

}  // namespace ui
