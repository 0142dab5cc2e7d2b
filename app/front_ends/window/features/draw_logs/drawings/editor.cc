// The logs that the mouse edits, and the row of values that opens above a cell.
#include <algorithm>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/draw_logs/requests.h"
#include "app/front_ends/window/features/draw_logs/set_up.h"
#include "app/pictures/desk_picture/log_cells.h"
#include "raft/node_name.h"

namespace ui::drawing {
namespace {

using CellKind = drawn::Cell::Kind;
using scene::Box;

constexpr float kEditorTitle = 32, kEditorFoot = 8;

std::string widget_of(const drawn::Cell& cell) {
  constexpr std::array kNames = {"entry", "term", "vote", "commit"};
  return std::string("drawn.") + kNames[static_cast<std::size_t>(cell.kind)] + ":" +
         raft::node_name(drawn::id_of(cell.place)) +
         (cell.kind == CellKind::kEntry ? ":" + std::to_string(cell.index) : "");
}

Tip tip_of(const Draft& draft, const drawn::Cell& cell) {
  if (cell.kind == CellKind::kTerm) {
    return {tr("The node's current term"),
            draft.drawing()[cell.place].term_open
                ? tr("It is open, so it takes the lowest value with which the logs can occur")
                : tr("It stays as it is. A question mark leaves it open")};
  }
  if (cell.kind == CellKind::kVote)
    return {tr("Its vote in that term. A question mark leaves it open")};
  if (cell.kind == CellKind::kCommit) return {tr("The last entry that it knows to be committed")};
  const drawn::Entry entry = drawn::entry_at(draft.drawing()[cell.place].log, cell.index);
  const drawn::Stretch* stretch = draft.hidden ? nullptr : draft.answers().about(entry);
  return {tr("Entry {1}: index {2}, term {3}", drawn::print(entry), entry.index.value,
             entry.term.value),
          stretch == nullptr ? "" : stretch->reason.text()};
}

class LogsEditor {
 public:
  LogsEditor(PanelContext& c, Surface& s) : c_(c), s_(s), draft_(c.part<SettingUp>().draft()) {}

  // Returns the cursor's box if it is in sight.
  std::optional<Box> draw() {
    const Draft::Judged* tried = draft_.offered ? &draft_.after(*draft_.offered) : nullptr;
    log_drawings::DrawnLogs logs = log_drawings::logs_of(draft_.drawing(), nullptr);
    logs.fields = true;
    lay_out(logs);
    const drawn::Answers& answers = tried != nullptr ? tried->answers : draft_.answers();
    logs = log_drawings::logs_of(tried != nullptr ? tried->drawing : draft_.drawing(),
                                 draft_.hidden ? nullptr : &answers);
    logs.fields = true;
    logs.selected = draft_.selected;
    for (const auto& [entry, stretch] : answers.stretch_of) {
      if (draft_.pointed && answers.about(entry) == answers.about(*draft_.pointed))
        logs.pointed.push_back(entry);
    }
    log_drawings::draw_drawn_logs(s_.pen(), logs, layout_);
    draw_title();
    if (!draft_.dragging) draft_.offered.reset();
    for (std::size_t place = 0; place < logs.drawing.size(); ++place)
      take_row(place, logs.drawing[place].log.size());
    if (!draft_.cursor ||
        (draft_.cursor->kind == CellKind::kEntry && !layout_.shows(draft_.cursor->index)))
      return std::nullopt;
    const Box cursor = layout_.box_of(*draft_.cursor);
    s_.list().rect(cursor.inset(-2), 6,
                   tried != nullptr ? s_.pen().dashed(s_.t().accent, 2, 4, 3)
                                    : s_.pen().stroked(s_.t().accent, 2));
    return cursor;
  }

 private:
  void lay_out(const log_drawings::DrawnLogs& logs) {
    const float margin = pane_margin(c_.layout) - 10;
    const Box room{margin, kEditorTitle - 8, s_.w() - 2 * margin,
                   s_.h() - kEditorTitle + 8 - kEditorFoot};
    layout_ = log_drawings::lay_editor(logs, room, draft_.first_index);
    if (std::exchange(draft_.follows_cursor, false) && draft_.cursor &&
        draft_.cursor->kind == CellKind::kEntry) {
      const std::size_t index = draft_.cursor->index;
      const std::size_t least = index + 2 - std::min(index + 1, layout_.columns);
      layout_ =
          log_drawings::lay_editor(logs, room, std::min(index, std::max(layout_.first, least)));
    }
    draft_.first_index = layout_.first;
    more_right_ = log_drawings::lay_editor(logs, room, layout_.first + 1).first > layout_.first;
  }

  void draw_title() {
    Column column(s_, pane_margin(c_.layout), Gap::kTight);
    const std::size_t step = std::max<std::size_t>(layout_.columns / 2, 1);
    const auto scroll = [&](const char* name, const char* sign, bool enabled, std::size_t to) {
      if (layout_.first == 1 && !more_right_) return piece::none();
      return chip(name, {.label = std::string(" ") + sign + " ", .enabled = enabled},
                  [this, to] { draft_.first_index = to; });
    };
    column.line(
        {piece::label(tr("Logs"), column.type().heading),
         piece::text(tr("Click + to add an entry, or a value to change it."), column.type().faint),
         piece::fill(),
         scroll("drawn.left", "‹", layout_.first > 1,
                layout_.first - std::min(step, layout_.first - 1)),
         scroll("drawn.right", "›", more_right_, layout_.first + step),
         piece::label(tr("Hide answers"), column.type().faint),
         piece::toggle("drawn.hide", draft_.hidden)});
  }

  void choose(const drawn::Cell& cell) {
    draft_.cursor = cell;
    draft_.selected = cell.place;
    draft_.choosing = draft_.follows_cursor = true;
  }

  void take_cell(const drawn::Cell& cell) {
    const Box box = layout_.box_of(cell);
    const std::string name = widget_of(cell);
    const Touch touch = s_.touch(name, box, true, false);
    if (touch.hovered) s_.list().rect(box.inset(-1), 5, s_.pen().stroked(s_.t().ink2, 1.2F));
    if (touch.hovered && !draft_.choosing && draft_.cursor != cell)
      s_.tip(name, touch, tip_of(draft_, cell));
    if (touch.clicked) choose(cell);
  }

  // A click on the sign adds an entry, and dragging it moves the log's end.
  void take_end(std::size_t place, std::size_t shown_length) {
    const drawn::Drawing& logs = draft_.drawing();
    const std::size_t length = logs[place].log.size();
    const drawn::Cell after{place, CellKind::kEntry, length + 1};
    if (!layout_.shows(after.index)) return;
    const std::string name = "drawn.add:" + raft::node_name(drawn::id_of(place));
    const Touch touch = s_.touch(name, layout_.box_of(after), true, false);
    if (!draft_.choosing) s_.tip(name, touch, {tr("Add an entry, or drag to move the log's end")});
    const Box sign = layout_.box_of({place, CellKind::kEntry, shown_length + 1});
    if (touch.hovered) s_.list().rect(sign, 5, {.fill = s_.t().raised, .stroke = s_.t().control});
    const scene::Paint stroke = s_.pen().stroked(touch.hovered ? s_.t().ink : s_.t().ink2, 1.5F);
    const float x = sign.x + sign.w / 2, y = sign.y + sign.h / 2;
    s_.list().line({x - 5, y}, {x + 5, y}, stroke);
    s_.list().line({x, y - 5}, {x, y + 5}, stroke);
    if (touch.held) {
      const std::size_t end = std::clamp<std::size_t>(
          layout_.index_at(s_.mouse().x), layout_.first,
          std::min<std::size_t>(layout_.first + layout_.columns - 1, sim::kMostBootEntries + 1));
      draft_.dragging = end != after.index;
      draft_.offered.reset();
      if (end < after.index) draft_.offered = {{place, CellKind::kEntry, end}, 0};
      if (end > after.index)
        draft_.offered = {{place, CellKind::kEntry, end - 1},
                          drawn::with_length(logs, place, end - 1)[place].log.back().value};
    } else if (draft_.dragging && draft_.offered && draft_.offered->cell.place == place) {
      c_.out.emplace_back(Redraw{drawn::edited(logs, *draft_.offered)});
      draft_.dragging = false;
    } else if (touch.clicked && length == sim::kMostBootEntries) {
      c_.state.notice = tr("A drawn log has at most {1} entries", length);
    } else if (touch.clicked) {
      c_.out.emplace_back(Redraw{drawn::with_length(logs, place, length + 1)});
      choose(after);
    }
  }

  void take_row(std::size_t place, std::size_t shown_length) {
    const std::string node = raft::node_name(drawn::id_of(place));
    if (s_.touch("drawn.row:" + node, layout_.name_box(place), true, false).clicked)
      draft_.selected = place;
    const Touch up = s_.touch("drawn.up:" + node, layout_.up_box(place), true, false);
    s_.tip("drawn.up:" + node, up,
           {tr("A node that is down misses the next election, but may return")});
    if (up.clicked) {
      drawn::Drawing next = draft_.drawing();
      next[place].down = !next[place].down;
      c_.out.emplace_back(Redraw{std::move(next)});
    }
    for (const CellKind kind : {CellKind::kTerm, CellKind::kVote, CellKind::kCommit})
      take_cell({place, kind});
    for (std::size_t index = layout_.first;
         layout_.shows(index) && index <= draft_.drawing()[place].log.size(); ++index)
      take_cell({place, CellKind::kEntry, index});
    take_end(place, shown_length);
  }

  PanelContext& c_;
  Surface& s_;
  Draft& draft_;
  log_drawings::DrawnLayout layout_;
  bool more_right_ = false;
};

void draw_choice(PanelContext& c, Surface& s, const Box& box, const drawn::Edit& edit) {
  Draft& draft = c.part<SettingUp>().draft();
  const bool entry = edit.cell.kind == CellKind::kEntry, removes = entry && edit.value == 0;
  const std::string text =
      removes ? tr("remove") : log_drawings::value_text(edit.cell.kind, edit.value);
  const bool open = edit.cell.kind == CellKind::kTerm && draft.drawing()[edit.cell.place].term_open;
  const bool current =
      edit.value == (open ? drawn::Edit::kTermOpen : drawn::value_of(draft.drawing(), edit.cell));
  const Touch touch = s.touch("drawn.choice:" + (removes ? "remove" : text), box, true, false);
  if (entry && !removes) {
    using enum picture::EntryState;
    scene::draw_lone_entry(s.pen(), box, {edit.value}, current ? kCommitted : kStored, 14);
  } else {
    s.list().rect(box, 5, {.fill = current ? s.t().accent : s.t().sunken, .stroke = s.t().divider});
    s.list().text(box.x + box.w / 2, box.y + box.h / 2 + 4.5F, text,
                  {.size = 13,
                   .color = current ? s.t().on_accent : s.t().ink,
                   .anchor = scene::Anchor::kMiddle});
  }
  if (touch.hovered) s.list().rect(box.inset(-1.5F), 6, s.pen().stroked(s.t().accent, 1.5F));
  if (!draft.hidden && draft.after(edit).answers.occurrence.can == false) {
    s.list().circle(box.right() - 2, box.y + 2, 6, {.fill = s.t().raised});
    scene::draw_icon(s.pen(), scene::Icon::kCross, box.right() - 2, box.y + 2, s.t().danger, 0.65F);
  }
  if (touch.hovered && !current) draft.offered = edit;
  if (!touch.clicked) return;
  c.out.emplace_back(Redraw{drawn::edited(draft.drawing(), edit)});
  draft.choosing = false;
}

// It opens above the cell, because people draw from the top down.
void draw_chooser(PanelContext& c, const drawn::Cell& cell, const Box& at) {
  constexpr float kHigh = 40, kPad = 7, kRemove = 60;
  Draft& draft = c.part<SettingUp>().draft();
  const std::vector<std::uint64_t> values = drawn::values_for(draft.drawing(), cell);
  const bool entry = cell.kind == CellKind::kEntry;
  const float fixed = 2 * kPad + (entry ? kRemove : -4.0F),
              count = static_cast<float>(values.size());
  const float pitch =
      std::min(cell.kind == CellKind::kVote ? 44.0F : 37.0F, (c.layout.w - fixed) / count);
  const float wide = fixed + pitch * count;
  const Box box{std::max(0.0F, std::min(at.x + at.w / 2 - wide / 2, c.layout.w - wide)),
                at.y - kHigh - 3, wide, kHigh};
  Pane s(c.gui, "###chooser", box, {}, false, true);
  s.list().rect({0.5F, 0.5F, wide - 1, kHigh - 1}, 7,
                {.fill = s.t().raised, .stroke = s.t().control});
  float x = kPad;
  for (const std::uint64_t value : values) {
    draw_choice(c, s, {x, kPad, pitch - 4, kHigh - 2 * kPad}, {cell, value});
    x += pitch;
  }
  if (entry) draw_choice(c, s, {x, kPad, kRemove, kHigh - 2 * kPad}, {cell, 0});
  if (ImGui::IsMouseClicked(ImGuiMouseButton_Left) && !Box{0, 0, wide, kHigh}.contains(s.mouse()))
    draft.choosing = false;
}

}  // namespace

float logs_editor_height(const PanelContext& c) {
  return kEditorTitle - 8 + kEditorFoot +
         log_drawings::editor_height(c.part<SettingUp>().draft().drawing().size(), c.layout.tabbed);
}

void draw_logs_editor(PanelContext& c, const Box& box) {
  Draft& draft = c.part<SettingUp>().draft();
  std::optional<Box> cursor;
  {
    Pane s(c.gui, "###set_up_logs", box, c.gui.theme->panel);
    cursor = LogsEditor(c, s).draw();
  }
  if (!ImGui::IsMouseDown(ImGuiMouseButton_Left)) draft.dragging = false;
  if (cursor && draft.cursor && draft.choosing && c.state.dialog.open == Dialog::kNone)
    draw_chooser(c, *draft.cursor, {box.x + cursor->x, box.y + cursor->y, cursor->w, cursor->h});
}

}  // namespace ui::drawing
