// Performs actions from the table of actions, either on the window or as commands to the cluster.
#include "app/front_ends/window/common/action_names.h"
#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/common/message_actions.h"
#include "app/front_ends/window/common/scripted_run.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/simulation/scenario/print.h"
#include "app/support/words/error.h"

namespace ui {

namespace {

// Returns the selected node, or the first node if the action works with any node.
const sim::NodeView* acted_on(const OnNode& row, const UiState& state,
                              const sim::ClusterView& view) {
  return row.any_node && !view.nodes.empty() ? &view.nodes.front()
                                             : view.node(state.selected_node());
}

}  // namespace

Common::Common(session::Session& session) : session_(session) {}
Common::~Common() = default;

// Returns nullopt for an action on the cluster, a node or a message.
std::optional<OnWindow> Common::effect_on_window(Action action) {
  const auto* usual = std::get_if<OnWindow>(&info(action).does);
  if (usual == nullptr) return std::nullopt;
  OnWindow effect = *usual;
  for (const auto& feature : features_) feature->adapt(action, effect);
  return effect;
}

std::optional<sim::Command> Common::command_of(Action action) {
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

std::string Common::line_of(Action action) {
  const auto command = command_of(action);
  return command ? scenario::print(*command) : "";
}

// In a puzzle every command is a move. Returns why the puzzle forbids the action, if it does.
std::string Common::why_no_move(Action action) {
  const PuzzleRun* puzzle = playback_.own_run().puzzle.get();
  if (puzzle == nullptr) return "";
  const auto command = command_of(action);
  if (!command) return "";
  const Status can = puzzle->game().can(session_, *command);
  return can ? "" : words::text_of(can.error());
}

std::string Common::why_not_while_shown(const std::optional<OnWindow>& effect) const {
  const Shown& shown = state_.shown;
  if (std::string why = shown.why_not(effect ? effect->use : Use::kRun); !why.empty()) return why;
  if (!effect) return shown.why_not(Use::kCommand);
  if (effect->within && !shown.has(*effect->within)) return shown.why_missing(*effect->within);
  return effect->opens ? shown.why_not(*effect->opens) : "";
}

std::string Common::why_off(Action action) {
  const std::optional<OnWindow> effect = effect_on_window(action);
  if (std::string why = why_not_while_shown(effect); !why.empty()) return why;
  if (std::string why = why_no_move(action); !why.empty()) return why;
  // What is allowed while the run is hidden works on the drawing or the story instead.
  if (std::string why = playback_.run().why_not(effect ? effect->needs : Needs::kActing);
      !why.empty() && !state_.shown.hides_run())
    return why;
  if (effect) return effect->why_off == nullptr ? "" : effect->why_off(*this);
  const auto& does = info(action).does;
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

void Common::perform(Action action) {
  if (action != action::kUndo && action != action::kEscape) commands_.script().catch_up();
  if (std::string why = why_off(action); !why.empty()) {
    state_.notice = std::move(why);
    return;
  }
  const std::optional<OnWindow> effect = effect_on_window(action);
  if (effect && effect->needs_run && !state_.shown.has(Show::kStory)) {
    if (const Status ran = commands_.script().require_first_run(); !ran)
      return show_error(state_, ran);
  }
  if (!effect || !effect->keeps_welcome) state_.welcome_open = false;
  if (effect && effect->submenu) state_.menu_asked = effect->submenu;
  if (effect) return effect->act != nullptr ? effect->act(*this) : void();
  const scene::Target chosen = state_.selected;
  if (const auto command = command_of(action)) commands_.act(*command);
  // If the selected message was delivered or dropped, select the next one. The user can then work
  // through the inbox with one key.
  if (state_.inbox && chosen.kind == scene::Target::Kind::kMessage &&
      chosen_message(chosen, view()) == nullptr)
    state_.selected = message_after(view(), {}, 1);
}

void Common::escape() {
  using enum Depth;
  for (const Depth depth : {kGesture, kDialog, kWelcome, kWork, kConsole, kView, kSelection}) {
    for (const auto& feature : features_) {
      if (feature->escape(depth)) return;
    }
  }
}

void open_dialog(Common& app, Dialog dialog) {
  app.leaving().stay();
  show_dialog(app.state(), dialog);
}

void open_dialog(Common& app, Dialog dialog, std::string path) {
  app.state().dialog.path = std::move(path);
  open_dialog(app, dialog);
}

void report_in_dialog(Common& app, const Status& done) {
  app.state().dialog.error = done ? "" : words::text_of(done.error());
}

std::string why_not_in_browser(Common& /*app*/) { return why_not_here(); }

}  // namespace ui
