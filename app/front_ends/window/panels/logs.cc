#include <algorithm>
#include <utility>

#include "app/explaining/explain/entry_words.h"
#include "app/front_ends/window/actions/asking.h"
#include "app/front_ends/window/panels/panels.h"
#include "app/front_ends/window/state/changes.h"
#include "app/pictures/scene/log_cells.h"
#include "app/pictures/scene/logs.h"
#include "app/pictures/scene/ring.h"
#include "app/presenting/stage.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/scenario/predicate.h"

namespace ui {

namespace {

// Centres the requested entry, unless it is already in sight.
void bring_into_sight(LogsState& state, const scene::LogsLayout& g, double tail) {
  if (const auto show = std::exchange(state.show, std::nullopt)) {
    const auto columns = static_cast<double>(g.columns), place = static_cast<double>(*show);
    const double left = state.follow ? tail : state.first;
    if (place < left || place >= left + columns) {
      state.first = std::clamp(place - columns / 2, 1.0, tail);
      state.follow = state.first >= tail;
    }
  }
}

// Tooltips on the column heads that explain the marks in the rows.
void explain_heads(Surface& s, const scene::LogsLayout& g) {
  const std::pair<const char*, const char*> kLines[] = {
      {tr_later("Durable: up to here the entries are on the node's disk"),
       tr_later("The dashed line with a square")},
      {tr_later("Commit: up to here entries never change, as far as this node knows"),
       tr_later("The upright bar with a flag")},
      {tr_later("Applied: up to here entries are in its key-value store"),
       tr_later("The short bar at the foot")}};
  for (int k = 0; k < 3 && g.figures; ++k) {
    const float right = g.numbers + static_cast<float>(k) * g.number_step;
    const std::string name = "logs.head." + std::to_string(k);
    s.tip(name, s.touch(name, {right - g.number_step + 8, 8, g.number_step - 6, 26}, true, false),
          {tr(kLines[k].first), tr(kLines[k].second), ""});
  }
}

// How safe an entry is, as far as this node knows.
std::string safety_of(const sim::NodeView& node, const scene::CellView& cell) {
  switch (cell.state) {
    case scene::CellState::kUnsynced:
      return tr("Appended; a crash may lose it until the disk has synced");
    case scene::CellState::kHeld:
      return tr("Appended; the trace does not show whether it is on disk");
    case scene::CellState::kDurable:
      if (node.disk_fault == sim::DiskFaultKind::kLie) return tr("Confirmed by a disk that lies");
      return tr("On its disk, not known to be committed");
    case scene::CellState::kCommitted:
      return tr("Committed as this node knows it: it never changes");
    case scene::CellState::kApplied:
      return tr("Committed and applied to its key-value store");
    case scene::CellState::kConflict:
      return cell.doomed
                 ? tr("This log contradicts a committed entry, so this entry will be overwritten")
                 : tr("This log contradicts the leader's, so this entry may be overwritten");
    case scene::CellState::kMissing:
    case scene::CellState::kCompacted:
      break;
  }
  return "";
}

// Asks about the first thing that has not happened to the node's entry yet.
void ask_about_entry(PanelContext& c, const sim::NodeView& node, why::EntryId entry) {
  if (analysis::committed_term(c.view, entry.index) != entry.term) {
    c.out.emplace_back(why::Question{why::Asks::kNotCommitted, {}, entry});
  } else if (node.applied < entry.index) {
    c.out.emplace_back(why::Question{why::Asks::kNotApplied, node.id, entry});
  }
}

}  // namespace

void choose_in_logs(PanelContext& c, raft::NodeId node) {
  c.state.selected = scene::Target::of_node(node);
  c.state.keyboard_focus = false;
  c.state.pane_open = true;
  if (c.layout.has_logs) show_selection(c.state);
}

void explain_entry(PanelContext& c, Surface& s, const Touch& touch, raft::NodeId holder,
                   std::uint64_t index) {
  const sim::NodeView* node = c.view.node(holder);
  if (!touch.hovered || node == nullptr) return;
  if (node->unknown.last.is_covered())
    return s.tip("logs:covered", touch, {tr("Hidden until you answer"), "", ""});
  if (index > node->last.value) return;
  const scene::CellView cell = scene::cell_view(*node, index, c.view.node(c.view.leader));
  const bool shown = cell.state != scene::CellState::kMissing &&
                     cell.state != scene::CellState::kCompacted && c.puzzle == nullptr &&
                     !c.run.covers().any();
  const bool open = shown && c.run.why_not(Needs::kActing).empty();
  const bool waits = open && analysis::committed_term(c.view, {index}).value == 0;
  const bool clicked = shown && touch.clicked && ImGui::GetMouseDragDelta().x == 0;
  if (clicked && c.asking->why_not().empty()) {
    ask_about_entry(c, *node, {{index}, cell.term});
  } else if ((open && touch.right_clicked) || (waits && clicked)) {
    open_menu_on(c.state, scene::Target::of_node(holder));
    c.state.menu_entry = {{index}, cell.term};
  }
  const std::string where = tr("Entry {1} · term {2} on {3}", index, scene::term_text(cell.term),
                               scene::node_label(node->id));
  Tip tip{where, "", "§5.3"};
  if (cell.state == scene::CellState::kMissing) return;
  const bool gives_away = cell.state == scene::CellState::kConflict &&
                          c.run.covers().hides(lesson::Coverable::kForecast);
  tip.more = gives_away || node->unknown.commit.is_covered() ? tr("Hidden until you answer")
                                                             : safety_of(*node, cell);
  if (cell.state == scene::CellState::kCompacted) {
    tip = {tr("Up to {1} the log of {2} is a snapshot", node->snapshot_index.value,
              scene::node_label(node->id)),
           "", "§7"};
  }
  const raft::EntryPtr entry =
      node->log != nullptr && index >= node->first.value ? node->log->entry({index}) : nullptr;
  if (entry != nullptr) {
    tip.what += ": " + explain::entry_words(*entry).text();
    tip.more += "; " + explain::holders_words(c.view, *entry).text();
  }
  s.tip("logs:" + std::to_string(node->id.value) + ":" + std::to_string(index), touch, tip);
}

void draw_logs(PanelContext& c, const scene::Box& box) {
  if (!c.state.details) return draw_simple_logs(c, box);
  Pane s(c.gui, "###logs", box, c.gui.theme->panel);
  LogsState& state = c.state.logs;
  presenting::TableLook look{.box = {0, 0, s.w(), s.h()},
                             .small = c.layout.small,
                             .selected = c.state.selected_node(),
                             .changed = c.changes.changed()};
  const scene::LogsLayout g = scene::layout_logs(c.view, look.box, look.small);
  const auto tail = static_cast<double>(scene::log_scroll_end(c.view, g));
  bring_into_sight(state, g, tail);
  explain_heads(s, g);
  const Touch touch = s.touch("logs", look.box, true, false);
  const ImGuiIO& io = ImGui::GetIO();
  const double first = state.follow ? tail : std::clamp(state.first, 1.0, tail);
  double moved = first;
  if (touch.hovered && (io.MouseWheel != 0 || io.MouseWheelH != 0))
    moved -= static_cast<double>(io.MouseWheel + io.MouseWheelH) * 3;
  look.first = static_cast<std::uint64_t>(first);
  const scene::LogsHit hit = presenting::hit_table(c.view, look, s.mouse());
  if (touch.held && ImGui::IsMouseClicked(ImGuiMouseButton_Left)) state.dragging_bar = hit.in_bar;
  if (!touch.held) state.dragging_bar = false;
  if (touch.held && state.dragging_bar) {
    const double share =
        std::clamp(static_cast<double>((s.mouse().x - g.bar.x) / g.bar.w), 0.0, 1.0);
    moved =
        share * static_cast<double>(scene::last_index(c.view)) - static_cast<double>(g.columns) / 2;
  } else if (touch.held && io.MouseDelta.x != 0) {
    moved -= static_cast<double>(io.MouseDelta.x / (g.column * s.gui().k));
  }
  if (moved != first) {
    state.first = std::clamp(moved, 1.0, tail);
    state.follow = state.first >= tail - 0.01;
    look.first = static_cast<std::uint64_t>(state.first);
  }
  look.hovered_index = touch.hovered ? hit.index : std::nullopt;
  presenting::draw_table(s.pen(), c.view, c.stage.marks(), look);
  s.list().line({0, 0.5f}, {s.w(), 0.5f}, {.stroke = s.t().divider, .width = 1});

  if (touch.clicked && hit.node && !hit.in_bar && ImGui::GetMouseDragDelta().x == 0)
    choose_in_logs(c, *hit.node);
  if (hit.node && hit.index) explain_entry(c, s, touch, *hit.node, *hit.index);
}

}  // namespace ui
