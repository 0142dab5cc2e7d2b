// Performs actions from the action table, either on the window or as commands to the cluster.
#include "app/front_ends/window/app.h"
#include "app/front_ends/window/common/message_actions.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/watch/node_actions.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/simulation/scenario/print.h"

namespace ui {
namespace {

// Returns the selected node, or the first node if the action works with any node.
const sim::NodeView* acted_on(const OnNode& row, const UiState& state,
                              const sim::ClusterView& view) {
  return row.any_node && !view.nodes.empty() ? &view.nodes.front()
                                             : view.node(state.selected_node());
}

// True if the action makes a file, a link or a story of the run.
bool copies_run(Action action) {
  using enum Action;
  return action == kSaveRecording || action == kKeepFolder || action == kExport ||
         action == kShortFilm || action == kCopyLink || action == kCopyLinkSaying ||
         action == kStoryMode;
}

bool passes_time(Action action) {
  using enum Action;
  return action == kPlayPause || action == kOneEvent || action == kOneTick || action == kNextStop ||
         action == kNextLine || action == kNextAtNode;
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

std::string App::why_not_while_shown(Action action) const {
  const Shown& shown = state_.shown;
  const auto* window = std::get_if<OnWindow>(&info(action).does);
  if (std::string why = shown.why_not(window ? window->use : Use::kRun); !why.empty()) return why;
  if (window == nullptr) return shown.why_not(Use::kCommand);
  if (window->use == Use::kSharing && story_.start() != nullptr)
    return tr("Draft the slides first");
  if (window->within && !shown.has(*window->within)) return shown.why_missing(*window->within);
  return window->opens ? shown.why_not(*window->opens) : "";
}

std::string App::why_off(Action action) {
  if (lecture_editor_->takes(action)) return "";
  if (std::string why = why_not_while_shown(action); !why.empty()) return why;
  if (std::string why = why_no_move(action); !why.empty()) return why;
  const auto& does = info(action).does;
  const auto* window = std::get_if<OnWindow>(&does);
  // What is allowed while the run is hidden works on the drawing or the story instead.
  if (std::string why = playback_.run().why_not(window ? window->needs : Needs::kActing);
      !why.empty() && !state_.shown.hides_run())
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
  if (lecture_editor_->takes(action)) return lecture_editor_->perform(action);
  if (action != Action::kUndo && action != Action::kEscape) scripting_->catch_up();
  if (std::string why = why_off(action); !why.empty()) {
    state_.notice = std::move(why);
    return;
  }
  if ((copies_run(action) || passes_time(action)) && !state_.shown.has(Show::kStory)) {
    if (const Status ran = scripting_->require_first_run(); !ran) return show_error(state_, ran);
  }
  if (!stays_on_welcome(action)) state_.welcome_open = false;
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
