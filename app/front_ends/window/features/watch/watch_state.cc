#include "app/front_ends/window/features/watch/watch_state.h"

#include <algorithm>

namespace ui {

namespace {

void unfold_whole_table(NodePageState& page, const std::string& table) {
  page.unfolded.insert(table);
  page.whole = table;
  page.seeks = 2;  // a pane learns its height in the first frame
}

}  // namespace

void open_menu_on(UiState& state, const scene::Target& target) {
  state.selected = state.own<WatchState>().menu_target = target;
  state.own<WatchState>().menu_entry.reset();
  state.own<WatchState>().menu_predicate.clear();
  state.menu_at = ImGui::GetIO().MousePos;
  state.own<WatchState>().context_asked = true;
}

void open_menu_on_request(UiState& state, std::uint64_t request) {
  open_menu_on(state, {});
  state.own<WatchState>().menu_request = request;
}

void open_table(UiState& state, raft::NodeId node, const std::string& table) {
  state.selected = scene::Target::of_node(node);
  open_page(state, Page::kNode);
  unfold_whole_table(state.own<WatchState>().node_page, table);
}

bool offers_class_view(const UiState& state) {
  const Shown& shown = state.shown;
  return !shown.has(Show::kLesson) && !shown.has(Show::kPuzzle) && !shown.has(Show::kComparison);
}

void show_view(UiState& state, StageView view) {
  state.stage_view = view;
  std::optional<bool>& class_stage = state.own<WatchState>().class_stage;
  if (class_stage || state.shown.has(Show::kStep)) class_stage = false;
}

void open_requests(UiState& state) {
  show_view(state, StageView::kHistory);
  state.own<WatchState>().history.list = true;
  state.own<WatchState>().history.newer = 0;
}

bool turn_to_panel(UiState& state, std::string_view name) {
  const std::optional<Page> page = page_named(name);
  if (!page) return false;
  state.page = *page;
  if (name == "store") unfold_whole_table(state.own<WatchState>().node_page, "kv");
  if (name == "disk") state.own<WatchState>().node_page.unfolded.insert({"log", "disk"});
  if (*page == Page::kNode && name != "store") state.own<WatchState>().node_page.to_top = true;
  if (name == "events") state.own<WatchState>().every_event.reset();
  if (name == "moments") state.own<WatchState>().every_event = false;
  return true;
}

Status show_panels(UiState& state, std::string_view list) {
  std::vector<std::string_view> names;
  while (!list.empty()) {
    const std::size_t end = std::min(list.find(','), list.size());
    const std::string_view name = names.emplace_back(list.substr(0, end));
    list.remove_prefix(std::min(end + 1, list.size()));
    if (stage_named(name) || page_named(name) || name == "clients" || name == "logs" ||
        name == "step" || name == "tick" || name == "faults")
      continue;
    return Error{
        Code::kInvalidArgument,
        words::tr(
            "there is no panel '{1}': ring, sequence, both, history, logs, faults, step, tick, "
            "node, store, disk, clients, checks, moments",
            name)};
  }
  state.pane_open = state.logs_open = state.faults_open = false;
  bool names_stage = false;
  for (const std::string_view name : names) {
    if (const auto stage = stage_named(name)) {
      state.stage_view = *stage;
      names_stage = true;
    } else if (name == "clients") {
      // The other views of the stage draw the clients themselves.
      if (!names_stage) state.stage_view = StageView::kHistory;
      state.own<WatchState>().history.list = true;
    } else if (name == "logs") {
      state.logs_open = state.own<WatchState>().logs.wanted = true;
    } else if (name == "step" || name == "tick") {
      state.shown.open(Show::kStep);
      if (name == "tick") state.signals.pane_wanted.send(name);
    } else if (name == "faults") {
      state.faults_open = true;
    } else {
      state.pane_open = turn_to_panel(state, name);
    }
  }
  return ok();
}

}  // namespace ui
