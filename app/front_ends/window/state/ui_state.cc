#include "app/front_ends/window/state/ui_state.h"

#include <algorithm>
#include <utility>

namespace ui {

using words::tr;

namespace {

void unfold_whole_table(NodePageState& page, const std::string& table) {
  page.unfolded.insert(table);
  page.whole = table;
  page.seeks = 2;  // a pane learns its height in the first frame
}

}  // namespace

std::optional<Page> page_named(std::string_view name) {
  if (name == "inspector" || name == "store" || name == "disk") return Page::kNode;
  if (name == "events") return Page::kMoments;
  for (const PageInfo& row : kPages) {
    if (row.name == name && (row.tab == Tab::kAlways || row.tab == Tab::kWithProgram))
      return row.page;
  }
  return std::nullopt;
}

bool has_audience(const UiState& state) {
  return state.shown.has(Show::kDemo) || state.shown.has(Show::kNotes) || state.presenter.wall ||
         state.presenter.room;
}

void open_menu_on(UiState& state, const scene::Target& target) {
  state.selected = state.menu_target = target;
  state.menu_entry.reset();
  state.menu_predicate.clear();
  state.menu_at = ImGui::GetIO().MousePos;
  state.context_asked = true;
}

void show_dialog(UiState& state, Dialog dialog) {
  state.dialog.open = dialog;
  state.dialog.fresh = true;
  state.dialog.error.clear();
}

void close_dialog_if(UiState& state, const Status& done) {
  DialogState& dialog = state.dialog;
  dialog.error = done ? "" : done.error().message;
  if (done) dialog.open = Dialog::kNone;
  // Lists and the welcome screen open files without a dialog, so show the error as a notice.
  if (!done && dialog.open == Dialog::kNone) state.notice = dialog.error;
}

void show_error(UiState& state, const Status& done) {
  if (!done) state.notice = done.error().message;
}

bool may_show(UiState& state, Show wanted) {
  std::string why = state.shown.why_not(wanted);
  if (why.empty()) return true;
  state.notice = std::move(why);
  return false;
}

void put_run_away(UiState& state) {
  state.playing = state.welcome_open = false;
  state.tour.reset();
  state.console.active = state.console.focus = state.console.awaited = false;
}

void open_page(UiState& state, Page page) {
  if (page == Page::kNode && state.shown.has(Show::kStep)) state.step.tab = StepTab::kNode;
  state.page = page;
  state.pane_open = true;
}

void show_selection(UiState& state) {
  // The page of the user's program shows the output of the selected node.
  const bool stays = state.pane_open && state.page == Page::kProgram && !state.tabbed &&
                     state.selected_node() != raft::kNoNode;
  if (!stays || state.shown.has(Show::kStep)) open_page(state, Page::kNode);
}

void open_table(UiState& state, raft::NodeId node, const std::string& table) {
  state.selected = scene::Target::of_node(node);
  open_page(state, Page::kNode);
  unfold_whole_table(state.node_page, table);
}

void open_requests(UiState& state) {
  state.stage_view = StageView::kHistory;
  state.history.list = true;
  state.history.newer = 0;
}

bool turn_to_panel(UiState& state, std::string_view name) {
  const std::optional<Page> page = page_named(name);
  if (!page) return false;
  state.page = *page;
  if (name == "store") unfold_whole_table(state.node_page, "kv");
  if (name == "disk") state.node_page.unfolded.insert({"log", "disk"});
  if (*page == Page::kNode && name != "store") state.node_page.to_top = true;
  if (name == "events") state.every_event.reset();
  if (name == "moments") state.every_event = false;
  return true;
}

std::optional<StageView> stage_named(std::string_view name) {
  if (name == "ring") return StageView::kRing;
  if (name == "sequence") return StageView::kSequence;
  if (name == "both") return StageView::kBoth;
  if (name == "history") return StageView::kHistory;
  return std::nullopt;
}

Status show_panels(UiState& state, std::string_view list) {
  UiState wanted = state;
  wanted.pane_open = wanted.logs_open = wanted.faults_open = false;
  bool names_stage = false;
  while (!list.empty()) {
    const std::size_t end = std::min(list.find(','), list.size());
    const std::string_view name = list.substr(0, end);
    list.remove_prefix(std::min(end + 1, list.size()));
    if (const auto stage = stage_named(name)) {
      wanted.stage_view = *stage;
      names_stage = true;
    } else if (name == "clients") {
      // The other views of the stage draw the clients themselves.
      if (!names_stage) wanted.stage_view = StageView::kHistory;
      wanted.history.list = true;
    } else if (name == "logs") {
      wanted.logs_open = wanted.logs.wanted = true;
    } else if (name == "step") {
      wanted.shown.open(Show::kStep);
    } else if (name == "tick") {
      wanted.shown.open(Show::kStep);
      wanted.step.tab = StepTab::kTick;
    } else if (name == "faults") {
      wanted.faults_open = true;
    } else if (turn_to_panel(wanted, name)) {
      wanted.pane_open = true;
    } else {
      return Error{
          Code::kInvalidArgument,
          tr("there is no panel '{1}': ring, sequence, both, history, logs, faults, step, tick, "
             "node, store, disk, clients, checks, moments",
             name)};
    }
  }
  state = std::move(wanted);
  return ok();
}

void forget_run(UiState& state) {
  state.welcome_open = false;
  state.opened.clear();
  state.step.stops.node = {};
  state.sequence = {};
  state.history = {};
  state.selected = {};
  state.hovered = {};
  state.logs = {};
  state.told = {};
  state.history_check.reset();
  state.unexpected_seen = 0;
  state.node_page.whole.clear();
  state.core.asked = state.core.closed = false;
  state.core.find.clear();
  state.core.unfolded.clear();
  state.playing = false;
  state.console.error.clear();
  state.console.echo.clear();
}

RAFTARIUM_COMPILE_HERE(UiState);

}  // namespace ui
