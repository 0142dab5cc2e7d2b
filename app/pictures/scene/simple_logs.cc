#include "app/pictures/scene/simple_logs.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <set>
#include <string>

#include "app/pictures/scene/entry_label.h"
#include "app/pictures/scene/islands.h"
#include "app/pictures/scene/log_cells.h"
#include "app/pictures/scene/logs.h"
#include "app/pictures/scene/simple_columns.h"
#include "app/pictures/scene/term_mark.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;

namespace {

constexpr float kPeek = 17;   // how far a replaced card sticks out below the new one
constexpr float kWater = 20;  // the gap between the rows of two islands
constexpr float kNotes = 160;
constexpr float kNoteBelow = 20;  // the height of a note below a row

constexpr float kCompactNotes = 190;

float compact_row(bool small) { return small ? 26 : 30; }

// How safe an entry is on a node. kHeld means that it is unknown whether the disk has it.
enum class Safety : std::uint8_t { kLost, kHeld, kStored, kCommitted };

Safety safety_of(CellState state) {
  switch (state) {
    case CellState::kUnsynced:
      return Safety::kLost;
    case CellState::kCommitted:
    case CellState::kApplied:
    case CellState::kCompacted:
      return Safety::kCommitted;
    case CellState::kHeld:
      return Safety::kHeld;
    case CellState::kMissing:
    case CellState::kDurable:
    case CellState::kConflict:
      break;
  }
  return Safety::kStored;
}

// Shortens a label to fit `room`. It cuts the key before it cuts the value, as in "c…=green".
std::string fitting(const TextMeasure& measure, const std::string& words, float room,
                    const Style& style) {
  std::size_t value_at = words.find('=');
  const bool too_wide = is_plain(words) && measure.width_in(words, style) > room;
  if (value_at == std::string::npos || !too_wide) {
    std::string all = shortened(measure, words, room, style);
    if (value_at == std::string::npos || !all.ends_with("…")) return all;
  }
  if (value_at > 0 && words[value_at - 1] == '+') --value_at;
  const std::string value = shortened(measure, words.substr(value_at), room, style);
  const float rest = room - measure.width_in(value, style);
  if (rest < measure.width_in("…", style)) return value;
  return shortened(measure, words.substr(0, value_at), rest, style) + value;
}

std::string span_text(const SimpleColumn& column) {
  if (column.first == column.last) return grouped(column.first);
  return grouped(column.first) + "–" + grouped(column.last);
}

// The text on a column's cards. Most logs have the same entry in a column, so the text is fitted to
// the card's width once and then reused.
struct SimpleLabel {
  raft::EntryPtr entry{};
  std::string text{};
  float size = 0;  // 0: not fitted yet
};

bool is_slim(const SimpleLogsInput& input) { return input.panel.w < 480; }

std::string index_text(std::uint64_t index, const SimpleLogsInput& input) {
  return is_slim(input) ? short_count(index) : std::to_string(index);
}

bool peeks(const SimpleLogsInput& input, raft::NodeId node) {
  return std::any_of(input.gone.begin(), input.gone.end(),
                     [node](const GoneEntry& entry) { return entry.node == node && !entry.crash; });
}

// Returns the extra height that a row needs for replaced cards and for its note.
float room_below(const SimpleLogsInput& input, raft::NodeId node) {
  const bool noted =
      input.upright && std::any_of(input.notes.begin(), input.notes.end(),
                                   [node](const auto& note) { return note.first == node; });
  return (peeks(input, node) ? kPeek : 0) + (noted ? kNoteBelow : 0);
}

struct SimpleDrawing {
  const sim::ClusterView& view;
  const SimpleLogsInput& input;
  const SimpleLogsLayout& layout;
  const Theme& t;
  DisplayList& list;
  Pen pen{list, t};
  // The kinds of marks that were drawn. The legend explains only these.
  std::set<Safety> seen{};
  bool replaced = false, crashed = false, contradicted = false;
  std::vector<SimpleLabel> labels = std::vector<SimpleLabel>(layout.columns.size());

  void heads();
  void indexes(const sim::NodeView& node, float mid);
  void fit(SimpleLabel& label, float room, float most) const;
  void card(Box box, raft::Term term, SimpleLabel& label, Safety safety);
  Color ground(Box box, raft::Term term, Safety safety);
  void block(const sim::NodeView& node, const SimpleColumn& column, Box box);
  void piece(const SimplePiece& piece, Box box);
  std::uint64_t snapshot(const sim::NodeView& node, const SimpleRow& row);
  void coming_snapshot(const sim::NodeView& node, const SimpleRow& row);
  void row(const SimpleRow& row);
  void gone(const GoneEntry& entry, const SimpleRow& row);
  void legend();
};

void SimpleDrawing::heads() {
  if (!input.upright)
    list.text(layout.left, layout.head, tr("Logs"), {.size = 14, .color = t.ink, .weight = 600});
  const Style style{.size = 13, .color = t.ink3, .face = Face::kMono, .anchor = Anchor::kMiddle};
  for (const SimpleColumn& column : layout.columns) {
    const bool hot = input.hovered_index && *input.hovered_index >= column.first &&
                     *input.hovered_index <= column.last;
    Style own = style;
    if (hot) own.color = t.accent;
    std::string text = span_text(column);
    float wide = list.width(text, own);
    if (wide > column.w && column.first != column.last) {
      text = grouped(column.last);
      wide = list.width(text, own);
    }
    if (wide <= column.w + 6) list.text(column.x + column.w / 2, layout.head, text, own);
  }
  const Style words{.size = 13, .color = t.ink3, .anchor = Anchor::kEnd};
  if (!input.upright) {
    list.text(layout.commit, layout.head, is_slim(input) ? tr("com.") : tr("commit"), words);
    list.text(layout.applied, layout.head, is_slim(input) ? tr("app.") : tr("applied"), words);
  }
  const float foot = layout.rows.empty() ? layout.head : layout.rows.back().y + layout.cell_h + 6;
  for (const std::uint64_t index : input.pointed) {
    for (const SimpleColumn& column : layout.columns) {
      if (index < column.first || index > column.last) continue;
      list.rect({column.x - 2, layout.head - 15, column.w + 4, foot - layout.head + 15}, 6,
                pen.stroked(t.accent, 2));
    }
  }
}

void SimpleDrawing::indexes(const sim::NodeView& node, float mid) {
  const Style style{.size = std::min(input.small ? 13.0f : 15.0f, layout.cell_h + 3),
                    .color = node.state == sim::NodeState::kDown ? t.ink3 : t.ink,
                    .face = Face::kMono,
                    .anchor = Anchor::kEnd};
  const auto figure = [&](float x, raft::Index index, sim::Untold untold) {
    list.text(x, mid + 0.36f * style.size,
              untold ? figure_text(0, untold) : index_text(index.value, input), style);
  };
  figure(layout.commit, node.commit, node.unknown.commit);
  figure(layout.applied, node.applied, node.unknown.applied);
}

// Fits the entry's label into `room`, with a font size of at most `most`.
void SimpleDrawing::fit(SimpleLabel& label, float room, float most) const {
  const std::string words = label.entry == nullptr ? "" : entry_label(*label.entry);
  Style says{.size = most, .face = Face::kMono};
  const float wide = list.width(words, says);
  if (wide > room) says.size = std::min(most, std::max(12.0F, std::floor(says.size * room / wide)));
  label.text = wide > room ? fitting(list.measure(), words, room, says) : words;
  label.size = says.size;
}

// Draws a card's background, and returns the colour for its text.
Color SimpleDrawing::ground(Box box, raft::Term term, Safety safety) {
  seen.insert(safety);
  const float r = 4;
  const Color c = t.term(term);
  const bool filled = safety == Safety::kCommitted;
  const Box inner = box.inset(1);
  if (filled) {
    list.rect(inner, r, pen.filled(c));
  } else if (safety == Safety::kLost) {
    list.rect(inner, r, pen.dashed(c, 2, 5, 3.5f));
  } else {
    list.rect(inner, r, pen.stroked(c, 2).with_fill(c.faded(0.16f).over(t.panel)));
  }
  hatch_term(pen, inner, term, filled ? TermGround::kFilled : TermGround::kOutlined);
  return filled ? t.on_term(term) : t.ink;
}

// Draws a card: the term at the left edge, then what the entry writes.
void SimpleDrawing::card(Box box, raft::Term term, SimpleLabel& label, Safety safety) {
  const Color c = t.term(term), ink = ground(box, term, safety);
  const bool filled = safety == Safety::kCommitted;
  const std::string number = term_text(term);
  // In a low card, the text keeps its size for as long as it fits.
  const float least = std::min(13.0F, box.h - 6),
              size = std::min(13.0F, std::max(least - 1, box.h * 0.45F));
  const Style small{.size = size, .color = ink, .face = Face::kMono, .weight = 600};
  if (box.h < 15) return;  // no room for text
  const float base = box.y + box.h / 2;
  const float edge = list.width(number, small) + 9;
  if (box.w < edge + 26) {
    list.text(box.x + box.w / 2, base + size * 0.36f, number,
              {.size = size, .color = ink, .face = Face::kMono, .anchor = Anchor::kMiddle});
    return;
  }
  list.text(box.x + 5, base + size * 0.36f, number, small);
  list.line({box.x + edge, box.y + 3}, {box.x + edge, box.bottom() - 3},
            {.stroke = filled ? ink.faded(0.35f) : c.faded(0.7f), .width = 1.2f});
  if (label.size == 0)
    fit(label, box.w - edge - 8,
        std::min(input.small || input.compact ? 14.0F : 17.0F, std::max(least, box.h * 0.55F)));
  list.text(box.x + edge + (box.w - edge) / 2, base + label.size * 0.35f, label.text,
            {.size = label.size, .color = ink, .face = Face::kMono, .anchor = Anchor::kMiddle});
}

// Draws adjacent entries with the same term and state as one box.
void SimpleDrawing::piece(const SimplePiece& piece, Box box) {
  const Color ink = ground(box, piece.cell.term, safety_of(piece.cell.state));
  const float size = std::min(13.0f, box.h * 0.45f);
  const Style small{.size = size, .color = ink, .face = Face::kMono, .weight = 600};
  const raft::Term term = piece.cell.term;
  const std::string number = term.value == 0 ? "…" : std::to_string(term.value);
  const float mid = box.y + box.h / 2;
  if (list.width(number, small) + 8 < box.w) list.text(box.x + 5, mid + 4.5f, number, small);
  if (!input.foretells || !piece.cell.doomed) return;
  contradicted = true;
  list.line({box.x + 18, mid}, {box.right() - 6, mid}, pen.stroked(t.danger, 2));
}

// Draws the part of a folded block that this node's log contains.
void SimpleDrawing::block(const sim::NodeView& node, const SimpleColumn& column, Box box) {
  if (node.last.value < column.first) {
    list.circle(box.x + box.w / 2, box.y + box.h / 2, 1.5f * t.line, {.fill = t.control});
    return;
  }
  const auto length = static_cast<float>(column.last - column.first + 1);
  // If room is short, a block may hold entries on which nodes differ. Then draw it in pieces.
  constexpr float kLeastPiece = 14;
  const std::vector<SimplePiece> pieces = pieces_of(node, view.node(view.leader), column,
                                                    static_cast<std::size_t>(box.w / kLeastPiece));
  const auto is_as_told = [&](const SimplePiece& piece) {
    return (piece.cell.term == column.term || column.term.value == 0) &&
           safety_of(piece.cell.state) == Safety::kCommitted;
  };
  if (!std::all_of(pieces.begin(), pieces.end(), is_as_told)) {
    for (const SimplePiece& one : pieces) {
      const float x = box.w * static_cast<float>(one.first - column.first) / length,
                  w = box.w * static_cast<float>(one.last - one.first + 1) / length;
      piece(one, {box.x + x, box.y, w, box.h});
    }
    return;
  }
  const float share = node.last.value >= column.last
                          ? 1
                          : static_cast<float>(node.last.value - column.first + 1) / length;
  box.w = std::max(12.0f, box.w * share);
  seen.insert(Safety::kCommitted);
  const Box inner = box.inset(1);
  draw_term_rect(pen, inner, 4, column.term);
  const Color ink = t.on_term(column.term);
  const std::string number = column.term.value == 0 ? "…" : std::to_string(column.term.value);
  list.text(
      box.x + 5, box.y + box.h / 2 + 4.5f, number,
      {.size = std::min(13.0f, box.h * 0.45f), .color = ink, .face = Face::kMono, .weight = 600});
  // Draw a notch for each entry, if there are few enough to count.
  constexpr float kCountable = 60;
  if (length > kCountable || share < 1) return;
  for (std::uint64_t i = 1; i < column.last - column.first + 1; ++i) {
    const float x = inner.x + inner.w * static_cast<float>(i) / length;
    if (x > inner.x + 18)
      list.line({x, inner.bottom() - 5}, {x, inner.bottom() - 1},
                {.stroke = ink.faded(0.7f), .width = 1.2f});
  }
}

// Draws a removed entry below the card that replaced it, or in the gap that a crash left.
void SimpleDrawing::gone(const GoneEntry& entry, const SimpleRow& row) {
  const auto column = std::find_if(
      layout.columns.begin(), layout.columns.end(),
      [&](const SimpleColumn& one) { return !one.folded && one.first == entry.index; });
  if (column == layout.columns.end()) return;
  const std::string words = entry.entry == nullptr ? "" : entry_label(*entry.entry);
  const Style struck{.size = 13, .color = t.ink2, .face = Face::kMono, .anchor = Anchor::kMiddle};
  const auto strike = [&](float x, float y, float room) {
    const std::string text = fitting(list.measure(), words, room, struck);
    list.text(x, y + 4.5f, text, struck);
    const float w = list.width(text, struck) / 2 + 3;
    list.line({x - w, y}, {x + w, y}, pen.stroked(t.ink2, 1.3f));
  };
  Box box{column->x + 2, row.y, column->w - 4, layout.cell_h};
  if (entry.crash) {
    crashed = true;
    list.rect(box.inset(1), 4, pen.dashed(t.control, 1.6f, 2, 3));
    const float mid = box.y + box.h / 2;
    for (const float d : {-4.0f, 4.0f})
      list.line({box.x + 7, mid - d}, {box.x + 15, mid + d},
                pen.stroked(t.danger.faded(0.85f), 1.5f));
    strike(box.x + 12 + (box.w - 12) / 2, mid, box.w - 30);
    return;
  }
  replaced = true;
  const Box under{box.x + 5, box.y + 10, box.w - 10, box.h + kPeek - 10};
  list.rect(under, 4, pen.stroked(t.term(entry.term), 1.6f).with_fill(t.panel));
  strike(under.x + under.w / 2, box.bottom() + kPeek / 2 - 1, under.w - 12);
}

// Draws one block over all columns that the node's snapshot covers. Returns the last index in those
// columns, or 0 if there are none.
std::uint64_t SimpleDrawing::snapshot(const sim::NodeView& node, const SimpleRow& row) {
  if (node.first.value < 2 || layout.columns.empty()) return 0;
  const SimpleColumn* end = nullptr;
  for (const SimpleColumn& column : layout.columns) {
    if (column.last < node.first.value) end = &column;
  }
  if (end == nullptr) return 0;
  const float x = layout.columns.front().x + 2;
  // The snapshot's term is unknown while the node is down.
  const raft::Term term = node.snapshot_term.value == 0 ? end->term : node.snapshot_term;
  draw_snapshot_block(pen, {x, row.y, end->x + end->w - 2 - x, layout.cell_h},
                      raft::Index{node.first.value - 1}, term, input.small ? 12.0f : 14.0f,
                      input.small && !input.compact);
  return end->last;
}

// Draws a dashed block over the entries that a snapshot on its way will bring.
void SimpleDrawing::coming_snapshot(const sim::NodeView& node, const SimpleRow& row) {
  const sim::NodeView* const leader = view.node(view.leader);
  if (leader == nullptr || !input.foretells) return;
  const auto transfer = std::find_if(
      leader->transfers.begin(), leader->transfers.end(),
      [&](const kv::TransferStatus& one) { return one.to == node.id && one.sent > 0; });
  if (transfer == leader->transfers.end()) return;
  Box box{0, row.y, 0, layout.cell_h};
  for (const SimpleColumn& column : layout.columns) {
    if (column.first <= node.last.value || column.last > transfer->index.value) continue;
    if (box.w == 0) box.x = column.x + 2;
    box.w = column.x + column.w - 2 - box.x;
  }
  if (box.w == 0) return;
  list.rect(box.inset(1), 4, pen.dashed(t.term(leader->term), 1.6F, 5, 3.5F).with_fill(t.panel));
  const std::string words = tr("a snapshot up to {1} is being sent", transfer->index.value);
  const Style style{.size = 13, .color = t.ink2};
  if (list.width(words, style) + 20 <= box.w && box.h >= 15)
    list.text(box.x + 10, box.y + box.h / 2 + 4.5F, words, style);
}

void SimpleDrawing::row(const SimpleRow& row) {
  const sim::NodeView& node = *view.node(row.node);
  if (node.id == input.selected)
    list.rect({layout.left - 12, row.y - 3, layout.right - layout.left + 24, layout.cell_h + 6}, 6,
              {.fill = t.select.faded(0.5f)});
  const float mid = row.y + layout.cell_h / 2;
  draw_row_name(pen, {layout.left, mid}, node, input.small, layout.cell_h,
                leads_in_vain(view, node));
  if (!input.upright) indexes(node, mid);
  if (node.unknown.last.is_covered()) {
    const float x = layout.cards;
    const float end = layout.columns.empty() ? std::min(x + 330, layout.right)
                                             : layout.columns.back().x + layout.columns.back().w;
    return draw_covered(pen, {x + 2, row.y, end - x - 4, layout.cell_h});
  }
  // Draw removed entries first, because the cards lie over them.
  for (const GoneEntry& entry : input.gone) {
    if (entry.node == node.id) gone(entry, row);
  }
  const bool faded = node.state == sim::NodeState::kDown;
  if (faded) list.push_alpha(0.55f);
  const sim::NodeView* leader = view.node(view.leader);
  const std::uint64_t compacted = snapshot(node, row);
  for (const SimpleColumn& column : layout.columns) {
    if (column.last <= compacted) continue;
    const Box box{column.x + 2, row.y, column.w - 4, layout.cell_h};
    if (column.folded) {
      block(node, column, box);
      continue;
    }
    const CellView cell = cell_view(node, column.first, leader);
    if (cell.state == CellState::kMissing) {
      const bool taken = std::any_of(input.gone.begin(), input.gone.end(), [&](const auto& entry) {
        return entry.node == node.id && entry.index == column.first;
      });
      if (!taken) list.circle(box.x + box.w / 2, mid, 1.5f * t.line, {.fill = t.control});
      continue;
    }
    const raft::EntryPtr entry = node.log == nullptr ? nullptr : node.log->entry({column.first});
    SimpleLabel& label = labels[static_cast<std::size_t>(&column - layout.columns.data())];
    if (label.entry != entry) label = {entry};
    card(box, cell.term, label, safety_of(cell.state));
    if (input.foretells && cell.doomed) {
      contradicted = true;
      list.line({box.x + 22, mid}, {box.right() - 8, mid}, pen.stroked(t.danger, 2));
    }
  }
  if (faded) list.pop_alpha();
  coming_snapshot(node, row);
  if (layout.notes == 0) return;
  for (const auto& [whose, note] : input.notes) {
    // On a desk, the row's tooltip has a note that does not fit.
    const bool too_long =
        input.compact && list.width(note, {.size = 13}) > layout.right - layout.notes;
    if (whose == node.id && !too_long)
      list.text_within(
          layout.notes,
          input.upright ? row.y + layout.cell_h + room_below(input, node.id) - 4 : mid + 4.5f, note,
          layout.right - layout.notes, {.size = 13, .color = t.ink2});
  }
}

// Explains the marks that are visible, with short texts if the long ones do not fit.
void SimpleDrawing::legend() {
  const Box& box = layout.legend;
  if (box.h <= 0) return;
  if (!input.compact)
    list.line({box.x, box.y + 0.5f}, {box.right(), box.y + 0.5f},
              {.stroke = t.divider, .width = 1});
  const Style style{.size = 13, .color = t.ink2};
  const float mid = box.y + box.h / 2;
  const bool covered =
      std::any_of(view.nodes.begin(), view.nodes.end(),
                  [](const sim::NodeView& node) { return node.unknown.commit.is_covered(); });
  struct Mark {
    bool shown;
    std::string words, brief;
    std::function<void(float)> draw;
  };
  // The legend draws its samples in grey, because they represent any term.
  const std::set<Safety> marks = seen;  // a copy, because drawing a sample adds to `seen`
  const auto sample = [&](Safety safety) {
    return [this, mid, safety](float x) { ground({x, mid - 8, 26, 16}, {}, safety); };
  };
  const Mark all[] = {
      {marks.contains(Safety::kLost), tr("not on this disk yet: a crash may take it"),
       tr("not on its disk"), sample(Safety::kLost)},
      {marks.contains(Safety::kHeld),
       covered ? tr("in its log; whether it is committed is covered")
               : tr("in its log, not known to be committed"),
       tr("in its log"), sample(Safety::kHeld)},
      {marks.contains(Safety::kStored), tr("on this disk, not known to be committed"),
       tr("on its disk"), sample(Safety::kStored)},
      {marks.contains(Safety::kCommitted), tr("committed: stays for ever"), tr("committed"),
       sample(Safety::kCommitted)},
      {contradicted, tr("cannot stay: another is committed there"), tr("cannot stay"),
       [&](float x) {
         ground({x, mid - 8, 26, 16}, {}, Safety::kStored);
         list.line({x + 4, mid}, {x + 22, mid}, pen.stroked(t.danger, 2));
       }},
      {replaced, tr("replaced by the new leader's"), tr("replaced"),
       [&](float x) {
         list.rect({x + 4, mid - 2, 18, 10}, 3, pen.stroked(t.ink2, 1.4f));
         list.rect({x, mid - 8, 26, 11}, 3, pen.filled(t.control));
       }},
      {crashed, tr("taken by a crash"), tr("taken by a crash"), [&](float x) {
         list.rect({x, mid - 8, 26, 16}, 3, pen.dashed(t.control, 1.6f, 2, 3));
         for (const float d : {-3.0f, 3.0f})
           list.line({x + 10, mid - d}, {x + 16, mid + d}, pen.stroked(t.danger, 1.8f));
       }}};
  float first = input.compact ? box.x : layout.left;
  if (!input.upright && !input.compact)
    first = list.text(first, mid + 4.5f, tr("Marks"), {.size = 13, .color = t.ink3}) + 22;
  const auto end_of = [&](std::string Mark::*words) {
    float x = first;
    for (const Mark& mark : all) x += mark.shown ? 58 + list.width(mark.*words, style) : 0;
    return x - 24;
  };
  const auto words = end_of(&Mark::words) < box.right() - 12 ? &Mark::words : &Mark::brief;
  float x = input.compact ? first + std::max(0.0F, box.right() - 12.5F - end_of(words)) : first;
  for (const Mark& mark : all) {
    const float w = list.width(mark.*words, style);
    if (!mark.shown || x + 34 + w > box.right() - 12) continue;
    mark.draw(x);
    list.text(x + 34, mid + 4.5f, mark.*words, style);
    x += 58 + w;
  }
}

// Returns the width of each of the two columns "commit" and "applied".
float figure_width(const sim::ClusterView& view, const SimpleLogsInput& input) {
  const float head = is_slim(input) ? 32.0f : 56.0f;
  const auto letters = static_cast<float>(index_text(last_index(view), input).size());
  return std::max(head, 9 * letters + 10);
}

// Returns the nodes from top to bottom, in one group for each island.
std::vector<std::vector<raft::NodeId>> groups_of(const sim::ClusterView& view,
                                                 const SimpleLogsInput& input) {
  std::size_t grouped_nodes = 0;
  for (const auto& island : input.islands) grouped_nodes += island.size();
  if (input.islands.size() > 1 && grouped_nodes == view.nodes.size()) return input.islands;
  std::vector<raft::NodeId> all;
  for (const sim::NodeView& node : view.nodes) all.push_back(node.id);
  return {all};
}

}  // namespace

float room_for_replaced(const std::vector<GoneEntry>& gone) {
  std::set<raft::NodeId> rows;
  for (const GoneEntry& entry : gone) {
    if (!entry.crash) rows.insert(entry.node);
  }
  return kPeek * static_cast<float>(rows.size());
}

float compact_logs_height(std::size_t rows, bool small) {
  return 34 + compact_row(small) * static_cast<float>(rows);
}

float island_gap() { return kWater; }

SimpleLogsLayout layout_simple_logs(const sim::ClusterView& view, const SimpleLogsInput& input) {
  SimpleLogsLayout g;
  const Box& panel = input.panel;
  const float pad = input.small ? 16 : 24, names = input.small ? 66 : 72;
  g.left = panel.x + pad;
  g.head = panel.y + (input.small || input.compact ? 20.0f : 26.0f);
  g.right = panel.right() - pad;
  const bool notes = input.compact ? panel.w >= 720 : panel.w >= 900 && !input.small;
  const float figure = input.upright ? 0 : figure_width(view, input);
  g.commit = g.left + names + figure;
  g.applied = g.commit + figure;
  const float x0 = g.cards = g.applied + (is_slim(input) ? 6.0f : 14.0f);
  const float end = notes ? g.right - (input.compact ? kCompactNotes : kNotes) : g.right;
  if (notes) g.notes = end + 16;
  g.columns = simple_columns(view, input.gone,
                             {end - x0,
                              input.upright ? 70.0f
                              : input.small ? 56.0f
                                            : 84.0f,
                              input.compact});
  for (SimpleColumn& column : g.columns) column.x += x0;
  if (notes && !g.columns.empty())
    g.notes = std::min(g.notes, g.columns.back().x + g.columns.back().w + 16);
  // A note may also use the room that the cards leave.
  if (input.compact && !g.columns.empty()) g.notes = g.columns.back().x + g.columns.back().w + 16;
  if (input.upright) g.notes = x0 + 2;

  const auto groups = groups_of(view, input);
  const auto rows = static_cast<float>(std::max<std::size_t>(1, view.nodes.size()));
  // If the panel is short, omit the legend and narrow the gaps to make room for the rows.
  const bool crowded = panel.h < 26 * rows + (input.compact ? 34.0F : 70.0F);
  const float water = crowded ? 8 : kWater;
  if (input.legend && input.compact) {
    const float free = g.columns.empty() ? x0 : g.notes;
    g.legend = {free, g.head - 14, g.right + 12 - free, 20};
  } else if (input.legend && !crowded) {
    const float h = input.small ? 26 : 34;
    g.legend = {panel.x, panel.bottom() - h, panel.w, h};
  }
  float extra = water * static_cast<float>(groups.size() - 1);
  for (const sim::NodeView& node : view.nodes) extra += room_below(input, node.id);
  const float top = g.head + (input.small || input.compact ? 10.0f : 12.0f);
  const float room = panel.bottom() - (input.compact ? 0 : g.legend.h) - top - extra - 4;
  const float step = std::clamp(room / rows, 14.0f, input.upright ? 52.0f : 44.0f);
  const float between = input.compact ? 4.0F : input.small ? 7.0F : 10.0F;
  g.cell_h =
      std::clamp(step - std::min(between, 0.24f * step), 10.0f, input.upright ? 44.0f : 34.0f);
  float y = top;
  for (const auto& group : groups) {
    if (&group != &groups.front()) {
      g.waters.push_back(y + water / 2 - 4);
      y += water;
    }
    for (const raft::NodeId node : group) {
      g.rows.push_back({node, y});
      y += step + room_below(input, node);
    }
  }
  return g;
}

SimpleHit hit_simple_logs(const SimpleLogsLayout& layout, Point p) {
  SimpleHit hit;
  for (const SimpleRow& row : layout.rows) {
    if (p.y >= row.y - 4 && p.y < row.y + layout.cell_h + 4) hit.node = row.node;
  }
  for (const SimpleColumn& column : layout.columns) {
    if (p.x >= column.x && p.x < column.x + column.w) hit.column = &column;
  }
  return hit;
}

void build_simple_logs(const sim::ClusterView& view, const SimpleLogsInput& input,
                       const SimpleLogsLayout& layout, const Theme& theme, DisplayList& list) {
  SimpleDrawing drawing{view, input, layout, theme, list};
  list.push_clip(input.panel);
  drawing.heads();
  for (const SimpleRow& row : layout.rows) {
    if (view.node(row.node) != nullptr) drawing.row(row);
  }
  for (const float y : layout.waters)
    list.line({layout.left, y}, {layout.right, y},
              drawing.pen.dashed(theme.control, 1.4f, 1.5f, 6));
  drawing.legend();
  list.pop_clip();
}

}  // namespace scene
