#include "app/front_ends/window/state/ui_state.h"

#include <utility>

#include "app/support/words/error.h"

namespace ui {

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

bool class_has_picture(const UiState& state) {
  return state.presenter.wall || state.shown.has(Show::kDemo);
}

bool dialog_stops_time(const DialogState& dialog) {
  return dialog.open != Dialog::kNone && !dialog.on_desktop;
}

bool time_waits(const UiState& state) {
  return dialog_stops_time(state.dialog) || state.presenter.holds_time;
}

void show_dialog(UiState& state, Dialog dialog) {
  state.dialog.open = dialog;
  state.dialog.fresh = true;
  state.dialog.error.clear();
}

void close_dialog_if(UiState& state, const Status& done) {
  DialogState& dialog = state.dialog;
  dialog.error = done ? "" : words::text_of(done.error());
  if (done) dialog.open = Dialog::kNone;
  // Lists and the welcome screen open files without a dialog, so show the error as a notice.
  if (!done && dialog.open == Dialog::kNone) state.notice = dialog.error;
}

void show_error(UiState& state, const Status& done) {
  if (!done) state.notice = words::text_of(done.error());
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
  if (page == Page::kNode) state.signals.pane_wanted.send("node");
  state.page = page;
  state.pane_open = true;
}

void show_selection(UiState& state) {
  // The page of the user's program shows the output of the selected node.
  const bool stays = state.pane_open && state.page == Page::kProgram && !state.tabbed &&
                     state.selected_node() != raft::kNoNode;
  if (!stays || state.shown.has(Show::kStep)) open_page(state, Page::kNode);
}

std::optional<StageView> stage_named(std::string_view name) {
  if (name == "ring") return StageView::kRing;
  if (name == "sequence") return StageView::kSequence;
  if (name == "both") return StageView::kBoth;
  if (name == "history") return StageView::kHistory;
  return std::nullopt;
}

void forget_run(UiState& state) {
  state.welcome_open = false;
  state.opened.clear();
  state.selected = {};
  state.hovered = {};
  state.told = {};
  state.history_check.reset();
  state.needs_program = false;
  state.playing = false;
  state.console.error.clear();
  state.console.echo.clear();
  state.signals.new_run.send();
}

UiState::UiState() = default;
UiState::~UiState() = default;

}  // namespace ui
