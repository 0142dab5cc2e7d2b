// The state of Watch's panels, which the other modes use, too.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "app/explaining/explain/event_filter.h"
#include "app/explaining/explain/failure.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/pictures/scene/display_list.h"
#include "app/presenting/bar_buttons.h"
#include "app/simulation/cluster/command.h"
#include "app/simulation/session/recording.h"

namespace ui {

// The menus behind the arrows of Write and Read.
struct RequestMenu {
  std::optional<sim::Operation> open;
  int frame = 0;       // the last frame in which its button was there
  bool fresh = false;  // it was opened in this frame
  scene::Box button;   // in the window
  std::string key, value;
  raft::NodeId via;  // no node: the client chooses
  sim::ReadMode read = sim::ReadMode::kIndex;
};

// The menu of Crash leader, Restart all or Partition. It keeps the choices that it opened with, so
// that no row changes under the pointer.
struct ChoiceMenu {
  std::string button;   // the name of the widget that opened it
  scene::Point corner;  // that button's top left corner, in the bar's pane
  std::vector<presenting::Choice> choices;
  std::string hint;
  bool opens = false;  // in this frame
};

struct LogsState {
  bool follow = true;                 // keep the newest entries in view
  double first = 1;                   // leftmost log index while `follow` is false
  std::optional<std::uint64_t> show;  // scroll to this index in the next frame
  bool wanted = false;                // if the logs are a tab of the pane, switch to it
  bool dragging_bar = false;
  // The logs' last index when `show` scrolled them. They follow again when it changes. 0: the user
  // has scrolled.
  std::uint64_t shown_at = 0;
};

struct SequenceState {
  double zoom = 1;  // multiplies the scale that the diagram has chosen
  double left = 0;  // the place on the diagram's axis at the left edge
  // A stop in sight, and its place. If the diagram moves that stop, the view moves with it.
  std::uint64_t anchor = 0;
  double anchor_place = 0;
  bool follow = true;  // keep the current time in view
  bool fold = true;    // fold quiet time
  bool all = false;    // also show the messages that do not matter
  bool showed_all = false;
  bool dragged = false;
  std::uint64_t shown = 0;         // id of the selected fact that the view last scrolled to
  std::vector<std::uint64_t> lit;  // ids of that fact and its causes, ascending
};

// The history view. Its lanes of client requests and its charts show the same span of time.
struct HistoryState {
  double left = 0, ticks = 24;
  bool follow = true;     // keep the current time in view
  bool list = false;      // show the list of requests instead
  std::size_t newer = 0;  // the requests that have scrolled out at the top of that list
  bool charts = false;    // if lanes and charts do not both fit, show the charts
  bool terms = false;     // show only the chart of terms
  std::size_t chart = 0;  // the first chart shown, if not all fit
  bool dragged = false;
  std::string key;
  std::uint64_t selected = 0, hovered = 0;  // ids of requests
};

struct NodePageState {
  // The open tables by their names, and "disk" for the part about syncs and crashes.
  std::set<std::string> unfolded{"log", "kv", "snapshot_chunks"};
  std::string whole;    // the table that shows all its rows; empty: none
  int seeks = 0;        // for so many frames, the page scrolls to that table
  bool to_top = false;  // the page scrolls to its top in the next frame
};

struct SearchState {
  bool from_here = false;  // start at the shown moment instead of with a new cluster
  std::string terms = "2", entries = "2", crashes = "1";
  std::string goal;  // a predicate; empty: look for any violation
  bool running = false;
  std::uint64_t states = 0, depth = 0;
  std::string told;  // the message of the last search that found nothing
};

struct WatchState {
  // --- The stage
  // The stage is the class picture. Until the user chooses, it is that only where Step shows
  // source.
  std::optional<bool> class_stage;
  bool ring_first = false;  // in Step, the table gives way if it leaves the ring no room
  bool heartbeat_replies = false;
  bool keyboard_focus = false;
  std::optional<scene::Point> cut_from;  // the start of a line being dragged across the ring
  explain::Failure failed_line;          // of the scenario that the run comes from
  bool difference_closed = false;        // the user closed the notice that an own core differs
  SequenceState sequence;
  HistoryState history;
  LogsState logs;

  // --- The context menu
  bool context_asked = false;
  scene::Target menu_target;
  NodePage menu_page = NodePage::kFirst;  // the open page of a node's menu
  bool menu_turns = false;                // the menu is switching to another page
  struct LogEntry {
    raft::Index index;
    raft::Term term;
  };
  std::optional<LogEntry> menu_entry;  // if set, the menu is about this entry
  std::uint64_t menu_request = 0;      // a menu without a target is about this request
  std::string menu_predicate;          // if not empty, the menu only offers to expect this

  // --- The right pane
  NodePageState node_page;
  bool mistakes_open = false;  // the faults page shows its list of deliberate Raft bugs
  check::Property check_chosen = check::Property::kElectionSafety;
  bool checks_all = false;          // also list the properties that hold
  std::size_t unexpected_seen = 0;  // how many violations have triggered `alarm`
  double alarm = 0;                 // seconds left for the window's border to pulse
  explain::EventFilter event_filter;
  std::optional<bool> every_event;  // Moments lists events; none: the user has not chosen

  // --- The bar, the tape and the dialogs
  RequestMenu request_menu;
  ChoiceMenu choice_menu;
  bool all_speeds = false;  // the open list of speeds has more than the usual five
  struct Marks {
    std::optional<session::Mark> edited{};  // in the dialog; none: it adds one
    bool caption = true;                    // the dialog adds a caption, not a bookmark
    std::size_t dragged = 0;                // counts the marks on the tape from 1
  };
  Marks marks;
  SearchState search;
};

// Selects the target, and opens its context menu at the mouse.
void open_menu_on(UiState& state, const scene::Target& target);
void open_menu_on_request(UiState& state, std::uint64_t request);
// Selects the node, and shows all rows of this table of its database, such as "kv".
void open_table(UiState& state, raft::NodeId node, const std::string& table);
// False in lessons and puzzles, whose texts point at the ring and the logs.
bool offers_class_view(const UiState& state);
// Shows this view on the stage, also in place of the class picture.
void show_view(UiState& state, StageView view);
// Shows the list of requests in the history view.
void open_requests(UiState& state);
// Turns the right pane to a name of page_named(), without opening it. Returns false for another
// name.
bool turn_to_panel(UiState& state, std::string_view name);

// Shows only the panels in the comma-separated `list`. It may name a view of the stage (see
// stage_named()), "logs", "faults", "clients", and a page of the right pane. Fails on an unknown
// name.
Status show_panels(UiState& state, std::string_view list);

}  // namespace ui
