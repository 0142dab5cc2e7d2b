// The one table of what can be done: menus, keys, tooltips and help all read it. A row has the key,
// the words, why the action is off, and what it does: something in the window, or a command to the
// cluster, to a node or to a message.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>

namespace sim {
struct ClusterView;
struct Command;
struct MessageView;
struct NodeView;
}  // namespace sim

namespace ui {

class App;
struct UiState;

enum class Action : std::uint8_t {
  kNewRun,
  kOpen,
  kSave,
  kSaveAs,
  kSaveLesson,
  kExport,
  kCopyLink,
  kQuit,
  kPlayPause,
  kOneEvent,
  kOneTick,
  kEventBack,
  kTickBack,
  kToStart,
  kToTip,
  kPreviousBookmark,
  kNextBookmark,
  kPreviousElection,
  kNextElection,
  kBookmark,
  kUndo,
  kRedo,
  kNextBranch,
  kBranches,
  kStops,
  kSearch,
  kOwnCore,
  kBuildAgain,
  kLessons,
  kLessonNext,
  kLessonFollowing,
  kLessonBack,
  kLessonHint,
  kLessonReturn,
  kLessonOwnRun,
  kLessonClose,
  kPuzzles,
  kPuzzleNext,
  kPuzzleBack,
  kPuzzleAgain,
  kPuzzleHint,
  kPuzzleCopy,
  kPuzzleClose,
  kLessonGoOn,
  kAskAgain,
  kHandIn,
  kSlower,
  kFaster,
  kPropose,
  kHeal,
  kCrashOrRestart,
  kPauseOrResume,
  kCampaign,
  kTransfer,
  kCompactLog,
  kCutOff,
  kTimer,
  kForgetLeader,
  kReadIndex,
  kCrashBeforeSync,
  kCrashAfterSync,
  kCrashMidApply,
  kCrashLoseDisk,
  kDiskFull,
  kDiskWriteError,
  kDiskSyncError,
  kDiskReadError,
  kDiskMisdirect,
  kDiskLie,
  kDiskRotEntry,
  kDiskRotVote,
  kDiskRotKey,
  kDiskOk,
  kMakeVoter,
  kMakeLearner,
  kRemoveMember,
  kAddNode,
  kCompare,
  kFirstDifference,
  kInbox,
  kNextMessage,
  kPreviousMessage,
  kDeliver,
  kDrop,
  kDuplicate,
  kDelay,
  kHoldLink,
  kRing,
  kSequence,
  kBoth,
  kHistory,
  kFold,
  kCause,
  kDemo,
  kNotes,
  kSecondWindow,
  kSceneStart,
  kLessonStart,
  kHealthy,
  kFaults,
  kInspector,
  kHeartbeatReplies,
  kDetails,
  kLegend,
  kDark,
  kLight,
  kProjector,
  kEnglish,
  kChinese,
  kLarger,
  kSmaller,
  kNaturalSize,
  kSettings,
  kTour,
  kPalette,
  kWelcome,
  kKeys,
  kEscape,
};

enum class Menu : std::uint8_t { kFile, kSession, kView, kLesson, kHelp, kNone };

// Where an action on a node stands in its context menu.
enum class NodePage : std::uint8_t { kNone, kFirst, kCrash, kDisk, kMembers };

// Key codes are GLFW's, which are ASCII for letters and digits.
namespace key {
inline constexpr int kSpace = 32, kSlash = 47, k0 = 48, k1 = 49, k9 = 57, kMinus = 45, kEqual = 61;
inline constexpr int kEscape = 256, kEnter = 257, kTab = 258, kBackspace = 259, kInsert = 260,
                     kDelete = 261;
inline constexpr int kRight = 262, kLeft = 263, kDown = 264, kUp = 265, kPageUp = 266,
                     kPageDown = 267;
inline constexpr int kHome = 268, kEnd = 269, kF1 = 290, kF2 = 291, kF3 = 292, kF4 = 293, kF6 = 295,
                     kF7 = 296, kF9 = 298, kF11 = 300;
inline constexpr int kFirstModifier = 340, kLastModifier = 347;
}  // namespace key

// When a key means an action: some keys mean something else while a message is chosen, in the inbox
// view, while two branches are compared, or while a lecturer has notes.
enum class KeyScope : std::uint8_t { kAlways, kMessage, kInbox, kCompare, kLecture };

// What an action needs from the run that is shown; a trace does not give all.
enum class Needs : std::uint8_t { kNothing, kActing, kSaving };

// Of all functions that say why an action cannot be done now: an empty text if it can; null if it
// always can.
struct OnWindow {
  void (*act)(App& app);
  std::string (*why_off)(App& app) = nullptr;
  bool (*on)(const UiState& state) = nullptr;  // it has a check mark in its menu
  Needs needs = Needs::kNothing;
};
struct OnCluster {
  sim::Command (*command)();
  std::string (*why_off)(const sim::ClusterView& view) = nullptr;
};
// In the menu of a node, and where the node is named: "Crash it", "Crash {1}".
struct NodeWords {
  const char *it = "", *named = "";
};
struct OnNode {
  NodePage page;
  NodeWords words;
  // Nullopt: it cannot be said for this node ("rot its newest entry" of an empty log).
  std::optional<sim::Command> (*command)(const sim::NodeView& node, const sim::ClusterView& view);
  std::string (*why_off)(const sim::NodeView& node, const sim::ClusterView& view) = nullptr;
  // The same action takes back what it did: how it is called then, and when that is.
  NodeWords back = {};
  bool (*goes_back)(const sim::NodeView& node) = nullptr;
  bool any_node = false;  // no matter which is chosen
};
struct OnMessage {
  sim::Command (*command)(const sim::MessageView& message, const sim::ClusterView& view);
};

struct ActionInfo {
  Action action;
  Menu menu;
  std::string_view name;  // of its widgets: "session.play"
  std::string_view label;
  std::string_view keys;  // as a US keyboard has them; empty: none
  int code = 0;           // key code; 0: none
  bool control = false;
  std::string_view what;  // tooltip: what it is
  std::string_view more;  // tooltip: what follows
  std::variant<OnWindow, OnCluster, OnNode, OnMessage> does;
  bool separator_before = false;
  KeyScope scope = KeyScope::kAlways;

  // Null: it is none on a node.
  const OnNode* on_node() const { return std::get_if<OnNode>(&does); }
};

std::span<const ActionInfo> action_table();
const ActionInfo& info(Action action);
// As menus, tooltips and the list of keys show it; empty: it has none.
std::string key_of(const ActionInfo& row);
// How this keyboard types the sign of a key code, such as "Shift+7" for a German kSlash; empty: as
// a US one. There is one keyboard for the program.
void name_key(int code, std::string keys);
// What is the case when a key goes down.
struct KeyScopes {
  bool message = false, inbox = false, compare = false, lecture = false;
  bool has(KeyScope scope) const {
    switch (scope) {
      case KeyScope::kAlways:
        return true;
      case KeyScope::kMessage:
        return message;
      case KeyScope::kInbox:
        return inbox;
      case KeyScope::kCompare:
        return compare;
      case KeyScope::kLecture:
        return lecture;
    }
    return false;
  }
};
// The action of a key; nullopt: none.
std::optional<Action> action_of_key(int code, bool control, const KeyScopes& scopes = {});

}  // namespace ui
