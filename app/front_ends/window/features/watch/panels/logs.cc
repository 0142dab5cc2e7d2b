// The table of logs in the window: its scrolling, and the tooltips and clicks of its logs and
// stores.
#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "app/explaining/explain/entry_words.h"
#include "app/explaining/explain/row_note.h"
#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/pages/pages.h"
#include "app/front_ends/window/features/watch/panels/expect_this.h"
#include "app/front_ends/window/features/watch/panels/stage_headline.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/features/watch/questions.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/changes.h"
#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/desk_picture/logs.h"
#include "app/pictures/scene/target.h"
#include "app/presenting/for_class/step_picture.h"
#include "app/presenting/for_desk/logs.h"
#include "app/presenting/stage.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/stores.h"
#include "app/simulation/teller/labels.h"
#include "app/support/characters/shortened.h"

namespace ui {

namespace {

void scroll_logs_to(LogsState& state, const picture::Table& g, double first) {
  const auto newest = static_cast<double>(g.scroll.newest);
  state.first = std::clamp(first, static_cast<double>(g.scroll.oldest), newest);
  state.follow = state.first >= newest;
  state.shown_at = 0;
}

std::uint64_t leftmost_cell(const LogsState& state) {
  return state.follow ? 0 : static_cast<std::uint64_t>(std::llround(state.first));
}

// Scrolls to the entry, unless it has a cell already.
void bring_into_sight(PanelContext& c, Surface& s, presenting::LogsLook look, std::uint64_t index) {
  LogsState& state = c.state.own<WatchState>().logs;
  // The cells differ in width, so an attempt to centre the entry may miss it.
  for (const double share : {0.5, 0.0}) {
    look.first = leftmost_cell(state);
    const picture::Table g =
        presenting::layout_logs(s.list().measure(), c.view, c.stage.marks(), look);
    if (index < g.scroll.oldest || index >= g.scroll.newest)
      return scroll_logs_to(state, g, static_cast<double>(g.scroll.newest));
    const auto shows = [index](const picture::Column& one) { return one.wide && one.has(index); };
    if (std::any_of(g.columns.all.begin(), g.columns.all.end(), shows)) return;
    scroll_logs_to(state, g,
                   static_cast<double>(index) - share * static_cast<double>(g.scroll.count));
  }
}

void scroll_with_mouse(PanelContext& c, Surface& s, const Touch& touch, const picture::Table& g,
                       bool in_bar) {
  constexpr float kUsualCell = 64;
  LogsState& state = c.state.own<WatchState>().logs;
  const ImGuiIO& io = ImGui::GetIO();
  if (touch.held && ImGui::IsMouseClicked(ImGuiMouseButton_Left)) state.dragging_bar = in_bar;
  if (!touch.held || g.bar.w <= 0) state.dragging_bar = false;
  const auto cells = static_cast<double>(g.scroll.count),
             newest = static_cast<double>(g.scroll.newest);
  if (state.dragging_bar) {
    const auto share = static_cast<double>((s.mouse().x - g.bar.x) / g.bar.w);
    return scroll_logs_to(state, g,
                          share * static_cast<double>(scene::last_index(c.view)) - cells / 2);
  }
  double back = 0;
  if (touch.hovered)
    back = static_cast<double>(io.MouseWheel + io.MouseWheelH) * std::clamp(cells / 2, 1.0, 3.0);
  if (touch.held && ImGui::IsMouseDragging(ImGuiMouseButton_Left))
    back += static_cast<double>(io.MouseDelta.x / (kUsualCell * s.gui().k));
  if (back != 0)
    scroll_logs_to(state, g, (state.follow ? newest : std::min(state.first, newest)) - back);
}

std::string stored_value_words(const sim::NodeView& node, const std::string& key) {
  const kv::Row* row = analysis::stored_row(node, key);
  if (row == nullptr)
    return tr("{1} has no key {2}", words::node_label(node.id), characters::shortened(key, 40));
  return tr("{1} has {2}, from entry {3}", words::node_label(node.id),
            words::value_label(key, row->value), row->index.value);
}

Tip tip_of_store(const sim::ClusterView& view, const sim::NodeView* node,
                 const picture::KeyColumn* column, bool asks) {
  if (node == nullptr)
    return {tr("The values that each node has applied"),
            tr("An old value is grey. On a running node, it turns amber after two ticks"), ""};
  if (node->unknown.store.is_covered() || node->unknown.applied.is_covered())
    return {tr("Hidden until you answer"), "", ""};
  if (!analysis::has_known_store(*node)) return {tr("Its store cannot be read"), "", ""};
  const std::string click = asks ? "" : tr("Click to see all its keys");
  if (column == nullptr) return {click, "", ""};
  const bool old = analysis::value_age(view, *node, column->key, {}) == analysis::ValueAge::kOld;
  return {
      stored_value_words(*node, column->key),
      old ? tr("That is old: {1}", stored_value_words(*analysis::newest_store(view), column->key))
          : click,
      ""};
}

// How safe an entry is, as far as this node knows.
std::string safety_of(const sim::NodeView& node, const scene::CellView& cell) {
  switch (cell.state) {
    case scene::CellState::kUnsynced:
      return tr("Appended; a crash may lose it until the disk has synced");
    case scene::CellState::kHeld:
      return tr("Appended; the trace does not show whether it is on disk");
    case scene::CellState::kDurable:
      if (node.disk_lies) return tr("Confirmed by a disk that lies");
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

void choose_in_logs(PanelContext& c, raft::NodeId node) {
  c.state.selected = scene::Target::of_node(node);
  c.state.own<WatchState>().keyboard_focus = false;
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
  const bool clicked = shown && touch.clicked;
  if ((open && touch.right_clicked) || (waits && clicked && !can_ask(c))) {
    open_menu_on(c.state, scene::Target::of_node(holder));
    c.state.own<WatchState>().menu_entry = {{index}, cell.term};
  }
  const std::string where = tr("Entry {1} · term {2} on {3}", index, words::term_text(cell.term),
                               words::node_label(node->id));
  Tip tip{where, "", "§5.3"};
  if (cell.state == scene::CellState::kMissing) return;
  const bool gives_away = cell.state == scene::CellState::kConflict &&
                          c.run.covers().hides(lesson::Coverable::kForecast);
  tip.more = gives_away || node->unknown.commit.is_covered() ? tr("Hidden until you answer")
                                                             : safety_of(*node, cell);
  for (const explain::RepeatedEntry& repeat : c.stage.marks().repeats) {
    if (repeat.index.value == index && explain::has_skipped(*node, repeat))
      tip.more = tr("It repeats a request, so the store has skipped it");
  }
  if (cell.state == scene::CellState::kCompacted) {
    tip = {tr("{1} has compacted its log up to entry {2}, of term {3}", words::node_label(node->id),
              node->snapshot_index.value, words::term_text(node->snapshot_term)),
           tr("These entries are gone. Its key-value store has their effect"), "§7"};
  }
  const raft::EntryPtr entry =
      node->log != nullptr && index >= node->first.value ? node->log->entry({index}) : nullptr;
  if (entry != nullptr) {
    tip.what += ": " + explain::entry_words(*entry).text();
    tip.more += "; " + explain::holders_words(c.view, *entry).text();
  }
  offer_question(c, touch, question_of_entry(c.view, *node, index), tip);
  s.tip("logs:" + std::to_string(node->id.value) + ":" + std::to_string(index), touch, tip);
}

void touch_log(PanelContext& c, Surface& s, const Touch& touch, const presenting::LogsLook& look,
               const picture::Table& g, const picture::TableHit& hit) {
  const sim::NodeView& node = *c.view.node(*hit.node);
  const picture::Column* const column = hit.column;
  const bool is_compacted =
      column != nullptr && node.first.value > column->first &&
      s.mouse().x < g.columns.span(1, node.first.value - 1).second + g.columns.gap;
  const bool in_log = column != nullptr && column->first <= node.last.value;
  if (in_log && column->is_fold() && !is_compacted) {
    s.tip("logs.folded", touch,
          {scene::logs_agree_on(c.view, column->first, column->last)
               ? tr("Entries {1} to {2}, on which all agree", column->first, column->last)
               : tr("Entries {1} to {2}, for which there is no room", column->first, column->last),
           tr("Click to see each of them"), ""});
    if (touch.clicked) bring_into_sight(c, s, look, std::min(column->last, node.last.value));
    return;
  }
  if (touch.clicked) choose_in_logs(c, node.id);
  if (in_log || (column != nullptr && node.unknown.last.is_covered()))
    return explain_entry(c, s, touch, node.id, column->first);
  const presenting::Marks& marks = c.stage.marks();
  const std::string note =
      marks.foretells ? explain::row_note(c.view, node, marks.gone).text() : "";
  if (!note.empty()) s.tip("logs.note:" + std::to_string(node.id.value), touch, {note, "", ""});
}

void touch_store(PanelContext& c, Surface& s, const Touch& touch, const picture::TableHit& hit) {
  const sim::NodeView* const node = c.view.node(hit.node.value_or(raft::kNoNode));
  const bool has_key = node != nullptr && hit.key != nullptr, asks = has_key && can_ask(c);
  Tip tip = tip_of_store(c.view, node, hit.key, asks);
  if (has_key) {
    offer_expectation(c, touch, node->id, script::value_predicate(*node, hit.key->key), tip);
    offer_question(c, touch, why::Question{why::Asks::kValue, node->id, {}, 0, hit.key->key}, tip);
  }
  s.tip("logs.store", touch, tip);
  if (touch.clicked && node != nullptr && !asks) open_table(c.state, node->id, "kv");
}

}  // namespace

const presenting::EarlierRows* rows_before_step(const PanelContext& c) {
  return c.state.shown.has(Show::kStep) ? c.part<StepInWatch>().rows_before()
                                        : c.readings.changes.before();
}

picture::Table draw_table(PanelContext& c, Surface& s, const scene::Box& box,
                          picture::Density density) {
  LogsState& state = c.state.own<WatchState>().logs;
  const StepInWatch& step = c.part<StepInWatch>();
  presenting::LogsLook look{
      .box = box,
      .density = density,
      .legend = c.state.legend && !c.state.shown.has(Show::kDemo) && !c.gui.picture,
      .islands = !c.state.shown.has(Show::kProof),  // a proof keeps the rows as they were drawn
      .progress = c.state.details,
      .selected = c.state.selected_node(),
      .acting = step.acting_node(),
      .followed = step.followed_index(),
      .before = rows_before_step(c)};
  const std::uint64_t last = scene::last_index(c.view);
  if (state.shown_at != 0 && state.shown_at != last) state.follow = true;
  if (const auto index = std::exchange(state.show, std::nullopt)) {
    bring_into_sight(c, s, look, *index);
    state.shown_at = last;
  }
  look.first = leftmost_cell(state);
  if (c.state.shown.has(Show::kStep)) look.kept = presenting::entries_of_step(c.stage).first;
  Touch touch = s.touch("logs", look.box, true, false);
  touch.clicked = touch.clicked && ImGui::GetMouseDragDelta().x == 0;
  if (touch.hovered) look.mouse = s.mouse();
  picture::Table table = presenting::draw_logs(s.pen(), c.view, c.stage.marks(), look);
  step.mark_rows(c, s, table);
  const picture::TableHit hit =
      look.mouse ? picture::hit_table(table, *look.mouse) : picture::TableHit{};
  scroll_with_mouse(c, s, touch, table, hit.part == picture::TablePart::kBar);
  if (hit.part == picture::TablePart::kStore) {
    touch_store(c, s, touch, hit);
  } else if (hit.part == picture::TablePart::kLog) {
    if (hit.node) touch_log(c, s, touch, look, table, hit);
  } else if (hit.part != picture::TablePart::kBar) {
    touch_table_value(c, s, touch, hit);
    if (touch.clicked && hit.part == picture::TablePart::kField && hit.node)
      choose_in_logs(c, *hit.node);
  }
  return table;
}

void draw_logs(PanelContext& c, const scene::Box& box) {
  Pane s(c.gui, "###logs", box, c.gui.theme->panel);
  draw_table(c, s, {0, 0, s.w(), s.h()}, picture::Density::kWatch);
  s.list().line({0, 0.5F}, {s.w(), 0.5F}, {.stroke = s.t().divider, .width = 1});
}

}  // namespace ui
