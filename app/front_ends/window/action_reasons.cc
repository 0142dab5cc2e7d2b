#include "app/front_ends/window/action_reasons.h"

#include "app/explaining/step/lab_way.h"
#include "app/front_ends/window/app.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/state/outside.h"
#include "app/simulation/own_core/program.h"

namespace ui {
namespace {

bool can_undo(App& app) {
  if (app.state().shown.has(Show::kStory)) return app.story().can_undo();
  if (app.state().shown.sets_up()) return app.setting_up().draft().can_undo();
  return app.scripting().owns_undo(false) ? app.scripting().can_undo() : app.session().can_undo();
}

bool can_redo(App& app) {
  if (app.state().shown.has(Show::kStory)) return app.story().can_redo();
  if (app.state().shown.sets_up()) return app.setting_up().draft().can_redo();
  return app.scripting().owns_undo(true) ? app.scripting().can_redo() : app.session().can_redo();
}

}  // namespace

std::string why_no_search(App& app) {
  if (std::string why = why_not_here(); !why.empty()) return why;
  return app.cores().there() ? tr("The search only works with the built-in core") : "";
}

std::string why_not_in_browser(App& /*app*/) { return why_not_here(); }

std::string why_no_menu_entry(App& /*app*/) {
  return can_have_menu_entry() ? "" : tr("Only the download for Windows or Linux needs this");
}

std::string why_no_own_core(App& /*app*/) { return own::starts_programs() ? "" : why_not_here(); }

std::string why_not_again(App& app) {
  if (!own::starts_programs()) return why_not_here();
  return app.cores().there() ? "" : tr("The nodes run the built-in core");
}

std::string why_no_quit(App& /*app*/) {
  return kInBrowser ? tr("Close the tab to quit. Reloading it restores the run") : "";
}

std::string why_nothing_to_debug(App& app) {
  if (const explain::TraceRun* trace = app.playback().run().trace()) {
    if (!step::names_its_seed(*trace))
      return tr("Only a trace from raftarium lab test names a seed that a debugger can play");
    return step::way_to_lab_debugger(*trace) ? "" : tr("Your code does not run in this event.");
  }
  if (app.playback().run().session() == nullptr || !app.cores().there())
    return tr("Only a run of your own core has calls that a debugger can play");
  return app.stepping().shown_part() == nullptr ? tr("No node takes part in this event.") : "";
}

std::string why_no_node_to_follow(App& app) {
  return app.stepping().node() == raft::kNoNode
             ? tr("Choose a node first: click it, or press 1 to 9")
             : "";
}

std::string why_no_problem(App& app) {
  return app.setting_up().practice() != nullptr ? "" : tr("No problem is open");
}

std::string why_no_undo(App& app) { return can_undo(app) ? "" : tr("Nothing to undo"); }
std::string why_no_redo(App& app) { return can_redo(app) ? "" : tr("Nothing to redo"); }

// Marks and branches would end with the trial.
std::string why_not_in_trial(App& app) {
  return app.scripting().trial() ? tr("Apply this trial first, or press Esc") : "";
}

std::string why_one_branch(App& app) {
  return app.session().branches() > 1
             ? ""
             : tr("There is only one branch. Go back in time and act to make another");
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
  // This action also ends a round of questions, so it stays enabled at the last question.
  const bool some = app.learning().round() != nullptr || !app.learning().to_ask_again().empty();
  return some ? "" : tr("No questions are due today");
}

std::string why_nothing_learnt(App& app) {
  return app.learning().memory().learnt().empty() ? tr("You have not started a lesson yet") : "";
}

}  // namespace ui
