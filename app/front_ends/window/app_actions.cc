// Performs actions from the action table, either on the window or as commands to the cluster.
#include <algorithm>
#include <array>

#include "app/front_ends/window/actions/message_actions.h"
#include "app/front_ends/window/actions/node_actions.h"
#include "app/front_ends/window/app.h"
#include "app/simulation/scenario/print.h"

namespace ui {
namespace {

// Returns the selected node, or the first node if the action works with any node.
const sim::NodeView* acted_on(const OnNode& row, const UiState& state,
                              const sim::ClusterView& view) {
  return row.any_node && !view.nodes.empty() ? &view.nodes.front()
                                             : view.node(state.selected_node());
}

// In Set up, these work on the drawing instead of the run.
bool is_edit(Action action) {
  return action == Action::kUndo || action == Action::kRedo || action == Action::kOptions;
}

// In Story, these work on the story.
bool is_for_story(Action action) {
  return action == Action::kUndo || action == Action::kRedo || action == Action::kSave ||
         action == Action::kExport;
}

}  // namespace

std::optional<sim::Command> App::command_of(Action action) {
  const auto& does = info(action).does;
  if (const auto* row = std::get_if<OnCluster>(&does)) return row->command();
  if (const auto* row = std::get_if<OnMessage>(&does)) {
    const sim::MessageView* message = chosen_message(state_.selected, view());
    return message == nullptr ? std::nullopt : std::optional(row->command(*message, view()));
  }
  if (const auto* row = std::get_if<OnNode>(&does)) {
    const sim::NodeView* node = acted_on(*row, state_, view());
    return node == nullptr ? std::nullopt : row->command(*node, view());
  }
  return std::nullopt;
}

std::string App::line_of(Action action) {
  const auto command = command_of(action);
  return command ? scenario::print(*command) : "";
}

// In a puzzle every command is a move. Returns why the puzzle forbids the action, if it does.
std::string App::why_no_move(Action action) {
  const PuzzleRun* puzzle = puzzling_.puzzle();
  if (puzzle == nullptr) return "";
  const auto command = command_of(action);
  if (!command) return "";
  const Status can = puzzle->game().can(session_, *command);
  return can ? "" : can.error().message;
}

// Set up and Story hide the run, so nothing may act on it or move it unseen.
std::string App::why_not_in_mode(Action action) const {
  if (setting_up_.proof_title() != nullptr &&
      (action == Action::kOwnCore || action == Action::kSearch))
    return tr("Keep this run first, or press Esc");
  if (!state_.sets_up && (!state_.tells || is_for_story(action))) return "";
  const ActionInfo& row = info(action);
  const auto* window = std::get_if<OnWindow>(&row.does);
  const bool on_run = window == nullptr || window->needs != Needs::kNothing ||
                      row.menu == Menu::kSession || row.menu == Menu::kGoTo ||
                      row.scope != KeyScope::kAlways;
  constexpr std::array kViewsOfRun = {Action::kRing,    Action::kSequence, Action::kBoth,
                                      Action::kHistory, Action::kInbox,    Action::kInspector,
                                      Action::kDetails, Action::kLegend,   Action::kTour,
                                      Action::kWelcome, Action::kHealthy,  Action::kBuildAgain};
  const bool edits = state_.sets_up && is_edit(action) && setting_up_.practice() == nullptr;
  const bool turns = action == Action::kNextBookmark && setting_up_.practice() != nullptr;
  const bool off = (on_run && !edits && !turns) ||
                   std::count(kViewsOfRun.begin(), kViewsOfRun.end(), action) > 0;
  if (off && state_.tells) return tr("Story does not change the run. Go back to Watch for that");
  return off ? tr("Set up has no run yet. Play from here, or go back to Watch") : "";
}

std::string App::why_off(Action action) {
  if (std::string why = why_not_in_mode(action); !why.empty()) return why;
  if (std::string why = why_no_move(action); !why.empty()) return why;
  const auto& does = info(action).does;
  const auto* window = std::get_if<OnWindow>(&does);
  if (std::string why = playback_.run().why_not(window ? window->needs : Needs::kActing);
      !why.empty() && !(state_.sets_up && is_edit(action)) &&
      !(state_.tells && is_for_story(action)))
    return why;
  if (window != nullptr) return window->why_off == nullptr ? "" : window->why_off(*this);
  if (const auto* row = std::get_if<OnCluster>(&does))
    return row->why_off == nullptr ? "" : row->why_off(view());
  if (std::holds_alternative<OnMessage>(does)) {
    return chosen_message(state_.selected, view()) != nullptr
               ? ""
               : tr("Choose a message first: click it, or walk through the inbox [I]");
  }
  const auto& row = std::get<OnNode>(does);
  if (const sim::NodeView* node = acted_on(row, state_, view()))
    return row.why_off == nullptr ? "" : row.why_off(*node, view());
  return state_.selected.kind == scene::Target::Kind::kNode
             ? tr("That node does not exist")
             : tr("Choose a node first: click it, or press 1 to 9");
}

void App::perform(Action action) {
  if (std::string why = why_off(action); !why.empty()) {
    state_.notice = std::move(why);
    return;
  }
  if (const auto* window = std::get_if<OnWindow>(&info(action).does)) return window->act(*this);
  const scene::Target chosen = state_.selected;
  if (const auto command = command_of(action)) commands_.act(*command);
  // If the selected message was delivered or dropped, select the next one. The user can then work
  // through the inbox with one key.
  if (state_.inbox && chosen.kind == scene::Target::Kind::kMessage &&
      chosen_message(chosen, view()) == nullptr)
    state_.selected = message_after(view(), {}, 1);
}

}  // namespace ui
