// The table of actions. Menus, shortcuts, tooltips and the help are all built from it, and each
// feature has its rows in its actions.cc. A row has an action's key, its texts, a function that
// explains why it is disabled, and its effect. An action works on the window, the cluster, a node
// or a message.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include "app/front_ends/window/state/needs.h"
#include "app/front_ends/window/state/pages.h"
#include "app/front_ends/window/state/shown.h"
#include "app/front_ends/window/widgets/keys.h"

namespace sim {
struct ClusterView;
struct Command;
struct MessageView;
struct NodeView;
}  // namespace sim

namespace ui {

class Common;
struct UiState;

// An action is known by the name of its widget, such as "session.play". Each feature names its own
// in its actions.h. action_names.h has those that a lower feature names, too.
struct Action {
  std::string_view name;
  bool operator==(const Action&) const = default;
};

// No menu has more than 14 items.
enum class Menu : std::uint8_t {
  kFile,
  kSession,
  kView,
  kLesson,
  kHelp,
  // The submenus.
  kRecent,
  kGoTo,
  kMode,
  kMoreViews,
  kLanguageAndSize,
  kThisLesson,
  kThisPuzzle,
  kNone
};

// The situation in which a shortcut applies. A key can have another meaning in six situations: the
// mode is Step, a message is selected, the inbox is shown, two branches are compared, the
// lecturer's notes are shown, or a lecture listens to a remote.
enum class KeyScope : std::uint8_t {
  kAlways,
  kStepping,
  kMessage,
  kInbox,
  kCompare,
  kLecture,
  kRemote
};

// In all of these structs, `why_off` returns why the action is disabled, or an empty string if it
// is enabled. A null `why_off` means that it is always enabled.
struct OnWindow {
  void (*act)(Common& app) = nullptr;
  std::string (*why_off)(Common& app) = nullptr;
  bool (*on)(const UiState& state) = nullptr;  // returns true if the menu item is checked
  Needs needs = Needs::kNothing;
  // The table of state/shown.cc decides by these three where the action is allowed.
  Use use = Use::kAnything;
  std::optional<Show> within{};  // it works only while this is in sight
  std::optional<Show> opens{};
  std::optional<Menu> submenu{};  // the action opens this, and needs no `act`
  bool needs_run = false;  // it copies the run or lets time pass, so an opened text must have run
  bool keeps_welcome = false;  // all other actions close the welcome screen
};
struct OnCluster {
  sim::Command (*command)();
  std::string (*why_off)(const sim::ClusterView& view) = nullptr;
};
// Two labels: "Crash it" for a node's own menu, and "Crash {1}" for other places.
struct NodeWords {
  const char *it = "", *named = "";
};
struct OnNode {
  NodePage page;
  NodeWords words;
  // Returns nullopt if the command makes no sense for this node, such as "rot its newest entry"
  // with an empty log.
  std::optional<sim::Command> (*command)(const sim::NodeView& node, const sim::ClusterView& view);
  std::string (*why_off)(const sim::NodeView& node, const sim::ClusterView& view) = nullptr;
  // For a toggle: the reverse action's labels. They are shown if `goes_back` returns true.
  NodeWords back = {};
  bool (*goes_back)(const sim::NodeView& node) = nullptr;
  bool any_node = false;  // works whichever node is selected
};
struct OnMessage {
  sim::Command (*command)(const sim::MessageView& message, const sim::ClusterView& view);
};

struct ActionInfo {
  Action action;
  Menu menu;
  int place;  // menus, the palette and the list of keys sort by it; rows may share a number
  std::string_view label;
  std::string_view keys;  // shortcut on a US keyboard; empty: none
  int code = 0;           // key code; 0: none
  bool control = false;
  std::string_view what;  // first line of the tooltip
  std::string_view more;  // more detail for the tooltip
  std::variant<OnWindow, OnCluster, OnNode, OnMessage> does;
  bool separator_before = false;
  KeyScope scope = KeyScope::kAlways;

  // Returns null if this is not an action on a node.
  const OnNode* on_node() const { return std::get_if<OnNode>(&does); }
};

inline constexpr bool kAfterLine = true;  // for `separator_before`

// The rows of all features, by their `place`.
std::span<const ActionInfo> action_table();
const ActionInfo& info(Action action);
// Returns the shortcut as menus, tooltips and the list of keys show it, or an empty string.
std::string key_of(const ActionInfo& row);
// Sets which keys are shown for a key code, such as "Shift+7" for kSlash on a German keyboard. An
// empty string restores the US name. The setting is global.
void name_key(int code, std::string keys);
// The scopes that are active when a key is pressed.
struct KeyScopes {
  bool stepping = false, message = false, inbox = false, compare = false, lecture = false;
  bool remote = false;
};
// Returns the action that the key triggers, if any. If several match, the one whose scope comes
// last in KeyScope wins.
std::optional<Action> action_of_key(int code, bool control, const KeyScopes& scopes = {});

}  // namespace ui
