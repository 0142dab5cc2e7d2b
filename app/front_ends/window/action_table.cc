// The rows of the table that actions/actions.h describes. They work on the whole App.
#include "app/front_ends/window/common/actions.h"
#include "app/front_ends/window/features/step/debugging.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "app/explaining/explain/causes.h"
#include "app/front_ends/window/action_reasons.h"
#include "app/front_ends/window/app.h"
#include "app/front_ends/window/common/message_actions.h"
#include "app/front_ends/window/dialog_actions.h"
#include "app/front_ends/window/features/lectures/acting.h"
#include "app/front_ends/window/features/lectures/hall_actions.h"
#include "app/front_ends/window/features/own_core/core_checking.h"
#include "app/front_ends/window/features/own_core/core_loop.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/watch/node_actions.h"
#include "app/front_ends/window/shell/recovering.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/pictures/scene/fact_sign.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/link.h"
#include "app/simulation/session/own_program.h"

namespace ui {
namespace {

// --- Actions on the window that are too long to write inside the table.

template <Menu which>
void open_submenu(App& app) {
  app.state().menu_asked = which;
}

void copy_link(App& app) { copy_link_with(app, ""); }
void ask_for_link_sentence(App& app) { open_dialog(app, Dialog::kLink, ""); }

void copy_moves(App& app) {
  const std::string moves = app.puzzling().puzzle()->game().solution();
  ImGui::SetClipboardText(moves.c_str());
  app.state().notice = tr("Copied. Paste the moves into the console to repeat them");
}

void begin_stepping(App& app) {
  UiState& state = app.state();
  state.shown.open(Show::kStep);
  state.playing = state.welcome_open = false;
  app.asking().close();
}

void copy_scenario(App& app) {
  ImGui::SetClipboardText(app.setting_up().draft().scenario().c_str());
  app.state().notice = tr("Copied. Paste it into a scenario or a lesson");
}

// The new run uses the same program as the current one.
void play_from_here(App& app) {
  app.setting_up().play_from_here(app.cores().runs() ? session::program_of(app.session())->command()
                                                     : "");
}

// Step has the list of stops. In Step itself, and where Step is not allowed, a dialog opens.
void ask_when_to_stop(App& app) {
  const bool traced = app.playback().run().session() == nullptr;
  if (!traced &&
      (app.state().shown.has(Show::kStep) || !app.state().shown.why_not(Show::kStep).empty()))
    return open_dialog(app, Dialog::kStops, "");
  if (!may_show(app.state(), Show::kStep)) return;
  begin_stepping(app);
  app.state().step.stops_open = true;
  if (app.state().tabbed) app.state().step.tab = StepTab::kStops;
}

// A recording may name any program, so the user must confirm it in the dialog before it starts.
void build_again(App& app) {
  if (!app.core_loop().may_run()) return ask_for_core(app);
  app.core_loop().again();
}

void check_core(App& app) {
  if (!app.cores().runs()) return ask_for_core(app);
  begin_stepping(app);
  app.core_checking().list_open = true;
  app.state().step.stops_open = false;
  if (app.state().tabbed) app.state().step.tab = StepTab::kChecks;
  app.core_checking().start();
}

std::string why_no_checks_run(App& app) {
  return app.core_checking().stage() == CoreChecking::Stage::kRuns ? "" : tr("No check is running");
}

void begin_new_scenario(App& app) {
  app.files().leave([&app] { return app.scenario_file().begin_empty(); });
}

// A lesson or a comparison ends with its run, so only a class keeps Step from opening.
std::string why_no_new_scenario(App& app) {
  return has_audience(app.state()) ? app.state().shown.why_not(Show::kStep) : "";
}

void save_as_scenario(App& app) {
  app.scenario_file().save_under_another_name();
  app.scenario_file().choose_shown_branch();
}

void ask_for_branch(App& app) { open_dialog(app, Dialog::kBranches); }

void quit(App& app) {
  app.files().come_back();
  app.leaving().leave_all([&app]() -> Status {
    for (Work* work : app.leaving().guarded()) work->give_up();
    app.state().quit = true;
    return ok();
  });
}

// Undoes the last command. In a puzzle, undoes the last move, which consists of several commands.
void undo(App& app) {
  if (app.state().shown.has(Show::kStory)) return app.story().undo();
  if (app.state().shown.sets_up()) return app.setting_up().draft().undo();
  if (app.puzzling().puzzle() != nullptr) return app.puzzling().step_back();
  if (app.scripting().owns_undo(false)) return app.scripting().undo();
  app.playback().undo();
}

void redo(App& app) {
  if (app.state().shown.has(Show::kStory)) return app.story().redo();
  if (app.state().shown.sets_up()) return app.setting_up().draft().redo();
  if (app.scripting().owns_undo(true)) return app.scripting().redo();
  app.playback().redo();
}

void previous_bookmark(App& app) {
  if (app.classroom().put_away()) return;
  if (app.puzzling().puzzle() != nullptr) return app.puzzling().step_back();
  if (app.lecture().turn(false)) return;
  if (app.guide().lesson() != nullptr) return app.guide().back();
  app.playback().go_to_previous(app.lecture().landmark(), tr_later("No earlier moment"));
}

void next_bookmark(App& app) {
  if (app.classroom().put_away() || app.setting_up().go_on()) return;
  if (app.puzzling().puzzle() != nullptr) return app.puzzling().next();
  if (app.lecture().turn(true)) return;
  if (app.guide().lesson() != nullptr) return app.guide().next();
  // A presentation clicker has only two keys, so its forward key plays and pauses when there is no
  // later moment to jump to.
  if (has_audience(app.state()) && !app.playback().has_next(app.lecture().landmark())) {
    app.state().playing = !app.state().playing;
    return;
  }
  app.playback().walk_to_next(app.lecture().landmark(),
                              tr_later("Nothing later yet. Press Space to run"));
}

void write_a_key(App& app) {
  UiState& state = app.state();
  state.console.text.clear();
  state.console.focus = true;
  state.welcome_open = false;
}

// Selects the message `by` places after the selected one.
template <int by>
void step_message(App& app) {
  app.state().selected = message_after(app.view(), app.state().selected, by);
}

void toggle_inbox(App& app) {
  UiState& state = app.state();
  state.inbox = !state.inbox;
  if (!state.inbox) return;
  state.playing = false;
  if (state.stage_view == StageView::kSequence) state.stage_view = StageView::kRing;
  if (chosen_message(state.selected, app.view()) == nullptr) step_message<1>(app);
}

void choose_cause(App& app) {
  const auto& facts = app.playback().run().facts();
  const sim::Fact* fact = analysis::find_fact(facts, app.state().selected.fact);
  const sim::Fact* cause = fact == nullptr ? nullptr : analysis::find_fact(facts, fact->cause);
  if (cause == nullptr) {
    app.state().notice = tr("Its cause is not among the events that are still in memory");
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

void toggle_demo(App& app) {
  UiState& state = app.state();
  state.welcome_open = false;
  if (state.shown.has(Show::kDemo)) return state.shown.close(Show::kDemo);
  state.shown.open(Show::kDemo);
  if (state.stage_view == StageView::kBoth) state.stage_view = StageView::kRing;
  hint_at_full_screen(app);
}

void toggle_notes(App& app) {
  UiState& state = app.state();
  state.welcome_open = false;
  // In demo mode the notes are out of sight, so the key brings them back.
  if (state.shown.has(Show::kNotes) && !state.shown.has(Show::kDemo))
    return state.shown.close(Show::kNotes);
  state.shown.open(Show::kNotes);
}

void toggle_second_window(App& app) {
  UiState& state = app.state();
  state.presenter.wall = !state.presenter.wall;
  state.presenter.frozen = state.presenter.black = false;
  if (!state.presenter.wall) return;
  state.shown.open(Show::kNotes);
  state.welcome_open = false;
}

void toggle_faults(App& app) {
  UiState& state = app.state();
  if (state.tabbed) state.page = state.faults_open ? Page::kNode : Page::kFaults;
  state.faults_open = !state.faults_open;
  if (state.tabbed && state.faults_open) state.pane_open = true;
}

void toggle_welcome(App& app) {
  if (!std::exchange(app.state().welcome_open, false)) app.welcome().open();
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
  open_page(state, Page::kNode);
}

// Closes the innermost thing that is open. If nothing is open, clears the selection.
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
    app.leaving().stay();
  } else if (state.welcome_open) {
    app.welcome().go_back();
  } else if (app.playback().cancel_seek() || app.stepping().cancel() || app.core_loop().cancel() ||
             app.classroom().cancel_home() || app.setting_up().close_chooser() ||
             (!state.console.active && app.audience().acting().escape())) {
    return;
  } else if (state.console.active) {
    state.console.text.clear();
    state.console.error.clear();
  } else if (state.core.asked) {
    state.core.asked = false;
  } else if (app.scripting().cancel()) {
    state.notice.clear();
  } else if (!app.gui().focus.empty()) {
    app.clear_focus();
  } else if (app.asking().open() != nullptr) {
    app.asking().close();
  } else if (app.playback().comparison() != nullptr) {
    app.playback().end_comparison();
  } else if (app.setting_up().close() || app.core_checking().close()) {
    state.console.error.clear();
  } else if (state.shown.has(Show::kDemo) &&
             (state.shown.sets_up() || state.selected.kind == scene::Target::Kind::kNone)) {
    // A remote's start button sends Esc, which must not show the notes to the class.
    if (in_lecture(app)) {
      state.console.error.clear();
      return hint_at_full_screen(app);
    }
    state.shown.close(Show::kDemo);
  } else {
    state.selected = {};
    state.console.error.clear();
    state.notice.clear();
  }
}

void debug_shown_event(App& app) {
  if (const explain::TraceRun* trace = app.playback().run().trace())
    return debug_event(*trace, app.state());
  show_error(app.state(),
             debug_event(app.session(), app.stepping().shown_part()->node, app.state()));
}

// --- The table.

constexpr bool kAfterLine = true;  // the menu has a separator above this item

// Each row has two lines: first the key and the texts, then the effect and `why_off`.
// clang-format off
constexpr auto kTable = std::to_array<ActionInfo>({
    {Action::kNewRun, Menu::kFile, "file.new", "New run…", "Ctrl+N", 'N', true, "Start again at tick 0", "Same seed and same actions: the same run.",
     OnWindow{.act = ask_for_run}},
    {Action::kNewScenario, Menu::kFile, "file.new_scenario", "New scenario", "", 0, false, "Type a scenario, and see the result of each line", "",
     OnWindow{.act = begin_new_scenario, .why_off = why_no_new_scenario}},
    {Action::kOpen, Menu::kFile, "file.open", "Open…", "Ctrl+O", 'O', true, "Open a recording, a scenario or a folder of databases", "The run is replayed to its end.",
     OnWindow{.act = ask_for_file}, kAfterLine},
    {Action::kRecent, Menu::kFile, "file.recent", "Open recent", "", 0, false, "Runs, scenarios and folders that you have opened or saved", "",
     OnWindow{.act = open_submenu<Menu::kRecent>, .why_off = why_nothing_recent}},
    {Action::kExamples, Menu::kFile, "file.examples", "Open an example…", "", 0, false, "A dozen short runs to watch and step through", "",
     OnWindow{.act = [](App& app) { open_dialog(app, Dialog::kExamples); }}},
    {Action::kRecover, Menu::kFile, "file.recover", "Recover…", "", 0, false, "Open work that was not saved when Raftarium ended", "",
     OnWindow{.act = [](App& app) { offer_spares(app.leaving(), app.state()); }}},
    {Action::kSave, Menu::kFile, "file.save", "Save", "Ctrl+S", 'S', true, "Save the scenario, run, story or drawing that you see", "",
     OnWindow{.act = [](App& app) { app.shown_work().save_again(); }, .needs = Needs::kSaving, .use = Use::kSaving}},
    {Action::kSaveAs, Menu::kFile, "file.save_as", "Save as…", "", 0, false, "Save it under another name", "",
     OnWindow{.act = [](App& app) { app.shown_work().save_under_another_name(); }, .needs = Needs::kSaving, .use = Use::kSaving}},
    {Action::kSaveScenario, Menu::kNone, "file.save_scenario", "Save as scenario…", "", 0, false, "Save this branch as a text that you can edit", "",
     OnWindow{.act = save_as_scenario, .needs = Needs::kSaving, .use = Use::kRun}},
    {Action::kSaveRecording, Menu::kNone, "file.save_recording", "Save as recording…", "", 0, false, "Save the run with all its branches", "",
     OnWindow{.act = [](App& app) { app.files().save_under_another_name(); }, .needs = Needs::kSaving, .use = Use::kRun}},
    {Action::kKeepFolder, Menu::kFile, "file.keep", "Keep the SQLite databases in a folder…", "", 0, false, "Write each node's database to a file, and keep it up to date", "",
     OnWindow{.act = ask_where_to_keep, .why_off = why_no_keeping, .on = [](const UiState& state) { return !state.kept.folder.empty(); }, .needs = Needs::kSaving, .use = Use::kRun}},
    {Action::kExport, Menu::kFile, "file.export", "Share…", "Ctrl+E", 'E', true, "Write a lesson, a web page, slides, a film, a picture or data", "Raftarium writes a file. It uploads nothing.",
     OnWindow{.act = ask_what_to_export, .needs = Needs::kSaving, .use = Use::kSharing}},
    {Action::kShortFilm, Menu::kFile, "file.short_film", "Film of the last moments", "F6", key::kF6, false, "Write a short GIF of what has just happened", "Ten seconds at most, small enough for a chat.",
     OnWindow{.act = make_short_film, .why_off = why_not_in_browser, .needs = Needs::kSaving, .use = Use::kRun}},
    {Action::kCopySlide, Menu::kNone, "story.copy_slide", "Copy this slide", "", 0, false, "Put the step's slide on the clipboard, as a picture", "",
     OnWindow{.act = [](App& app) { app.exporting().copy_slide(); }, .why_off = [](App& app) { return app.exporting().why_no_slide(); }, .use = Use::kSharing, .within = Show::kStory}},
    {Action::kCopyLink, Menu::kFile, "file.copy_link", "Copy link", "", 0, false, "Copy an address that shows this run at this moment", "Nothing is sent to anybody. A browser needs a site's address in the link. If the link has none, enter one in Settings.",
     OnWindow{.act = copy_link, .needs = Needs::kSaving, .use = Use::kRun}},
    {Action::kCopyLinkSaying, Menu::kFile, "file.copy_link_saying", "Copy link with a sentence…", "", 0, false, "Copy a link that also says what to look at", "",
     OnWindow{.act = ask_for_link_sentence, .needs = Needs::kSaving, .use = Use::kRun}},
    {Action::kQuit, Menu::kFile, "file.quit", "Quit", "Ctrl+Q", 'Q', true, "Close the window", "",
     OnWindow{.act = quit, .why_off = why_no_quit}, kAfterLine},
    {Action::kPlayPause, Menu::kSession, "session.play", "Play or pause", "Space", key::kSpace, false, "Start or stop time", "Nothing moves while time is stopped.",
     OnWindow{.act = [](App& app) { app.state().playing = !app.state().playing; app.state().notice.clear(); }, .use = Use::kRun}},
    {Action::kGoTo, Menu::kSession, "session.go_to", "Go to", "", 0, false, "Move in time", "",
     OnWindow{.act = open_submenu<Menu::kGoTo>, .use = Use::kRun}},
    {Action::kStops, Menu::kSession, "session.stops", "Stop when…", "U", 'U', false, "Choose the events at which stepping and playing stop", "From a list, or as predicates of the scenario language.",
     OnWindow{.act = ask_when_to_stop, .use = Use::kRun}},
    {Action::kNextStop, Menu::kNone, "session.next_stop", "Next stop", "U", 'U', false, "In Step: go to the next event that a stop hits", "With the built-in core, it looks up to 500 ticks past the end.",
     OnWindow{.act = [](App& app) { app.stepping().go_to_stop(true); }, .use = Use::kRun, .within = Show::kStep}, false, KeyScope::kStepping},
    {Action::kPreviousStop, Menu::kNone, "session.previous_stop", "Previous stop", "", 0, false, "In Step: go to the last event that a stop has hit", "",
     OnWindow{.act = [](App& app) { app.stepping().go_to_stop(false); }, .use = Use::kRun, .within = Show::kStep}},
    {Action::kNextLine, Menu::kNone, "session.next_line", "Next line", "F10", key::kF10, false, "In Step: run one line of the scenario", "With Shift, it goes back by one line.",
     OnWindow{.act = [](App& app) { app.stepping().go_by_line(!ImGui::GetIO().KeyShift); }, .use = Use::kRun, .within = Show::kStep}, false, KeyScope::kStepping},
    {Action::kPreviousLine, Menu::kNone, "session.previous_line", "Previous line", "", 0, false, "In Step: go back by one line of the scenario", "",
     OnWindow{.act = [](App& app) { app.stepping().go_by_line(false); }, .use = Use::kRun, .within = Show::kStep}},
    {Action::kNextAtNode, Menu::kNone, "session.next_at_node", "Next event at this node", "", 0, false, "In Step: go to the next event at the chosen node", "If none is chosen, it is the node of this step.",
     OnWindow{.act = [](App& app) { app.stepping().go_to_next_event_at_node(); }, .why_off = why_no_node_to_follow, .use = Use::kRun, .within = Show::kStep}},
    {Action::kDebugEvent, Menu::kNone, "session.debug_event", "Debug this event…", "", 0, false, "In Step: take this event of your own core or lab to a debugger", "Gives you the command, and starts nothing. For your own core, it writes the node's calls into a file.",
     OnWindow{.act = debug_shown_event, .why_off = why_nothing_to_debug, .use = Use::kRun, .within = Show::kStep}},
    {Action::kOneEvent, Menu::kGoTo, "session.event", "One event", "Right", key::kRight, false, "One event: the next delivery, tick or disk sync", "In Step it skips the events that change nothing.",
     OnWindow{.act = [](App& app) { if (app.state().shown.has(Show::kStep)) return app.stepping().forward(); app.playback().one_event(); }, .use = Use::kRun}},
    {Action::kOneTick, Menu::kGoTo, "session.tick", "One tick", "T", 'T', false, "One tick: everything within one unit of Raft's clock", "Stops time if it is running.",
     OnWindow{.act = [](App& app) { if (app.state().shown.has(Show::kStep)) return app.stepping().go_by_tick(true); app.playback().play_tick(); }, .use = Use::kRun}},
    {Action::kEventBack, Menu::kGoTo, "session.event_back", "One event back", "Left", key::kLeft, false, "One event back", "The future is kept. Acting here makes a new branch.",
     OnWindow{.act = [](App& app) { if (app.state().shown.has(Show::kStep)) return app.stepping().back(); app.playback().event_back(); }, .use = Use::kRun}},
    {Action::kTickBack, Menu::kGoTo, "session.tick_back", "One tick back", "Down", key::kDown, false, "Back to the previous tick", "",
     OnWindow{.act = [](App& app) { if (app.state().shown.has(Show::kStep)) return app.stepping().go_by_tick(false); app.playback().tick_back(); }, .use = Use::kRun}},
    {Action::kToStart, Menu::kGoTo, "session.start", "To the beginning", "Home", key::kHome, false, "Back to tick 0", "",
     OnWindow{.act = [](App& app) { app.playback().go_to(session::AtEvent{0}); }, .use = Use::kRun}, kAfterLine},
    {Action::kToTip, Menu::kGoTo, "session.tip", "To the tip", "End", key::kEnd, false, "To the end of this branch, where time goes on", "",
     OnWindow{.act = [](App& app) { app.state().sequence.follow = true; app.playback().go_to(session::AtEnd{}); }, .use = Use::kRun}},
    {Action::kPreviousBookmark, Menu::kGoTo, "session.bookmark_before", "Previous moment", "Page Up", key::kPageUp, false, "To the previous moment: a leader, a cut, a crash, a bookmark", "",
     OnWindow{.act = previous_bookmark, .use = Use::kRun}, kAfterLine},
    {Action::kNextBookmark, Menu::kGoTo, "session.bookmark_behind", "Next moment", "Page Down", key::kPageDown, false, "To the next moment: a leader, a cut, a crash, a bookmark", "",
     OnWindow{.act = next_bookmark, .use = Use::kPageDown}},
    {Action::kPreviousElection, Menu::kGoTo, "session.election_before", "Previous election", "", 0, false, "To the previous election", "",
     OnWindow{.act = [](App& app) { app.playback().go_to_previous(session::Landmark::kElection, tr_later("No earlier election")); }, .use = Use::kRun}},
    {Action::kNextElection, Menu::kGoTo, "session.election_behind", "Next election", "", 0, false, "To the next election, as far as the tip", "",
     OnWindow{.act = [](App& app) { app.playback().go_to_next(session::Landmark::kElection, tr_later("No later election")); }, .use = Use::kRun}},
    {Action::kBookmark, Menu::kSession, "session.bookmark", "Bookmark here", "M", 'M', false, "Mark this moment", "Page Up and Page Down go from mark to mark.",
     OnWindow{.act = [](App& app) { app.playback().bookmark(); }, .why_off = why_not_in_trial, .needs = Needs::kActing, .use = Use::kRun}, kAfterLine},
    {Action::kCaption, Menu::kSession, "session.caption", "Add a caption…", "", 0, false, "Add a sentence for this moment", "",
     OnWindow{.act = [](App& app) { app.state().marks = {}; open_dialog(app, Dialog::kCaption, ""); }, .why_off = why_not_in_trial, .needs = Needs::kActing, .use = Use::kCaption}},
    {Action::kUndo, Menu::kSession, "session.undo", "Undo", "Ctrl+Z", 'Z', true, "Take back the last command, bookmark or caption", "A scenario gets its old text back. A live run gets a new branch, and keeps the old one.",
     OnWindow{.act = undo, .why_off = why_no_undo, .needs = Needs::kActing, .use = Use::kUndo}, kAfterLine},
    {Action::kRedo, Menu::kSession, "session.redo", "Redo", "Ctrl+Y", 'Y', true, "Back to where undo began", "",
     OnWindow{.act = redo, .why_off = why_no_redo, .needs = Needs::kActing, .use = Use::kUndo}},
    {Action::kRunScenario, Menu::kNone, "session.run_scenario", "Run the scenario", "Ctrl+Enter", key::kEnter, true, "Run the edited text now", "After a run of more than two seconds, edits wait for this.",
     OnWindow{.act = [](App& app) { app.scripting().carry_out({InScript::What::kRun}); }, .needs = Needs::kActing, .use = Use::kRun, .within = Show::kStep}},
    {Action::kNextBranch, Menu::kNone, "session.next_branch", "Next branch", "N", 'N', false, "Open the next branch of this run", "Each is a future that was tried.",
     OnWindow{.act = [](App& app) { app.playback().open_next_branch(); }, .why_off = why_one_branch, .needs = Needs::kActing, .use = Use::kRun}},
    {Action::kBranches, Menu::kSession, "session.branches", "Branches…", "Ctrl+B", 'B', true, "All futures of this run: open, name, delete", "",
     OnWindow{.act = ask_for_branch, .why_off = why_not_in_trial, .needs = Needs::kActing, .use = Use::kRun}},
    {Action::kFaults, Menu::kSession, "view.faults", "Faults…", "F3", key::kF3, false, "Faults: links, network, nodes", "",
     OnWindow{.act = toggle_faults, .on = [](const UiState& state) { return state.faults_open; }, .needs = Needs::kActing, .use = Use::kRun}, kAfterLine},
    {Action::kOptions, Menu::kSession, "session.options", "Raft's options…", "", 0, false, "Pre-vote, check-quorum, timeouts and log compaction", "",
     OnWindow{.act = [](App& app) { open_dialog(app, Dialog::kOptions); }, .needs = Needs::kActing, .use = Use::kOptions}},
    {Action::kSearch, Menu::kSession, "session.search", "Search…", "", 0, false, "Try everything that can happen to a small cluster", "The result opens as a run.",
     OnWindow{.act = ask_what_to_search, .why_off = why_no_search, .needs = Needs::kActing, .use = Use::kOtherRun}},
    {Action::kOwnCore, Menu::kSession, "session.own_core", "Own core…", "", 0, false, "Let the nodes run your own program as their Raft", "It starts only when you say so.",
     OnWindow{.act = ask_for_core, .why_off = why_no_own_core, .use = Use::kOtherRun}},
    {Action::kBuildAgain, Menu::kNone, "session.build_again", "Run your core again", "", 0, false, "Replay this run with the current version of your program", "The whole scenario runs, and your position stays.",
     OnWindow{.act = build_again, .why_off = why_not_again, .use = Use::kRun}},
    {Action::kCheckCore, Menu::kNone, "checks.start", "Check your core", "", 0, false, "Try the behaviours and the small cases with your program", "",
     OnWindow{.act = check_core, .why_off = why_not_again, .needs = Needs::kActing, .use = Use::kRun, .opens = Show::kStep}},
    {Action::kStopChecks, Menu::kNone, "checks.stop", "Stop checking your core", "", 0, false, "Stop, and keep the verdicts so far", "",
     OnWindow{.act = [](App& app) { app.core_checking().stop(); }, .why_off = why_no_checks_run}},
    {Action::kEditCheck, Menu::kNone, "checks.edit", "Edit a copy", "", 0, false, "Make this check your own scenario", "",
     OnWindow{.act = [](App& app) { app.core_checking().edit_copy(); }, .within = Show::kCheck}},
    {Action::kLeaveCheck, Menu::kNone, "checks.back", "Back to my run", "", 0, false, "Close this check, and return to your own run and text", "",
     OnWindow{.act = [](App& app) { app.core_checking().close(); }, .within = Show::kCheck}},
    {Action::kCompare, Menu::kNone, "session.compare", "Compare with another branch", "V", 'V', false, "This branch and another side by side, at the same tick", "Again: the next branch; Esc ends it.",
     OnWindow{.act = [](App& app) { app.playback().compare_with_next(); }, .why_off = why_one_branch, .needs = Needs::kActing, .use = Use::kRun, .opens = Show::kComparison}, kAfterLine},
    {Action::kFirstDifference, Menu::kNone, "compare.first", "Go to the first difference", "N", 'N', false, "While comparing two branches: go to where they first differ", "",
     OnWindow{.act = [](App& app) { app.playback().go_to_first_difference(); }, .use = Use::kRun, .within = Show::kComparison}, false, KeyScope::kCompare},
    {Action::kSlower, Menu::kNone, "session.slower", "Slower", "−", key::kMinus, false, "Half the speed", "",
     OnWindow{.act = [](App& app) { --app.state().speed; }, .why_off = why_not_slower}},
    {Action::kFaster, Menu::kNone, "session.faster", "Faster", "+", key::kEqual, false, "Twice the speed", "",
     OnWindow{.act = [](App& app) { ++app.state().speed; }, .why_off = why_not_faster}},
    {Action::kSkipIdle, Menu::kGoTo, "session.skip_idle", "Skip idle time", "", 0, false, "Pass quickly over the time in which the cluster only waits for a timer", "",
     OnWindow{.act = [](App& app) { app.state().skips_idle = !app.state().skips_idle; }, .on = [](const UiState& state) { return state.skips_idle; }, .use = Use::kRun}},
    {Action::kPropose, Menu::kNone, "session.propose", "Write a key…", "/", key::kSlash, false, "To the console: put x 1 writes a key", "A client sends it to the leader.",
     OnWindow{.act = write_a_key, .needs = Needs::kActing, .use = Use::kRun}, kAfterLine},
    {Action::kHeal, Menu::kNone, "session.heal", "Heal all links", "H", 'H', false, "Restore all links and release held messages", "",
     OnCluster{heal, why_no_heal}},
    {Action::kCrashOrRestart, Menu::kNone, "session.crash", "Crash or restart the chosen node", "C", 'C', false, "Crash the chosen node, or restart it from its disk", "A crash loses what the disk has not synced.",
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Crash it"), tr_later("Crash {1}")}, .command = offered<&Offers::crash_or_restart>, .back = {tr_later("Restart it"), tr_later("Restart {1}")}, .goes_back = is_stopped}, kAfterLine},
    {Action::kPauseOrResume, Menu::kNone, "session.pause", "Pause or resume the chosen node", "P", 'P', false, "Pause the chosen node, or resume it. It keeps its memory", "",
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Pause it"), tr_later("Pause {1}")}, .command = offered<&Offers::pause_or_resume>, .why_off = why_not_offered<&Offers::pause_or_resume>, .back = {tr_later("Resume it"), tr_later("Resume {1}")}, .goes_back = is_paused}},
    {Action::kCampaign, Menu::kNone, "session.campaign", "Start an election at the chosen node", "E", 'E', false, "The chosen node starts an election now", "As if its election timer had fired.",
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Start an election"), tr_later("Start an election at {1}")}, .command = offered<&Offers::campaign>, .why_off = why_not_offered<&Offers::campaign>}},
    {Action::kTransfer, Menu::kNone, "session.transfer", "Hand leadership to the chosen node", "L", 'L', false, "The leader hands leadership to the chosen node", "It brings the node up to date, then asks it to start an election.",
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Hand leadership to it"), tr_later("Hand leadership to {1}")}, .command = to_node<sim::Transfer>, .why_off = why_no_transfer}},
    {Action::kCompactLog, Menu::kNone, "session.compact", "Compact the logs", "G", 'G', false, "The leader proposes to replace the applied entries by a snapshot", "A follower that is behind gets the snapshot then.",
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Compact the logs"), tr_later("Compact the logs")}, .command = compact_logs, .why_off = why_no_compaction, .any_node = true}},
    {Action::kCutOff, Menu::kNone, "session.cut_off", "Cut off the chosen node", "X", 'X', false, "Cut the chosen node off from all others", "",
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Cut it off"), tr_later("Cut {1} off")}, .command = cut_off}},
    {Action::kTimer, Menu::kNone, "node.timer", "Let the timer of the chosen node fire", "F", 'F', false, "The election timer of the chosen node fires at its next tick", "It then starts an election, if it is allowed to.",
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Let its timer fire"), tr_later("Let {1}'s timer fire")}, .command = fire_timer, .why_off = why_no_timer}},
    {Action::kForgetLeader, Menu::kNone, "node.forget_leader", "Make the chosen node forget its leader", "", 0, false, "The chosen node no longer knows its leader", "With check-quorum it may vote sooner then.",
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Make it forget its leader"), tr_later("Make {1} forget its leader")}, .command = to_node<sim::ForgetLeader>, .why_off = why_follows_nobody}},
    {Action::kReadIndex, Menu::kNone, "node.read_index", "Ask the chosen node for a read index", "", 0, false, "Ask which index a read has to wait for", "A follower asks its leader.",
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Ask it for a read index"), tr_later("Ask {1} for a read index")}, .command = read_index, .why_off = why_no_direct_call}, kAfterLine},
    {Action::kCrashBeforeSync, Menu::kNone, "node.crash_before_sync", "Crash the chosen node before its next sync", "", 0, false, "It crashes when its next write is not yet stored", "What it wrote is lost.",
     OnNode{.page = NodePage::kCrash, .words = {tr_later("Crash it before its next sync"), tr_later("Crash {1} before its next sync")}, .command = crash<sim::CrashPoint::kBeforeSync>, .why_off = why_not_running}},
    {Action::kCrashAfterSync, Menu::kNone, "node.crash_after_sync", "Crash the chosen node after its next sync", "", 0, false, "It crashes when its next write is stored, before it acknowledges it", "",
     OnNode{.page = NodePage::kCrash, .words = {tr_later("Crash it after its next sync"), tr_later("Crash {1} after its next sync")}, .command = crash<sim::CrashPoint::kAfterSync>, .why_off = why_not_running}},
    {Action::kCrashMidApply, Menu::kNone, "node.crash_mid_apply", "Crash the chosen node while it applies", "", 0, false, "It crashes when its next apply is written and not stored", "",
     OnNode{.page = NodePage::kCrash, .words = {tr_later("Crash it while it applies"), tr_later("Crash {1} while it applies")}, .command = crash<sim::CrashPoint::kMidApply>, .why_off = why_not_running}},
    {Action::kCrashLoseDisk, Menu::kNone, "node.crash_lose_disk", "Crash the chosen node and lose its disk", "", 0, false, "It crashes and comes back with an empty disk", "Raft does not allow such a node to keep its name.",
     OnNode{.page = NodePage::kCrash, .words = {tr_later("Crash it and lose its disk"), tr_later("Crash {1} and lose its disk")}, .command = crash<sim::CrashPoint::kNow, sim::Lose::kDisk>, .why_off = why_not_running}, kAfterLine},
    {Action::kDiskFull, Menu::kNone, "node.disk_full", "Fill the disk of the chosen node", "", 0, false, "Nothing more can be written", "",
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Fill its disk"), tr_later("Fill {1}'s disk")}, .command = disk<sim::DiskFaultKind::kFull>}},
    {Action::kDiskWriteError, Menu::kNone, "node.disk_write_error", "Let the disk of the chosen node fail a write", "", 0, false, "The next write fails", "",
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Let its disk fail a write"), tr_later("Let {1}'s disk fail a write")}, .command = disk<sim::DiskFaultKind::kWriteError>}},
    {Action::kDiskSyncError, Menu::kNone, "node.disk_sync_error", "Let the disk of the chosen node fail a sync", "", 0, false, "The next sync fails", "The data may or may not be on the disk.",
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Let its disk fail a sync"), tr_later("Let {1}'s disk fail a sync")}, .command = disk<sim::DiskFaultKind::kSyncError>}},
    {Action::kDiskReadError, Menu::kNone, "node.disk_read_error", "Let the disk of the chosen node fail reads", "", 0, false, "The next read fails", "",
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Let its disk fail a read"), tr_later("Let {1}'s disk fail a read")}, .command = disk<sim::DiskFaultKind::kReadError>}},
    {Action::kDiskMisdirect, Menu::kNone, "node.disk_misdirect", "Let the disk of the chosen node write to a wrong place", "", 0, false, "The next write goes to a wrong place", "",
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Let its disk write to a wrong place"), tr_later("Let {1}'s disk write to a wrong place")}, .command = disk<sim::DiskFaultKind::kMisdirect>}},
    {Action::kDiskLie, Menu::kNone, "node.disk_lie", "Let the disk of the chosen node lie about syncs", "", 0, false, "It says that data is stored before it is", "A crash shows it.",
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Let its disk lie about syncs"), tr_later("Let {1}'s disk lie about syncs")}, .command = disk<sim::DiskFaultKind::kLie>}},
    {Action::kDiskRotEntry, Menu::kNone, "node.rot_entry", "Rot the newest entry on the disk of the chosen node", "", 0, false, "The newest stored entry rots", "Nobody sees it until it is read.",
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Rot its newest entry"), tr_later("Rot {1}'s newest entry")}, .command = rot_entry, .why_off = why_no_entry}, kAfterLine},
    {Action::kDiskRotVote, Menu::kNone, "node.rot_vote", "Rot term and vote on the disk of the chosen node", "", 0, false, "Term and vote rot", "Nobody sees it until they are read.",
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Rot its term and vote"), tr_later("Rot {1}'s term and vote")}, .command = disk<sim::DiskFaultKind::kRotVote>}},
    {Action::kDiskRotKey, Menu::kNone, "node.rot_key", "Rot a key on the disk of the chosen node", "", 0, false, "The first key of its store rots", "Nobody sees it until it is read.",
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Rot a key of its store"), tr_later("Rot a key of {1}'s store")}, .command = rot_key, .why_off = why_no_key}},
    {Action::kDiskOk, Menu::kNone, "node.disk_ok", "Mend the disk of the chosen node", "", 0, false, "Its disk works again", "Rotten data stays rotten.",
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Mend its disk"), tr_later("Mend {1}'s disk")}, .command = disk<sim::DiskFaultKind::kOk>}, kAfterLine},
    {Action::kMakeVoter, Menu::kNone, "node.make_voter", "Make the chosen node a voter", "", 0, false, "The leader proposes that the chosen node votes", "",
     OnNode{.page = NodePage::kMembers, .words = {tr_later("Make it a voter"), tr_later("Make {1} a voter")}, .command = change<raft::ConfChangeType::kAddNode>, .why_off = why_no_new_voter}},
    {Action::kMakeLearner, Menu::kNone, "node.make_learner", "Make the chosen node a learner", "", 0, false, "The leader proposes that the chosen node gets entries but no vote", "",
     OnNode{.page = NodePage::kMembers, .words = {tr_later("Make it a learner"), tr_later("Make {1} a learner")}, .command = change<raft::ConfChangeType::kAddLearner>, .why_off = why_no_new_learner}},
    {Action::kRemoveMember, Menu::kNone, "node.remove_member", "Remove the chosen node from the cluster", "", 0, false, "The leader proposes to remove the chosen node", "",
     OnNode{.page = NodePage::kMembers, .words = {tr_later("Remove it from the cluster"), tr_later("Remove {1} from the cluster")}, .command = change<raft::ConfChangeType::kRemoveNode>, .why_off = why_no_removal}},
    {Action::kAddNode, Menu::kNone, "node.add_node", "Add a node to the cluster", "", 0, false, "A new node with an empty log; the leader proposes it as a voter", "",
     OnNode{.page = NodePage::kMembers, .words = {tr_later("Add another node"), tr_later("Add another node")}, .command = add_node, .why_off = why_no_room, .any_node = true}, kAfterLine},
    {Action::kMode, Menu::kView, "view.modes", "Mode", "", 0, false, "Choose what the window is for", "",
     OnWindow{.act = open_submenu<Menu::kMode>}},
    {Action::kWatchMode, Menu::kMode, "view.watch", "Watch", "Ctrl+1", key::k1, true, "Watch the cluster run, and act on it", "",
     OnWindow{.act = [](App& app) { app.state().shown.open(Show::kWatch); }, .on = [](const UiState& state) { return state.shown.has(Show::kWatch); }, .opens = Show::kWatch}},
    {Action::kStepMode, Menu::kMode, "view.step", "Step", "Ctrl+2", key::k1 + 1, true, "See how a node handles each event", "",
     OnWindow{.act = begin_stepping, .on = [](const UiState& state) { return state.shown.has(Show::kStep); }, .opens = Show::kStep}},
    {Action::kSetUpMode, Menu::kMode, "view.set_up", "Draw logs", "Ctrl+3", key::k1 + 2, true, "Draw any logs, see what can become of them, and play from there", "",
     OnWindow{.act = [](App& app) { app.setting_up().enter(); }, .on = [](const UiState& state) { return state.shown.sets_up(); }, .opens = Show::kSetUp}},
    {Action::kStoryMode, Menu::kMode, "view.story", "Story", "Ctrl+4", key::k1 + 3, true, "Turn this run into a lesson, or edit the open lesson", "",
     OnWindow{.act = open_story, .on = [](const UiState& state) { return state.shown.has(Show::kStory); }, .opens = Show::kStory}},
    {Action::kStartFrom, Menu::kNone, "set_up.start", "Start from…", "", 0, false, "Figures, random logs, the number of nodes and Raft's options", "",
     OnWindow{.act = [](App& app) { open_dialog(app, Dialog::kStartFrom); }, .within = Show::kSetUp}},
    {Action::kPasteLogs, Menu::kNone, "set_up.paste", "Paste logs as text", "", 0, false, "Read logs from a text or from a spreadsheet's cells", "",
     OnWindow{.act = [](App& app) { open_dialog(app, Dialog::kPasteLogs, ""); }, .within = Show::kSetUp}},
    {Action::kCopyScenario, Menu::kNone, "set_up.copy", "Copy as scenario", "", 0, false, "Copy the lines that boot a cluster from these logs", "",
     OnWindow{.act = copy_scenario, .within = Show::kSetUp}},
    {Action::kExercises, Menu::kNone, "set_up.exercises", "Make exercises…", "", 0, false, "Write problems about logs, with a key, for paper, Moodle or Canvas", "",
     OnWindow{.act = ask_for_exercises}},
    {Action::kOwnSheet, Menu::kNone, "set_up.sheet", "Put these logs on a sheet", "", 0, false, "Write problems about the logs that you have drawn, with a key", "",
     OnWindow{.act = ask_for_own_sheet, .within = Show::kSetUp}},
    {Action::kPlayFromHere, Menu::kNone, "set_up.play", "Play from here", "", 0, false, "Start a new run from these logs. All nodes are followers", "",
     OnWindow{.act = play_from_here, .within = Show::kSetUp}},
    {Action::kProofAgain, Menu::kNone, "proof.again", "Play it again", "", 0, false, "Play the run that proves the answer from its start", "",
     OnWindow{.act = [](App& app) { app.setting_up().replay_proof(); }, .within = Show::kProof}},
    {Action::kKeepProof, Menu::kNone, "proof.keep", "Keep this run", "", 0, false, "Go on with this run instead of your last one", "",
     OnWindow{.act = [](App& app) { app.setting_up().keep_proof(); }, .within = Show::kProof}},
    {Action::kProofBack, Menu::kNone, "proof.back", "Back to Draw logs", "", 0, false, "Leave this run, and return to the drawn logs", "",
     OnWindow{.act = [](App& app) { app.setting_up().enter(); }, .within = Show::kProof, .opens = Show::kSetUp}},
    {Action::kDecidingRun, Menu::kNone, "practice.run", "Show the run", "", 0, false, "Play the run that decides this problem", "",
     OnWindow{.act = [](App& app) { app.setting_up().show_deciding_run(); }, .why_off = why_no_problem}},
    {Action::kNextProblem, Menu::kNone, "practice.next", "Next problem", "", 0, false, "Leave this problem", "",
     OnWindow{.act = [](App& app) { app.setting_up().next_problem(); }, .why_off = why_no_problem, .opens = Show::kPractice}},
    {Action::kMoreViews, Menu::kView, "view.more", "Ring and other views", "", 0, false, "Choose how the run is drawn", "",
     OnWindow{.act = open_submenu<Menu::kMoreViews>}},
    {Action::kRing, Menu::kMoreViews, "view.ring", "Ring", "R", 'R', false, "The nodes in a ring, messages flying between them", "",
     OnWindow{.act = [](App& app) { app.state().stage_view = StageView::kRing; }, .on = [](const UiState& state) { return state.stage_view == StageView::kRing; }, .use = Use::kRun}, kAfterLine},
    {Action::kSequence, Menu::kMoreViews, "view.sequence", "Sequence", "S", 'S', false, "A line per node, time to the right, an arrow per message", "The wheel zooms, dragging moves.",
     OnWindow{.act = [](App& app) { app.state().stage_view = StageView::kSequence; }, .on = [](const UiState& state) { return state.stage_view == StageView::kSequence; }, .use = Use::kRun}},
    {Action::kBoth, Menu::kMoreViews, "view.both", "Ring and sequence", "B", 'B', false, "The ring and the sequence side by side", "",
     OnWindow{.act = [](App& app) { app.state().stage_view = StageView::kBoth; }, .on = [](const UiState& state) { return state.stage_view == StageView::kBoth; }, .use = Use::kRun}},
    {Action::kHistory, Menu::kMoreViews, "view.history", "History and charts", "Y", 'Y', false, "What clients asked, as bars; latency, messages, lag and log length", "",
     OnWindow{.act = [](App& app) { app.state().stage_view = StageView::kHistory; }, .on = [](const UiState& state) { return state.stage_view == StageView::kHistory; }, .use = Use::kRun}},
    {Action::kInbox, Menu::kMoreViews, "view.inbox", "Inbox", "I", 'I', false, "While time is stopped, messages wait beside their receivers", "Enter delivers the chosen one, Del drops it, Up and Down choose.",
     OnWindow{.act = toggle_inbox, .on = [](const UiState& state) { return state.inbox; }, .use = Use::kRun}, kAfterLine},
    {Action::kNextMessage, Menu::kNone, "message.next", "Choose the next message", "Down", key::kDown, false, "In the inbox: the message that is due next", "",
     OnWindow{.act = step_message<1>, .use = Use::kRun}, false, KeyScope::kInbox},
    {Action::kPreviousMessage, Menu::kNone, "message.previous", "Choose the message before", "Up", key::kUp, false, "In the inbox: the message that is due before", "",
     OnWindow{.act = step_message<-1>, .use = Use::kRun}, false, KeyScope::kInbox},
    {Action::kDeliver, Menu::kNone, "message.deliver", "Deliver the chosen message", "Enter", key::kEnter, false, "The chosen message arrives now", "",
     OnMessage{to_message<sim::Deliver>}, false, KeyScope::kMessage},
    {Action::kDrop, Menu::kNone, "message.drop", "Drop the chosen message", "Del", key::kDelete, false, "The chosen message is lost", "",
     OnMessage{to_message<sim::Drop>}, false, KeyScope::kMessage},
    {Action::kDuplicate, Menu::kNone, "message.duplicate", "Duplicate the chosen message", "D", 'D', false, "A copy of the chosen message, due at the same instant", "",
     OnMessage{to_message<sim::Duplicate>}, false, KeyScope::kMessage},
    {Action::kDelay, Menu::kNone, "message.delay", "Delay the chosen message by 5 ticks", "L", 'L', false, "The chosen message is due 5 ticks later", "",
     OnMessage{delay}, false, KeyScope::kMessage},
    {Action::kHoldLink, Menu::kNone, "message.hold", "Hold or release the link of the chosen message", "K", 'K', false, "Messages from its sender to its receiver wait, or go on", "",
     OnMessage{hold_or_release}, false, KeyScope::kMessage},
    {Action::kFold, Menu::kMoreViews, "view.fold", "Fold quiet spans", "", 0, false, "Fold the sequence where there are only heartbeats", "",
     OnWindow{.act = [](App& app) { app.state().sequence.fold = !app.state().sequence.fold; app.state().sequence.shown = 0; }, .on = [](const UiState& state) { return state.sequence.fold; }}},
    {Action::kAllMessages, Menu::kMoreViews, "view.all_messages", "All messages", "", 0, false, "Show every message in the sequence", "",
     OnWindow{.act = [](App& app) { app.state().sequence.all = !app.state().sequence.all; }, .on = [](const UiState& state) { return state.sequence.all; }}},
    {Action::kCause, Menu::kMoreViews, "view.cause", "Choose the cause", "W", 'W', false, "Go from the chosen fact to its cause", "",
     OnWindow{.act = choose_cause, .why_off = why_no_cause}, kAfterLine},
    {Action::kDemo, Menu::kView, "view.demo", "Demo mode", "F11", key::kF11, false, "The picture for a class, on the whole screen", "Page Up goes back to the last bookmark, Page Down on; F11 ends it.",
     OnWindow{.act = toggle_demo, .on = [](const UiState& state) { return state.shown.has(Show::kDemo); }, .opens = Show::kDemo}, kAfterLine},
    {Action::kDemoParts, Menu::kNone, "view.demo_parts", "Ring, logs and tape", "", 0, false, "Show them in demo mode, instead of the class picture", "",
     OnWindow{.act = [](App& app) { app.state().demo.parts = !app.state().demo.parts; }, .why_off = [](App& app) { return app.lecture().now() == nullptr ? "" : tr("A lesson or a lecture has only the class picture"); }, .on = [](const UiState& state) { return state.demo.parts; }, .use = Use::kRun}},
    {Action::kNotes, Menu::kView, "view.notes", "Lecturer's notes", "F9", key::kF9, false, "What to say, the time, what comes next", "They come from the lesson.",
     OnWindow{.act = toggle_notes, .on = [](const UiState& state) { return state.shown.has(Show::kNotes); }, .opens = Show::kNotes}},
    {Action::kSecondWindow, Menu::kView, "view.second_window", "Window for the class", "", 0, false, "A second window with the picture alone; the notes stay here", "On the second screen, if there is one.",
     OnWindow{.act = toggle_second_window, .why_off = why_not_in_browser, .on = [](const UiState& state) { return state.presenter.wall; }}},
    {Action::kStartShowing, Menu::kNone, "lecture.show", "Show it to the class", "F5", key::kF5, false, "On the projector if there is one, or else on this screen", "",
     OnWindow{.act = start_showing, .why_off = [](App& app) { return in_lecture(app) ? "" : tr("No lecture is open"); }}, false, KeyScope::kRemote},
    {Action::kBlack, Menu::kNone, "lecture.black", "Black screen", "B", 'B', false, "Hide the picture from the class, or bring it back", "",
     OnWindow{.act = toggle_black, .why_off = why_no_black, .on = [](const UiState& state) { return state.presenter.black; }}, false, KeyScope::kRemote},
    {Action::kSwapScreens, Menu::kNone, "lecture.swap", "Swap screens", "", 0, false, "Your notes and the class's window change places", "",
     OnWindow{.act = [](App& app) { app.state().presenter.swap = true; }, .why_off = why_no_swap}},
    {Action::kSceneStart, Menu::kNone, "lecture.scene_start", "This step, from its start", "Home", key::kHome, false, "With notes: back to the start of this step or scene", "What you did is kept as a branch.",
     OnWindow{.act = [](App& app) { app.lecture().scene_from_start(); }, .use = Use::kRun}, false, KeyScope::kLecture},
    {Action::kLessonStart, Menu::kNone, "lecture.lesson_start", "This scene, from its start", "Ctrl+Home", key::kHome, true, "With notes: back to the first step of the lesson", "What you did is kept as a branch.",
     OnWindow{.act = [](App& app) { app.lecture().lesson_from_start(); }, .use = Use::kRun}, false, KeyScope::kLecture},
    {Action::kHealthy, Menu::kNone, "lecture.healthy", "A healthy cluster with its first leader", "", 0, false, "Back to the first leader of this run", "",
     OnWindow{.act = [](App& app) { app.lecture().healthy_cluster(); }, .use = Use::kRun}},
    {Action::kRestartClock, Menu::kNone, "lecture.clock", "Start the clock again", "", 0, false, "Start the clock again", "",
     OnWindow{.act = [](App& app) { app.lecture().start_clock(); }}},
    {Action::kInspector, Menu::kView, "view.inspector", "Right pane", "F4", key::kF4, false, "Inspect a node, its store and its disk; moments and checks", "",
     OnWindow{.act = [](App& app) { app.state().pane_open = !app.state().pane_open; }, .on = [](const UiState& state) { return state.pane_open; }, .use = Use::kRun}, kAfterLine},
    {Action::kHeartbeatReplies, Menu::kMoreViews, "view.heartbeat_replies", "Heartbeat answers", "", 0, false, "Show the answers to heartbeats", "",
     OnWindow{.act = [](App& app) { app.state().heartbeat_replies = !app.state().heartbeat_replies; }, .on = [](const UiState& state) { return state.heartbeat_replies; }}},
    {Action::kDetails, Menu::kView, "view.details", "All details", "A", 'A', false, "Mark the leader's match and next index below each log", "The dot is the match index, and the triangle is the next index.",
     OnWindow{.act = [](App& app) { app.state().details = !app.state().details; }, .on = [](const UiState& state) { return state.details; }, .use = Use::kRun}},
    {Action::kLegend, Menu::kView, "view.legend", "Legend", "K", 'K', false, "What the marks of the logs are", "",
     OnWindow{.act = [](App& app) { app.state().legend = !app.state().legend; }, .on = [](const UiState& state) { return state.legend; }, .use = Use::kRun}},
    {Action::kDark, Menu::kView, "view.dark", "Dark window", "", 0, false, "Dark theme", "The picture of demo mode has its own switch in Settings.",
     OnWindow{.act = [](App& app) { app.state().theme = &scene::dark_theme(); }, .on = [](const UiState& state) { return state.theme == &scene::dark_theme(); }}, kAfterLine},
    {Action::kLight, Menu::kView, "view.light", "Light window", "", 0, false, "Light theme", "",
     OnWindow{.act = [](App& app) { app.state().theme = &scene::light_theme(); }, .on = [](const UiState& state) { return state.theme == &scene::light_theme(); }}},
    {Action::kProjector, Menu::kView, "view.projector", "Projector", "", 0, false, "Projector theme: larger, stronger lines", "",
     OnWindow{.act = [](App& app) { app.state().theme = &scene::projector_theme(); }, .on = [](const UiState& state) { return state.theme == &scene::projector_theme(); }}},
    {Action::kLanguageAndSize, Menu::kView, "view.language", "Language and size", "", 0, false, "Choose the language and the size of the text", "",
     OnWindow{.act = open_submenu<Menu::kLanguageAndSize>}, kAfterLine},
    {Action::kEnglish, Menu::kLanguageAndSize, "view.english", "English", "", 0, false, "English words", "",
     OnWindow{.act = [](App& app) { app.state().language = words::Language::kEnglish; }, .on = [](const UiState& state) { return state.language == words::Language::kEnglish; }}, kAfterLine},
    {Action::kChinese, Menu::kLanguageAndSize, "view.chinese", "中文", "", 0, false, "Chinese words", "",
     OnWindow{.act = [](App& app) { app.state().language = words::Language::kChinese; }, .why_off = [](App& app) { return app.look().why_no_chinese(); }, .on = [](const UiState& state) { return state.language == words::Language::kChinese; }}},
    {Action::kLarger, Menu::kLanguageAndSize, "view.larger", "Larger", "Ctrl++", key::kEqual, true, "Larger text and shapes, up to 300 %", "",
     OnWindow{.act = [](App& app) { app.look().larger(); }}, kAfterLine},
    {Action::kSmaller, Menu::kLanguageAndSize, "view.smaller", "Smaller", "Ctrl+−", key::kMinus, true, "Smaller text and shapes, down to 75 %", "",
     OnWindow{.act = [](App& app) { app.look().smaller(); }}},
    {Action::kNaturalSize, Menu::kLanguageAndSize, "view.natural", "Natural size", "Ctrl+0", key::k0, true, "Back to 100 %", "",
     OnWindow{.act = [](App& app) { app.state().scale = 1; }}},
    {Action::kSettings, Menu::kView, "view.settings", "Settings…", "Ctrl+,", ',', true, "Theme, size, language, motion", "They are kept for the next start.",
     OnWindow{.act = open_settings}},
    {Action::kLessons, Menu::kLesson, "lesson.list", "Lessons…", "F2", key::kF2, false, "The lessons that come with the program", "",
     OnWindow{.act = [](App& app) { app.guide().toggle_list(); }, .opens = Show::kLessonList}},
    {Action::kMakeLesson, Menu::kLesson, "lesson.make", "Make a lesson of this run", "", 0, false, "Turn this run into a lesson, or edit the open lesson", "",
     OnWindow{.act = open_story, .opens = Show::kStory}},
    {Action::kLessonGoOn, Menu::kLesson, "lesson.go_on", "Go on where you were", "", 0, false, "Open the lesson that you have begun, at its step", "",
     OnWindow{.act = go_on_with_lesson, .why_off = why_nothing_begun}},
    {Action::kAskAgain, Menu::kLesson, "lesson.ask_again", "Ask again", "", 0, false, "Questions that you have answered wrong, after some days", "Each comes back after 1 day, then after 3, 7 and 21.",
     OnWindow{.act = ask_again, .why_off = why_nothing_to_ask}},
    {Action::kThisLesson, Menu::kLesson, "lesson.this", "This lesson", "", 0, false, "Move through the open lesson", "",
     OnWindow{.act = open_submenu<Menu::kThisLesson>, .within = Show::kLesson}, kAfterLine},
    {Action::kLessonNext, Menu::kThisLesson, "lesson.menu_next", "Next step", "Page Down", 0, false, "Continue the lesson", "A prediction is skipped, an open task is shown.",
     OnWindow{.act = [](App& app) { if (!app.lecture().turn(true)) app.guide().next(); }, .within = Show::kLesson}, kAfterLine},
    {Action::kLessonFollowing, Menu::kThisLesson, "lesson.menu_following", "Next lesson", "", 0, false, "Open the lesson that follows", "",
     OnWindow{.act = [](App& app) { app.guide().next_lesson(); }, .within = Show::kLesson}},
    {Action::kLessonBack, Menu::kThisLesson, "lesson.menu_back", "Previous step", "Page Up", 0, false, "Go to the previous step and its moment", "",
     OnWindow{.act = [](App& app) { if (!app.lecture().turn(false)) app.guide().back(); }, .within = Show::kLesson}},
    {Action::kLessonHint, Menu::kThisLesson, "lesson.menu_hint", "Hint", "", 0, false, "Show the hint of this step, or hide it", "",
     OnWindow{.act = [](App& app) { app.guide().toggle_hint(); }, .within = Show::kLesson}},
    {Action::kLessonReturn, Menu::kThisLesson, "lesson.menu_return", "Back to the lesson", "", 0, false, "Go to the lesson's current step", "What you did is kept as a branch.",
     OnWindow{.act = [](App& app) { app.guide().return_to_lesson(); }, .within = Show::kLesson}},
    {Action::kLessonOwnRun, Menu::kThisLesson, "lesson.menu_own_run", "The lesson's own run", "", 0, false, "Play the lesson up to here with its own answers", "Your run is kept as a branch.",
     OnWindow{.act = [](App& app) { app.guide().own_run(); }, .within = Show::kLesson}},
    {Action::kLessonInside, Menu::kThisLesson, "lesson.menu_inside", "Look inside with Step", "", 0, false, "Open the event that the lesson was about", "This closes the lesson, and opens its own run.",
     OnWindow{.act = [](App& app) { app.guide().look_inside(); }, .why_off = [](App& app) { return app.guide().why_not_inside(); }}},
    {Action::kLessonClose, Menu::kThisLesson, "lesson.menu_close", "Close the lesson", "", 0, false, "Close the lesson; the run stays", "",
     OnWindow{.act = [](App& app) { app.guide().close(); }, .within = Show::kLesson}, kAfterLine},
    {Action::kEndLecture, Menu::kLesson, "lecture.end", "End the lecture", "", 0, false, "Close the playlist and the notes. The run stays", "",
     OnWindow{.act = [](App& app) { app.lecture().end(); }, .why_off = [](App& app) { return app.state().shown.has(Show::kNotes) ? "" : app.state().shown.why_missing(Show::kLecture); }}},
    {Action::kHandIn, Menu::kLesson, "lesson.hand_in", "Hand in…", "", 0, false, "Write your answers to a file for your lecturer", "Nothing is sent anywhere.",
     OnWindow{.act = ask_what_to_hand_in, .why_off = why_nothing_learnt}, kAfterLine},
    {Action::kRoom, Menu::kLesson, "room.open", "Open a room…", "", 0, false, "Let the class vote with its phones", "While a room is open, this shows its buttons.",
     OnWindow{.act = [](App& app) { open_dialog(app, Dialog::kRoom, usual_room()); }}},
    {Action::kRoomCode, Menu::kNone, "room.code", "Show the code", "J", 'J', false, "Show the room's QR code on the wall, or put it away", "",
     OnWindow{.act = [](App& app) { app.classroom().switch_code(); }, .why_off = [](App& app) { return app.classroom().why_closed(); }}},
    {Action::kVoteAgain, Menu::kNone, "room.again", "Vote again", "Q", 'Q', false, "The class talks it over, and votes a second time", "",
     OnWindow{.act = [](App& app) { app.classroom().vote_again(); }, .why_off = [](App& app) { return app.classroom().why_no_second_vote(); }}},
    {Action::kGremlins, Menu::kNone, "room.gremlins", "Gremlins", "Z", 'Z', false, "For 30 seconds, each phone may crash one node or cut one link", "",
     OnWindow{.act = [](App& app) { app.classroom().switch_game(room::GameKind::kGremlins); }, .why_off = [](App& app) { return app.classroom().why_no_game(); }, .opens = Show::kGame}},
    {Action::kHandOver, Menu::kNone, "room.hand_over", "Hand over", "O", 'O', false, "Let one phone steer the cluster, or take it back", "",
     OnWindow{.act = [](App& app) { app.classroom().switch_game(room::GameKind::kSteering); }, .why_off = [](App& app) { return app.classroom().why_no_game(); }, .opens = Show::kGame}},
    {Action::kSaveTallies, Menu::kNone, "room.tallies", "Save the tallies…", "", 0, false, "Write the votes for each answer to a CSV file", "",
     OnWindow{.act = [](App& app) { ask_where_to_write(app.state(), Writing::kTallies, "tallies.csv"); }, .why_off = [](App& app) { return app.classroom().has_tallies() ? "" : tr("Nobody has voted yet"); }}},
    {Action::kCloseRoom, Menu::kNone, "room.close", "Close the room", "", 0, false, "The room forgets its phones and their votes", "",
     OnWindow{.act = [](App& app) { app.classroom().close(); app.state().dialog.open = Dialog::kNone; }, .why_off = [](App& app) { return app.classroom().why_closed(); }}},
    {Action::kPractice, Menu::kLesson, "practice.open", "Practice", "", 0, false, "One fresh problem about logs after another", "",
     OnWindow{.act = [](App& app) { app.practise(1); }, .opens = Show::kPractice}},
    {Action::kPuzzles, Menu::kLesson, "puzzle.list", "Puzzles…", "F7", key::kF7, false, "Small clusters in which you are the fault", "",
     OnWindow{.act = [](App& app) { app.puzzling().toggle_list(); }, .opens = Show::kPuzzleList}, kAfterLine},
    {Action::kThisPuzzle, Menu::kLesson, "puzzle.this", "This puzzle", "", 0, false, "Go back in the open puzzle, or get a hint", "",
     OnWindow{.act = open_submenu<Menu::kThisPuzzle>, .within = Show::kPuzzle}},
    {Action::kPuzzleNext, Menu::kThisPuzzle, "puzzle.menu_next", "Next puzzle", "", 0, false, "Open the puzzle that follows", "",
     OnWindow{.act = [](App& app) { app.puzzling().next(); }, .within = Show::kPuzzle}},
    {Action::kPuzzleBack, Menu::kThisPuzzle, "puzzle.menu_back", "One move back", "", 0, false, "Take the last move back", "",
     OnWindow{.act = [](App& app) { app.puzzling().step_back(); }, .within = Show::kPuzzle}},
    {Action::kPuzzleAgain, Menu::kThisPuzzle, "puzzle.menu_again", "Begin the puzzle again", "", 0, false, "Take all moves back", "",
     OnWindow{.act = [](App& app) { app.puzzling().start_again(); }, .within = Show::kPuzzle}},
    {Action::kPuzzleHint, Menu::kThisPuzzle, "puzzle.menu_hint", "Hint for the puzzle", "", 0, false, "Show the next hint. The last one says how many moves are left", "",
     OnWindow{.act = [](App& app) { app.puzzling().hint(); }, .within = Show::kPuzzle}},
    {Action::kPuzzleCopy, Menu::kThisPuzzle, "puzzle.menu_copy", "Copy the moves", "", 0, false, "Copy the moves so far as text", "Paste them into this puzzle's console to repeat them.",
     OnWindow{.act = copy_moves, .within = Show::kPuzzle}},
    {Action::kPuzzleClose, Menu::kThisPuzzle, "puzzle.menu_close", "Close the puzzle", "", 0, false, "Close the puzzle; the run stays", "",
     OnWindow{.act = [](App& app) { app.puzzling().close(); }, .within = Show::kPuzzle}},
    {Action::kPalette, Menu::kHelp, "help.palette", "Find a command…", "Ctrl+P", 'P', true, "Type to find any command", "",
     OnWindow{.act = open_palette}},
    {Action::kManual, Menu::kHelp, "help.manual", "Manual", "", 0, false, "First steps, how to teach and debug, and the reference", "",
     OnWindow{.act = [](App& app) { open_dialog(app, Dialog::kManual); }}},
    {Action::kWelcome, Menu::kHelp, "help.welcome", "Welcome", "F1", key::kF1, false, "Choose again: learn, teach a class or play", "",
     OnWindow{.act = toggle_welcome}},
    {Action::kTour, Menu::kHelp, "help.tour", "Tour of the window", "", 0, false, "What is where, in seven steps", "",
     OnWindow{.act = begin_tour, .use = Use::kRun}},
    {Action::kKeys, Menu::kHelp, "help.keys", "Keys", "", 0, false, "Every key", "",
     OnWindow{.act = open_keys}},
    {Action::kMenuEntry, Menu::kHelp, "file.menu_entry", "Add to the menu…", "", 0, false, "Start Raftarium from the desktop's menu, and open recordings with a double click", "",
     OnWindow{.act = [](App& app) { show_dialog(app.state(), Dialog::kMenuEntry); }, .why_off = why_no_menu_entry}, kAfterLine},
    {Action::kEscape, Menu::kNone, "escape", "Close, or clear the selection", "Esc", key::kEscape, false, "", "",
     OnWindow{.act = escape}},
});
// clang-format on

std::map<int, std::string>& key_names() {
  static std::map<int, std::string> names;
  return names;
}

}  // namespace

std::span<const ActionInfo> action_table() { return kTable; }

const ActionInfo& info(Action action) {
  for (const ActionInfo& row : kTable) {
    if (row.action == action) return row;
  }
  return kTable.back();
}

void copy_link_with(App& app, const std::string& sentence) {
  // The dialog covers the notice, so it repeats the reason.
  const auto offer_a_file = [&app](const std::string& why) {
    app.files().save_under_another_name();
    app.state().notice = app.state().dialog.error = why;
  };
  if (const Status may = session::check_for_link(app.session().recording()); !may)
    return offer_a_file(may.error().message);
  const std::string page = page_address(app.look().settings().page);
  if (kInBrowser && page.empty()) {
    return offer_a_file(
        tr("This page is on your disk, so a link would not work for others: send them the run as a "
           "file"));
  }
  const std::string link =
      session::link_to(page, app.session().recording(), app.session().position(), sentence);
  if (link.size() > session::kLongestLink) {
    return offer_a_file(
        tr("This run is too long for a link ({1} characters): save it as a file", link.size()));
  }
  ImGui::SetClipboardText(link.c_str());
  app.state().notice = page.empty() ? tr("Copied. To open it: raftarium \"LINK\"")
                                    : tr("The link to this moment is copied");
}

std::string key_of(const ActionInfo& row) {
  // Browsers reserve Ctrl+N, so app/front_ends/web/input.cc uses F8 instead.
  if (kInBrowser && row.action == Action::kNewRun) return "F8";
  const auto named = row.keys.empty() ? key_names().end() : key_names().find(row.code);
  constexpr std::string_view kControl = "Ctrl+";
  const bool renamed = named != key_names().end() && !named->second.empty();
  if (!row.keys.starts_with(kControl)) return renamed ? named->second : std::string(row.keys);
  return control_name() + (renamed ? named->second : std::string(row.keys.substr(kControl.size())));
}

std::string& control_name() {
  static std::string name = "Ctrl+";
  return name;
}

void name_key(int code, std::string keys) { key_names()[code] = std::move(keys); }

std::optional<Action> action_of_key(int code, bool control, const KeyScopes& scopes) {
  const auto active = [&](KeyScope scope) {
    return scope == KeyScope::kAlways || (scope == KeyScope::kStepping && scopes.stepping) ||
           (scope == KeyScope::kMessage && scopes.message) ||
           (scope == KeyScope::kInbox && scopes.inbox) ||
           (scope == KeyScope::kCompare && scopes.compare) ||
           (scope == KeyScope::kLecture && scopes.lecture) ||
           (scope == KeyScope::kRemote && scopes.remote);
  };
  std::optional<Action> found;
  KeyScope best = KeyScope::kAlways;
  for (const ActionInfo& row : kTable) {
    if (row.code == 0 || row.code != code || row.control != control || !active(row.scope)) continue;
    if (found && row.scope <= best) continue;
    found = row.action;
    best = row.scope;
  }
  return found;
}

}  // namespace ui
