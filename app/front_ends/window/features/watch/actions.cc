#include "app/front_ends/window/features/watch/actions.h"

#include <array>

#include "app/explaining/explain/causes.h"
#include "app/explaining/explain/first_start.h"
#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/common/message_actions.h"
#include "app/front_ends/window/common/scripted_run.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/features/watch/node_actions.h"
#include "app/front_ends/window/features/watch/panels/what_if_pane.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/outside.h"
#include "app/pictures/desk_picture/fact_sign.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/session/own_program.h"

namespace ui {

namespace {

void write_a_key(Common& app) {
  UiState& state = app.state();
  state.console.text.clear();
  state.console.focus = true;
  state.welcome_open = false;
}

// Selects the message `by` places after the selected one.
template <int by>
void step_message(Common& app) {
  app.state().selected = message_after(app.view(), app.state().selected, by);
}

void toggle_inbox(Common& app) {
  UiState& state = app.state();
  state.inbox = !state.inbox;
  if (!state.inbox) return;
  state.playing = false;
  show_view(state, state.stage_view == StageView::kSequence ? StageView::kRing : state.stage_view);
  if (chosen_message(state.selected, app.view()) == nullptr) step_message<1>(app);
}

void find_cause(Common& app) {
  if (app.part<Asking>().ask_or_walk_back()) return;
  const auto& facts = app.playback().run().facts();
  const sim::Fact* fact = analysis::find_fact(facts, app.state().selected.fact);
  const sim::Fact* cause = fact == nullptr ? nullptr : analysis::find_fact(facts, fact->cause);
  if (cause == nullptr) {
    app.state().notice = tr("Its cause is not among the events that are still in memory");
    return;
  }
  app.state().selected = explain::target_of(*cause);
}

void toggle_faults(Common& app) {
  UiState& state = app.state();
  if (state.tabbed) state.page = state.faults_open ? Page::kNode : Page::kFaults;
  state.faults_open = !state.faults_open;
  if (state.tabbed && state.faults_open) state.pane_open = true;
}

void ask_for_branch(Common& app) { open_dialog(app, Dialog::kBranches); }

void ask_what_to_search(Common& app) {
  app.state().own<WatchState>().search.told.clear();
  open_dialog(app, Dialog::kSearch);
}

std::string why_no_search(Common& app) {
  if (std::string why = why_not_here(); !why.empty()) return why;
  return session::program_of(app.session()) != nullptr
             ? tr("The search only works with the built-in core")
             : "";
}

// Marks and branches would end with the trial.
std::string why_not_in_trial(Common& app) {
  return app.commands().script().in_trial() ? tr("Apply this trial first, or press Esc") : "";
}

// A lesson or a puzzle may ask what is decided next.
std::string why_no_decisions(Common& app) {
  const SessionRun& run = app.playback().own_run();
  return run.lesson != nullptr || run.puzzle != nullptr
             ? tr("That would give answers away. Close the lesson or puzzle first")
             : "";
}

std::string why_one_branch(Common& app) {
  return app.session().branches() > 1
             ? ""
             : tr("There is only one branch. Go back in time and act to make another");
}

std::string why_not_slower(Common& app) {
  return app.state().speed == 0 ? tr("This is the slowest") : "";
}

std::string why_not_faster(Common& app) {
  return app.state().speed + 1 == static_cast<int>(kSpeeds.size()) ? tr("This is the fastest") : "";
}

std::string why_no_cause(Common& app) {
  return app.part<Asking>().has_subject() || app.state().selected.kind == scene::Target::Kind::kFact
             ? ""
             : tr("Point at a value first, or choose a fact in the sequence, the events or the "
                  "checks");
}

void undo(Common& app) { app.playback().undo(); }
void redo(Common& app) { app.playback().redo(); }
std::string why_no_undo(Common& app) {
  const bool has_action = app.session().can_undo() && !explain::has_only_settings(app.session());
  return has_action ? "" : tr("Nothing to undo");
}
std::string why_no_redo(Common& app) {
  return app.session().can_redo() ? "" : tr("Nothing to redo");
}

// Each row has two lines: first the key and the texts, then the effect and `why_off`.
// clang-format off
constexpr auto kWatchActions = std::to_array<ActionInfo>({
    {action::kPlayPause, Menu::kSession, 180, tr_later("Play or pause"), "Space", key::kSpace, false, tr_later("Start or stop time"), tr_later("Nothing moves while time is stopped."),
     OnWindow{.act = [](Common& app) { app.state().playing = !app.state().playing; app.state().notice.clear(); }, .use = Use::kRun, .needs_run = true}},
    {action::kGoTo, Menu::kSession, 190, tr_later("Go to"), "", 0, false, tr_later("Move in time"), "",
     OnWindow{.use = Use::kRun, .submenu = Menu::kGoTo}},
    {action::kOneEvent, Menu::kGoTo, 270, tr_later("One event"), "Right", key::kRight, false, tr_later("One event: the next delivery, tick or disk sync"), tr_later("In Step, its key is Shift+Right."),
     OnWindow{.act = [](Common& app) { app.playback().one_event(); }, .use = Use::kRun, .needs_run = true}},
    {action::kOneTick, Menu::kGoTo, 280, tr_later("One tick"), "T", 'T', false, tr_later("One tick: everything within one unit of Raft's clock"), tr_later("Stops time if it is running."),
     OnWindow{.act = [](Common& app) { app.playback().play_tick(); }, .use = Use::kRun, .needs_run = true}},
    {action::kEventBack, Menu::kGoTo, 290, tr_later("One event back"), "Left", key::kLeft, false, tr_later("One event back"), tr_later("The future is kept. Acting here makes a new branch."),
     OnWindow{.act = [](Common& app) { app.playback().event_back(); }, .use = Use::kRun}},
    {action::kTickBack, Menu::kGoTo, 300, tr_later("One tick back"), "Down", key::kDown, false, tr_later("Back to the previous tick"), "",
     OnWindow{.act = [](Common& app) { app.playback().tick_back(); }, .use = Use::kRun}},
    {action::kNextDecision, Menu::kGoTo, 303, tr_later("Next decision"), "", 0, false, tr_later("To the next decision that matters: a key moment, a refusal or a fault"), "",
     OnWindow{.act = [](Common& app) { app.playback().go_to_decision(true); }, .why_off = why_no_decisions, .use = Use::kRun, .needs_run = true}},
    {action::kPreviousDecision, Menu::kGoTo, 306, tr_later("Previous decision"), "", 0, false, tr_later("To the previous decision that matters"), "",
     OnWindow{.act = [](Common& app) { app.playback().go_to_decision(false); }, .why_off = why_no_decisions, .use = Use::kRun}},
    {action::kToStart, Menu::kGoTo, 310, tr_later("To the beginning"), "Home", key::kHome, false, tr_later("Back to tick 0"), "",
     OnWindow{.act = [](Common& app) { app.playback().go_to(session::AtEvent{0}); }, .use = Use::kRun}, kAfterLine},
    {action::kToTip, Menu::kGoTo, 320, tr_later("To the tip"), "End", key::kEnd, false, tr_later("To the end of this branch, where time goes on"), "",
     OnWindow{.act = [](Common& app) { app.state().own<WatchState>().sequence.follow = true; app.playback().go_to(session::AtEnd{}); }, .use = Use::kRun}},
    {action::kPreviousElection, Menu::kGoTo, 350, tr_later("Previous election"), "", 0, false, tr_later("To the previous election"), "",
     OnWindow{.act = [](Common& app) { app.playback().go_to_previous(session::Landmark::kElection, tr_later("No earlier election")); }, .use = Use::kRun}},
    {action::kNextElection, Menu::kGoTo, 360, tr_later("Next election"), "", 0, false, tr_later("To the next election, as far as the tip"), "",
     OnWindow{.act = [](Common& app) { app.playback().go_to_next(session::Landmark::kElection, tr_later("No later election")); }, .use = Use::kRun}},
    {action::kBookmark, Menu::kSession, 370, tr_later("Bookmark here"), "M", 'M', false, tr_later("Mark this moment"), tr_later("Page Up and Page Down go from mark to mark."),
     OnWindow{.act = [](Common& app) { app.playback().bookmark(); }, .why_off = why_not_in_trial, .needs = Needs::kActing, .use = Use::kRun}, kAfterLine},
    {action::kCaption, Menu::kSession, 380, tr_later("Add a caption…"), "", 0, false, tr_later("Add a sentence for this moment"), "",
     OnWindow{.act = [](Common& app) { app.state().own<WatchState>().marks = {}; open_dialog(app, Dialog::kCaption, ""); }, .why_off = why_not_in_trial, .needs = Needs::kActing, .use = Use::kCaption}},
    {action::kUndo, Menu::kSession, 390, tr_later("Undo"), "Ctrl+Z", 'Z', true, tr_later("Take back the last command, bookmark or caption"), tr_later("A scenario gets its old text back. A live run gets a new branch, and keeps the old one."),
     OnWindow{.act = undo, .why_off = why_no_undo, .needs = Needs::kActing, .use = Use::kUndo}, kAfterLine},
    {action::kRedo, Menu::kSession, 400, tr_later("Redo"), "Ctrl+Y", 'Y', true, tr_later("Back to where undo began"), "",
     OnWindow{.act = redo, .why_off = why_no_redo, .needs = Needs::kActing, .use = Use::kUndo}},
    {action::kNextBranch, Menu::kNone, 420, tr_later("Next branch"), "N", 'N', false, tr_later("Open the next branch of this run"), tr_later("Each is a future that was tried."),
     OnWindow{.act = [](Common& app) { app.playback().open_next_branch(); }, .why_off = why_one_branch, .needs = Needs::kActing, .use = Use::kRun}},
    {action::kBranches, Menu::kSession, 430, tr_later("Branches…"), "Ctrl+B", 'B', true, tr_later("All futures of this run: open, name, delete"), "",
     OnWindow{.act = ask_for_branch, .why_off = why_not_in_trial, .needs = Needs::kActing, .use = Use::kRun}},
    {action::kFaults, Menu::kSession, 440, tr_later("Faults…"), "F3", key::kF3, false, tr_later("Faults: links, network, nodes"), "",
     OnWindow{.act = toggle_faults, .on = [](const UiState& state) { return state.faults_open; }, .needs = Needs::kActing, .use = Use::kRun}, kAfterLine},
    {action::kWhatIf, Menu::kNone, 445, tr_later("What if…"), "", 0, false, tr_later("Change the world, or switch off a rule"), "",
     OnWindow{.act = [](Common& app) { app.state().own<WhatIfPane>().open = true; }, .why_off = [](Common& app) { return offers_what_if(app.state()) ? "" : tr("Only Watch and the class picture have this sheet"); }, .needs = Needs::kActing, .use = Use::kCommand}},
    {action::kOptions, Menu::kSession, 450, tr_later("Raft's options…"), "", 0, false, tr_later("Pre-vote, check-quorum, timeouts and log compaction"), "",
     OnWindow{.act = [](Common& app) { open_dialog(app, Dialog::kOptions); }, .needs = Needs::kActing, .use = Use::kOptions}},
    {action::kSearch, Menu::kSession, 460, tr_later("Search…"), "", 0, false, tr_later("Try everything that can happen to a small cluster"), tr_later("The result opens as a run."),
     OnWindow{.act = ask_what_to_search, .why_off = why_no_search, .needs = Needs::kActing, .use = Use::kOtherRun}},
    {action::kCompare, Menu::kNone, 530, tr_later("Compare with another branch"), "V", 'V', false, tr_later("This branch and another side by side, at the same tick"), tr_later("Again: the next branch; Esc ends it."),
     OnWindow{.act = [](Common& app) { app.playback().compare_with_next(); }, .why_off = why_one_branch, .needs = Needs::kActing, .use = Use::kRun, .opens = Show::kComparison}, kAfterLine},
    {action::kFirstDifference, Menu::kNone, 540, tr_later("Go to the first difference"), "N", 'N', false, tr_later("While comparing two branches: go to where they first differ"), "",
     OnWindow{.act = [](Common& app) { app.playback().go_to_first_difference(); }, .use = Use::kRun, .within = Show::kComparison}, false, KeyScope::kCompare},
    {action::kSlower, Menu::kNone, 550, tr_later("Slower"), "−", key::kMinus, false, tr_later("Half the speed"), "",
     OnWindow{.act = [](Common& app) { --app.state().speed; }, .why_off = why_not_slower}},
    {action::kFaster, Menu::kNone, 560, tr_later("Faster"), "+", key::kEqual, false, tr_later("Twice the speed"), "",
     OnWindow{.act = [](Common& app) { ++app.state().speed; }, .why_off = why_not_faster}},
    {action::kSkipIdle, Menu::kGoTo, 570, tr_later("Skip idle time"), "", 0, false, tr_later("Pass quickly over the time in which the cluster only waits for a timer"), "",
     OnWindow{.act = [](Common& app) { app.state().skips_idle = !app.state().skips_idle; }, .on = [](const UiState& state) { return state.skips_idle; }, .use = Use::kRun}},
    {action::kPropose, Menu::kNone, 580, tr_later("Write a key…"), "/", key::kSlash, false, tr_later("To the console: put x 1 writes a key"), tr_later("A client sends it to the leader."),
     OnWindow{.act = write_a_key, .needs = Needs::kActing, .use = Use::kRun}, kAfterLine},
    {action::kHeal, Menu::kNone, 590, tr_later("Heal all links"), "H", 'H', false, tr_later("Restore all links and release held messages"), "",
     OnCluster{heal, why_no_heal}},
    {action::kCrashOrRestart, Menu::kNone, 600, tr_later("Crash or restart the chosen node"), "C", 'C', false, tr_later("Crash the chosen node, or restart it from its disk"), tr_later("A crash loses what the disk has not synced."),
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Crash it"), tr_later("Crash {1}")}, .command = offered<&Offers::crash_or_restart>, .back = {tr_later("Restart it"), tr_later("Restart {1}")}, .goes_back = is_stopped}, kAfterLine},
    {action::kPauseOrResume, Menu::kNone, 610, tr_later("Pause or resume the chosen node"), "P", 'P', false, tr_later("Pause the chosen node, or resume it. It keeps its memory"), "",
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Pause it"), tr_later("Pause {1}")}, .command = offered<&Offers::pause_or_resume>, .why_off = why_not_offered<&Offers::pause_or_resume>, .back = {tr_later("Resume it"), tr_later("Resume {1}")}, .goes_back = is_paused}},
    {action::kCampaign, Menu::kNone, 620, tr_later("Start an election at the chosen node"), "E", 'E', false, tr_later("The chosen node starts an election now"), tr_later("As if its election timer had fired."),
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Start an election"), tr_later("Start an election at {1}")}, .command = offered<&Offers::campaign>, .why_off = why_not_offered<&Offers::campaign>}},
    {action::kTransfer, Menu::kNone, 630, tr_later("Hand leadership to the chosen node"), "L", 'L', false, tr_later("The leader hands leadership to the chosen node"), tr_later("It brings the node up to date, then asks it to start an election."),
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Hand leadership to it"), tr_later("Hand leadership to {1}")}, .command = to_node<sim::Transfer>, .why_off = why_no_transfer}},
    {action::kCompactLog, Menu::kNone, 640, tr_later("Compact the logs"), "G", 'G', false, tr_later("The nodes drop applied entries from their logs"), tr_later("A follower that lacks them then needs a snapshot."),
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Compact the logs"), tr_later("Compact the logs")}, .command = compact_logs, .why_off = why_no_compaction, .any_node = true}},
    {action::kCutOff, Menu::kNone, 650, tr_later("Cut off the chosen node"), "X", 'X', false, tr_later("Cut the chosen node off from all others"), "",
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Cut it off"), tr_later("Cut {1} off")}, .command = cut_off}},
    {action::kTimer, Menu::kNone, 660, tr_later("Let the timer of the chosen node fire"), "F", 'F', false, tr_later("The election timer of the chosen node fires at its next tick"), tr_later("It then starts an election, if it is allowed to."),
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Let its timer fire"), tr_later("Let {1}'s timer fire")}, .command = fire_timer, .why_off = why_no_timer}},
    {action::kForgetLeader, Menu::kNone, 670, tr_later("Make the chosen node forget its leader"), "", 0, false, tr_later("The chosen node no longer knows its leader"), tr_later("With check-quorum it may vote sooner then."),
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Make it forget its leader"), tr_later("Make {1} forget its leader")}, .command = to_node<sim::ForgetLeader>, .why_off = why_follows_nobody}},
    {action::kReadIndex, Menu::kNone, 680, tr_later("Ask the chosen node for a read index"), "", 0, false, tr_later("Ask which index a read has to wait for"), tr_later("A follower asks its leader."),
     OnNode{.page = NodePage::kFirst, .words = {tr_later("Ask it for a read index"), tr_later("Ask {1} for a read index")}, .command = read_index, .why_off = why_no_direct_call}, kAfterLine},
    {action::kCrashBeforeSync, Menu::kNone, 690, tr_later("Crash the chosen node before its next sync"), "", 0, false, tr_later("It crashes when its next write is not yet stored"), tr_later("What it wrote is lost."),
     OnNode{.page = NodePage::kCrash, .words = {tr_later("Crash it before its next sync"), tr_later("Crash {1} before its next sync")}, .command = crash<sim::CrashPoint::kBeforeSync>, .why_off = why_not_running}},
    {action::kCrashAfterSync, Menu::kNone, 700, tr_later("Crash the chosen node after its next sync"), "", 0, false, tr_later("It crashes when its next write is stored, before it acknowledges it"), "",
     OnNode{.page = NodePage::kCrash, .words = {tr_later("Crash it after its next sync"), tr_later("Crash {1} after its next sync")}, .command = crash<sim::CrashPoint::kAfterSync>, .why_off = why_not_running}},
    {action::kCrashMidApply, Menu::kNone, 710, tr_later("Crash the chosen node while it applies"), "", 0, false, tr_later("It crashes when its next apply is written and not stored"), "",
     OnNode{.page = NodePage::kCrash, .words = {tr_later("Crash it while it applies"), tr_later("Crash {1} while it applies")}, .command = crash<sim::CrashPoint::kMidApply>, .why_off = why_not_running}},
    {action::kCrashLoseDisk, Menu::kNone, 720, tr_later("Crash the chosen node and lose its disk"), "", 0, false, tr_later("It crashes and comes back with an empty disk"), tr_later("Raft does not allow such a node to keep its name."),
     OnNode{.page = NodePage::kCrash, .words = {tr_later("Crash it and lose its disk"), tr_later("Crash {1} and lose its disk")}, .command = crash<sim::CrashPoint::kNow, sim::Lose::kDisk>, .why_off = why_not_running}, kAfterLine},
    {action::kDiskFull, Menu::kNone, 730, tr_later("Fill the disk of the chosen node"), "", 0, false, tr_later("Nothing more can be written"), "",
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Fill its disk"), tr_later("Fill {1}'s disk")}, .command = disk<sim::DiskFaultKind::kFull>}},
    {action::kDiskWriteError, Menu::kNone, 740, tr_later("Let the disk of the chosen node fail a write"), "", 0, false, tr_later("The next write fails"), "",
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Let its disk fail a write"), tr_later("Let {1}'s disk fail a write")}, .command = disk<sim::DiskFaultKind::kWriteError>}},
    {action::kDiskSyncError, Menu::kNone, 750, tr_later("Let the disk of the chosen node fail a sync"), "", 0, false, tr_later("The next sync fails"), tr_later("The data may or may not be on the disk."),
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Let its disk fail a sync"), tr_later("Let {1}'s disk fail a sync")}, .command = disk<sim::DiskFaultKind::kSyncError>}},
    {action::kDiskReadError, Menu::kNone, 760, tr_later("Let the disk of the chosen node fail reads"), "", 0, false, tr_later("The next read fails"), "",
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Let its disk fail a read"), tr_later("Let {1}'s disk fail a read")}, .command = disk<sim::DiskFaultKind::kReadError>}},
    {action::kDiskMisdirect, Menu::kNone, 770, tr_later("Let the disk of the chosen node write to a wrong place"), "", 0, false, tr_later("The next write goes to a wrong place"), "",
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Let its disk write to a wrong place"), tr_later("Let {1}'s disk write to a wrong place")}, .command = disk<sim::DiskFaultKind::kMisdirect>}},
    {action::kDiskLie, Menu::kNone, 780, tr_later("Let the disk of the chosen node lie about syncs"), "", 0, false, tr_later("It says that data is stored before it is"), tr_later("A crash shows it."),
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Let its disk lie about syncs"), tr_later("Let {1}'s disk lie about syncs")}, .command = disk<sim::DiskFaultKind::kLie>}},
    {action::kDiskRotEntry, Menu::kNone, 790, tr_later("Rot the newest entry on the disk of the chosen node"), "", 0, false, tr_later("The newest stored entry rots"), tr_later("Nobody sees it until it is read."),
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Rot its newest entry"), tr_later("Rot {1}'s newest entry")}, .command = rot_entry, .why_off = why_no_entry}, kAfterLine},
    {action::kDiskRotVote, Menu::kNone, 800, tr_later("Rot term and vote on the disk of the chosen node"), "", 0, false, tr_later("Term and vote rot"), tr_later("Nobody sees it until they are read."),
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Rot its term and vote"), tr_later("Rot {1}'s term and vote")}, .command = disk<sim::DiskFaultKind::kRotVote>}},
    {action::kDiskRotKey, Menu::kNone, 810, tr_later("Rot a key on the disk of the chosen node"), "", 0, false, tr_later("The first key of its store rots"), tr_later("Nobody sees it until it is read."),
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Rot a key of its store"), tr_later("Rot a key of {1}'s store")}, .command = rot_key, .why_off = why_no_key}},
    {action::kDiskOk, Menu::kNone, 820, tr_later("Mend the disk of the chosen node"), "", 0, false, tr_later("Its disk works again"), tr_later("Rotten data stays rotten."),
     OnNode{.page = NodePage::kDisk, .words = {tr_later("Mend its disk"), tr_later("Mend {1}'s disk")}, .command = disk<sim::DiskFaultKind::kOk>}, kAfterLine},
    {action::kMakeVoter, Menu::kNone, 830, tr_later("Make the chosen node a voter"), "", 0, false, tr_later("The leader proposes that the chosen node votes"), "",
     OnNode{.page = NodePage::kMembers, .words = {tr_later("Make it a voter"), tr_later("Make {1} a voter")}, .command = change<raft::ConfChangeType::kAddNode>, .why_off = why_no_new_voter}},
    {action::kMakeLearner, Menu::kNone, 840, tr_later("Make the chosen node a learner"), "", 0, false, tr_later("The leader proposes that the chosen node gets entries but no vote"), "",
     OnNode{.page = NodePage::kMembers, .words = {tr_later("Make it a learner"), tr_later("Make {1} a learner")}, .command = change<raft::ConfChangeType::kAddLearner>, .why_off = why_no_new_learner}},
    {action::kRemoveMember, Menu::kNone, 850, tr_later("Remove the chosen node from the cluster"), "", 0, false, tr_later("The leader proposes to remove the chosen node"), "",
     OnNode{.page = NodePage::kMembers, .words = {tr_later("Remove it from the cluster"), tr_later("Remove {1} from the cluster")}, .command = change<raft::ConfChangeType::kRemoveNode>, .why_off = why_no_removal}},
    {action::kAddNode, Menu::kNone, 860, tr_later("Add a node to the cluster"), "", 0, false, tr_later("A new node with an empty log; the leader proposes it as a voter"), "",
     OnNode{.page = NodePage::kMembers, .words = {tr_later("Add another node"), tr_later("Add another node")}, .command = add_node, .why_off = why_no_room, .any_node = true}, kAfterLine},
    {action::kWatchMode, Menu::kMode, 880, tr_later("Watch"), "Ctrl+1", key::k1, true, tr_later("Watch the cluster run, and act on it"), "",
     OnWindow{.act = [](Common& app) { app.state().shown.open(Show::kWatch); }, .on = [](const UiState& state) { return state.shown.has(Show::kWatch); }, .opens = Show::kWatch}},
    {action::kMoreViews, Menu::kView, 1030, tr_later("Ring and other views"), "", 0, false, tr_later("Choose how the run is drawn"), "",
     OnWindow{.submenu = Menu::kMoreViews}},
    {action::kRing, Menu::kMoreViews, 1040, tr_later("Ring"), "R", 'R', false, tr_later("The nodes in a ring, messages flying between them"), "",
     OnWindow{.act = [](Common& app) { show_view(app.state(), StageView::kRing); }, .on = [](const UiState& state) { return state.stage_view == StageView::kRing; }, .use = Use::kRun}, kAfterLine},
    {action::kSequence, Menu::kMoreViews, 1050, tr_later("Sequence"), "S", 'S', false, tr_later("A line per node, time to the right, an arrow per message"), tr_later("The wheel zooms, dragging moves."),
     OnWindow{.act = [](Common& app) { show_view(app.state(), StageView::kSequence); }, .on = [](const UiState& state) { return state.stage_view == StageView::kSequence; }, .use = Use::kRun}},
    {action::kBoth, Menu::kMoreViews, 1060, tr_later("Ring and sequence"), "B", 'B', false, tr_later("The ring and the sequence side by side"), "",
     OnWindow{.act = [](Common& app) { show_view(app.state(), StageView::kBoth); }, .on = [](const UiState& state) { return state.stage_view == StageView::kBoth; }, .use = Use::kRun}},
    {action::kHistory, Menu::kMoreViews, 1070, tr_later("History and charts"), "Y", 'Y', false, tr_later("What clients asked, as bars; latency, messages, lag and log length"), "",
     OnWindow{.act = [](Common& app) { show_view(app.state(), StageView::kHistory); }, .on = [](const UiState& state) { return state.stage_view == StageView::kHistory; }, .use = Use::kRun}},
    {action::kInbox, Menu::kMoreViews, 1080, tr_later("Inbox"), "I", 'I', false, tr_later("While time is stopped, messages wait beside their receivers"), tr_later("Enter delivers the chosen one, Del drops it, Up and Down choose."),
     OnWindow{.act = toggle_inbox, .on = [](const UiState& state) { return state.inbox; }, .use = Use::kRun}, kAfterLine},
    {action::kNextMessage, Menu::kNone, 1090, tr_later("Choose the next message"), "Down", key::kDown, false, tr_later("In the inbox: the message that is due next"), "",
     OnWindow{.act = step_message<1>, .use = Use::kRun}, false, KeyScope::kInbox},
    {action::kPreviousMessage, Menu::kNone, 1100, tr_later("Choose the message before"), "Up", key::kUp, false, tr_later("In the inbox: the message that is due before"), "",
     OnWindow{.act = step_message<-1>, .use = Use::kRun}, false, KeyScope::kInbox},
    {action::kDeliver, Menu::kNone, 1110, tr_later("Deliver the chosen message"), "Enter", key::kEnter, false, tr_later("The chosen message arrives now"), "",
     OnMessage{to_message<sim::Deliver>}, false, KeyScope::kMessage},
    {action::kDrop, Menu::kNone, 1120, tr_later("Drop the chosen message"), "Del", key::kDelete, false, tr_later("The chosen message is lost"), "",
     OnMessage{to_message<sim::Drop>}, false, KeyScope::kMessage},
    {action::kDuplicate, Menu::kNone, 1130, tr_later("Duplicate the chosen message"), "D", 'D', false, tr_later("A copy of the chosen message, due at the same instant"), "",
     OnMessage{to_message<sim::Duplicate>}, false, KeyScope::kMessage},
    {action::kDelay, Menu::kNone, 1140, tr_later("Delay the chosen message by 5 ticks"), "L", 'L', false, tr_later("The chosen message is due 5 ticks later"), "",
     OnMessage{delay}, false, KeyScope::kMessage},
    {action::kHoldLink, Menu::kNone, 1150, tr_later("Hold or release the link of the chosen message"), "K", 'K', false, tr_later("Messages from its sender to its receiver wait, or go on"), "",
     OnMessage{hold_or_release}, false, KeyScope::kMessage},
    {action::kFold, Menu::kMoreViews, 1160, tr_later("Fold quiet spans"), "", 0, false, tr_later("Fold the sequence where there are only heartbeats"), "",
     OnWindow{.act = [](Common& app) { app.state().own<WatchState>().sequence.fold = !app.state().own<WatchState>().sequence.fold; app.state().own<WatchState>().sequence.shown = 0; }, .on = [](const UiState& state) { return state.own<WatchState>().sequence.fold; }}},
    {action::kAllMessages, Menu::kMoreViews, 1170, tr_later("All messages"), "", 0, false, tr_later("Show every message in the sequence"), "",
     OnWindow{.act = [](Common& app) { app.state().own<WatchState>().sequence.all = !app.state().own<WatchState>().sequence.all; }, .on = [](const UiState& state) { return state.own<WatchState>().sequence.all; }}},
    {action::kCause, Menu::kMoreViews, 1180, tr_later("Find the cause"), "W", 'W', false, tr_later("Ask why about the value under the pointer, or go one link back"), tr_later("It also goes from a chosen fact to its cause."),
     OnWindow{.act = find_cause, .why_off = why_no_cause}, kAfterLine},
    {action::kInspector, Menu::kView, 1300, tr_later("Right pane"), "F4", key::kF4, false, tr_later("Inspect a node, its store and its disk; moments and checks"), "",
     OnWindow{.act = [](Common& app) { app.state().pane_open = !app.state().pane_open; }, .on = [](const UiState& state) { return state.pane_open; }, .use = Use::kRun}, kAfterLine},
    {action::kHeartbeatReplies, Menu::kMoreViews, 1310, tr_later("Heartbeat answers"), "", 0, false, tr_later("Show the answers to heartbeats"), "",
     OnWindow{.act = [](Common& app) { app.state().own<WatchState>().heartbeat_replies = !app.state().own<WatchState>().heartbeat_replies; }, .on = [](const UiState& state) { return state.own<WatchState>().heartbeat_replies; }}},
    {action::kDetails, Menu::kView, 1320, tr_later("All details"), "A", 'A', false, tr_later("Mark the leader's match and next index below each log"), tr_later("The dot is the match index, and the triangle is the next index."),
     OnWindow{.act = [](Common& app) { app.state().details = !app.state().details; }, .on = [](const UiState& state) { return state.details; }, .use = Use::kRun}},
    {action::kLegend, Menu::kView, 1330, tr_later("Legend"), "K", 'K', false, tr_later("What the marks of the logs are"), "",
     OnWindow{.act = [](Common& app) { app.state().legend = !app.state().legend; }, .on = [](const UiState& state) { return state.legend; }, .use = Use::kRun}},
});
// clang-format on

}  // namespace

std::span<const ActionInfo> watch_actions() { return kWatchActions; }

}  // namespace ui
