#include "app/pictures/desk_picture/simple_logs.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>

#include "app/pictures/desk_picture/entry_card.h"
#include "app/pictures/desk_picture/leadership.h"
#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/desk_picture/logs.h"
#include "app/pictures/desk_picture/simple_columns.h"
#include "app/pictures/desk_picture/simple_stores.h"
#include "app/pictures/scene/fitted_label.h"
#include "app/pictures/scene/parts.h"
#include "app/pictures/scene/term_mark.h"
#include "app/pictures/signs/signs.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/fact_words/labels.h"
#include "app/support/characters/printable.h"
#include "app/support/words/server_names.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;
using words::tr_later;

namespace {

// The marks of a log, in the order of the legend. The first four say how safe an entry is on a
// node. kHeld means that it is unknown whether the disk has it.
enum class LogMark : std::uint8_t {
  kCommitted,
  kStored,
  kHeld,
  kUnsynced,
  kDoomed,
  kReplaced,
  kCrashed,
  kMatch,
  kNext
};

// For each mark, a long and a short explanation.
constexpr std::array<std::array<const char*, 2>, 9> kLogMarkWords = {{
    {tr_later("committed: stays for ever"), tr_later("committed")},
    {tr_later("on this disk, not known to be committed"), tr_later("on its disk")},
    {tr_later("in its log, not known to be committed"), tr_later("in its log")},
    {tr_later("not on this disk yet: a crash may take it"), tr_later("not on its disk")},
    {tr_later("cannot stay: another is committed there"), tr_later("cannot stay")},
    {tr_later("replaced by the new leader's"), tr_later("replaced")},
    {tr_later("taken by a crash"), tr_later("taken by a crash")},
    {tr_later("match index"), tr_later("match")},
    {tr_later("next index"), tr_later("next")},
}};

LogMark safety_of(const sim::NodeView& node, std::uint64_t index, CellState state) {
  if (state == CellState::kCommitted || state == CellState::kApplied) return LogMark::kCommitted;
  if (state == CellState::kHeld || node.unknown.durable) return LogMark::kHeld;
  if (index > node.durable.value) return LogMark::kUnsynced;
  return node.disk_lies ? LogMark::kHeld : LogMark::kStored;
}

NextKind kind_of_next(raft::ProgressState state) {
  if (state == raft::ProgressState::kReplicate) return NextKind::kReplicate;
  return state == raft::ProgressState::kProbe ? NextKind::kProbe : NextKind::kSnapshot;
}

std::string span_text(const SimpleColumn& column) {
  if (column.first == column.last) return words::grouped(column.first);
  return words::grouped(column.first) + "–" + words::grouped(column.last);
}

// The text on a column's cards. Most logs have the same entry in a column, so the text is fitted to
// the card's width once and then reused.
struct SimpleLabel {
  raft::EntryPtr entry{};
  std::string text{};
  float size = 0;  // 0: not fitted yet
};

struct SimpleDrawing {
  const sim::ClusterView& view;
  const SimpleLogsInput& input;
  const SimpleLogsLayout& layout;
  const Theme& t;
  DisplayList& list;
  Pen pen{list, t};
  const sim::NodeView* leader = view.node(view.leader);
  float size = card_text_size(layout.cell_h);
  // The kinds of marks that were drawn. The legend explains only these.
  std::array<bool, kLogMarkWords.size()> seen{};
  std::vector<SimpleLabel> labels = std::vector<SimpleLabel>(layout.columns.size());

  void see(LogMark mark) { seen[static_cast<std::size_t>(mark)] = true; }
  float after(std::uint64_t index) const {
    return layout.columns.empty() ? layout.cards : edge_after(layout.columns, index);
  }
  // The place of the entries `first` to `last` in a row.
  Box box_of(std::uint64_t first, std::uint64_t last, const SimpleRow& row) const {
    const float x = after(first - 1);
    return {x + 2, row.y, std::max(4.0F, after(last) - x - 4), layout.cell_h};
  }

  void heads();
  void names(const sim::NodeView& node, const SimpleRow& row);
  void fit(SimpleLabel& label, float room) const;
  Color ground(Box box, raft::Term term, LogMark safety);
  void strike(Box box);
  void cross(Point at);
  void card(Box box, raft::Term term, SimpleLabel& label, LogMark safety);
  void block(const sim::NodeView& node, const SimpleColumn& column, const SimpleRow& row);
  void entries(const sim::NodeView& node, const SimpleRow& row);
  // These two return the last index that they have drawn in the row itself, or 0.
  std::uint64_t gone(const sim::NodeView& node, const SimpleRow& row);
  std::uint64_t coming_snapshot(const sim::NodeView& node, const SimpleRow& row);
  void progress(const SimpleRow& row);
  void frames(const SimpleRow& row);
  void note(const SimpleRow& row, float log_end, float store_end);
  void row(const SimpleRow& row);
  void sample(LogMark mark, Box box);
  void legend();
};

void SimpleDrawing::heads() {
  list.text(layout.left, layout.head, tr("Log"), {.size = 14, .color = t.ink, .weight = 600});
  const float foot = layout.rows.empty() ? layout.head : layout.rows.back().y + layout.cell_h + 3;
  float taken = 0;
  for (const SimpleColumn& column : layout.columns) {
    const auto has = [&column](std::uint64_t i) { return i >= column.first && i <= column.last; };
    const Style style{.size = 13,
                      .color = has(input.hovered_index.value_or(0)) ? t.accent : t.ink3,
                      .face = Face::kMono,
                      .anchor = Anchor::kMiddle};
    std::string text = span_text(column);
    if (column.first != column.last && list.width(text, style) > column.w - 4)
      text = "…" + words::grouped(column.last);
    const float mid = column.x + column.w / 2, wide = list.width(text, style);
    if (mid - wide / 2 >= taken && (!column.folded || wide <= column.w))
      taken = list.text(mid, layout.head, text, style) + 2;
    if (std::none_of(input.pointed.begin(), input.pointed.end(), has)) continue;
    const auto frame = [&](float top, float height) {
      list.rect({column.x - 0.5F, top, column.w + 1, height}, 6, pen.stroked(t.accent, 2));
    };
    if (input.upright) {
      // One frame would cross the indexes and the store below each row.
      for (const SimpleRow& row : layout.rows) frame(row.y - 2, layout.cell_h + 4);
    } else {
      frame(layout.head - 15, foot - layout.head + 15);
    }
  }
  if (layout.bar.w > 0 && (input.overview || layout.scroll.first < layout.scroll.newest))
    draw_log_overview(pen, view, layout.bar, layout.scroll.first, layout.scroll.count);
}

// Draws the term's badge, the names and the crown.
void SimpleDrawing::names(const sim::NodeView& node, const SimpleRow& row) {
  const PartScope part(list, PartKind::kNode, {node.id.value}, words::short_name(node.id));
  const float x = layout.left, y = row.y + layout.cell_h / 2,
              r = std::min(9.0F, layout.cell_h / 2 + 0.5F);
  const bool down = node.state == sim::NodeState::kDown;
  if (down) {
    list.circle(x + 9, y, r - 0.5F, pen.dashed(t.control, 1.4F, 3, 2.4F));
    for (const float d : {-3.5F, 3.5F})
      list.line({x + 5.5F, y - d}, {x + 12.5F, y + d}, pen.stroked(t.control, 1.4F));
  } else {
    draw_term_badge(pen, x + 9, y, r, node.term, node.unknown.term);
  }
  const Style style{.size = size + 1, .color = down ? t.ink3 : t.ink, .weight = 600};
  for (std::size_t i = 0; i <= row.equals.size(); ++i)
    list.text(x + 26 + layout.name_w * static_cast<float>(i), y + 0.36F * style.size,
              words::short_name(i == 0 ? row.node : row.equals[i - 1]), style);
  if (analysis::leads(node))
    picture::draw_crown(picture::Brush(pen), {x + 60, y + 5}, 17, leads_in_vain(view, node));
}

void SimpleDrawing::fit(SimpleLabel& label, float room) const {
  label.size = size;
  if (label.entry == nullptr) return;
  Style style{.size = size, .face = Face::kMono};
  label.text = words::entry_label(*label.entry);
  if (characters::is_plain(label.text) && list.width(label.text, style) <= room) return;
  if (list.width(label.text, style) > room) label.text = words::brief_entry_label(*label.entry);
  if (list.width(label.text, style) > room) label.size = style.size = std::min(size, 12.0F);
  label.text = fitted_label(list.measure(), label.text, room, style);
}

// Draws a card's background, and returns the colour for its text.
Color SimpleDrawing::ground(Box box, raft::Term term, LogMark safety) {
  see(safety);
  const Color c = t.term(term);
  const bool filled = safety == LogMark::kCommitted;
  const float edge = box.h < 20 ? 1.4F : 2;
  const Box inner = box.inset(edge / 2);
  if (filled) {
    list.rect(t.outlined ? box.inset(0.5F) : box, 4, pen.filled(c));
  } else if (safety == LogMark::kUnsynced) {
    list.rect(inner, 4, pen.dashed(t.term_line(term), edge, 5, 3.5F));
  } else {
    list.rect(inner, 4,
              pen.stroked(t.term_line(term), edge).with_fill(c.faded(0.16F).over(t.panel)));
  }
  hatch_term(pen, inner, term, filled ? TermGround::kFilled : TermGround::kOutlined);
  return filled ? t.on_term(term) : t.ink;
}

void SimpleDrawing::strike(Box box) {
  if (!input.foretells) return;
  see(LogMark::kDoomed);
  const float mid = box.y + box.h / 2;
  list.line({box.x + (box.w > 44 ? 21.0F : 3.0F), mid}, {box.right() - 3, mid},
            pen.stroked(t.danger, 2));
}

void SimpleDrawing::cross(Point at) {
  for (const float d : {-3.5F, 3.5F})
    list.line({at.x - 3.5F, at.y - d}, {at.x + 3.5F, at.y + d},
              pen.stroked(t.danger.faded(0.85F), 1.5F));
}

// Draws a card: the term at the left edge, then what the entry writes.
void SimpleDrawing::card(Box box, raft::Term term, SimpleLabel& label, LogMark safety) {
  const Color ink = ground(box, term, safety);
  const std::string number = words::term_text(term);
  Style style{
      .size = size, .color = ink, .face = Face::kMono, .weight = 600, .anchor = Anchor::kMiddle};
  const float mid = box.y + box.h / 2, edge = std::round(label_width(number, size)) + 11;
  if (box.w < edge + 24) {
    if (edge - 11 <= box.w) list.text(box.x + box.w / 2, mid + size * 0.36F, number, style);
    return;
  }
  list.text(box.x + edge / 2 + 0.5F, mid + size * 0.36F, number, style);
  list.rect({box.x + edge, box.y + 4, 1, box.h - 8}, 0, {.fill = ink.faded(0.3F)});
  if (label.size == 0) fit(label, box.w - edge - 6);
  style.size = label.size;
  style.weight = 400;
  list.text(box.x + edge + (box.w - edge) / 2, mid + label.size * 0.36F, label.text, style);
}

// Draws the entries that this log has in a folded column, as one piece for each term and state.
void SimpleDrawing::block(const sim::NodeView& node, const SimpleColumn& column,
                          const SimpleRow& row) {
  const std::uint64_t first = std::max(column.first, node.first.value),
                      last = std::min(column.last, node.last.value);
  Box box = box_of(first, last, row);
  const std::vector<SimplePiece> pieces =
      pieces_of(node, leader, column, static_cast<std::size_t>(std::max(4.0F, box.w / 16)));
  if (pieces.empty()) return;
  const float least = std::min(16.0F, box.w / static_cast<float>(pieces.size()));
  const float each = (box.w + 1 - least * static_cast<float>(pieces.size())) /
                     static_cast<float>(last - first + 1);
  for (const SimplePiece& piece : pieces) {
    const PartScope part(list, PartKind::kEntries, {.first = piece.first, .last = piece.last});
    const std::uint64_t count = piece.last - piece.first + 1;
    box.w = least + each * static_cast<float>(count) - 1;
    const raft::Term term = piece.cell.term;
    const Color ink = ground(box, term, safety_of(node, piece.last, piece.cell.state));
    const std::string number = term.value == 0 ? "…" : std::to_string(term.value);
    const float edge = std::min(box.w, label_width(number, size) + 12);
    draw_if_it_fits(pen, {box.x, box.y, edge, box.h}, number,
                    {.size = size, .color = ink, .face = Face::kMono, .weight = 600});
    // The edges of a stack of cards.
    for (std::uint64_t i = 1; i < std::min<std::uint64_t>(count, 4); ++i) {
      const float x = box.right() - 1 - 4 * static_cast<float>(i);
      if (x > box.x + edge) list.rect({x, box.y + 2, 1, box.h - 4}, 0, {.fill = ink.faded(0.45F)});
    }
    if (count > 1 && box.w > edge + 70)
      draw_if_it_fits(pen, {box.x + edge, box.y, box.w - edge - 14, box.h},
                      tr("{1} entries", count), {.size = size, .color = ink});
    if (piece.cell.doomed) strike(box);
    box.x += box.w + 1;
  }
}

void SimpleDrawing::entries(const sim::NodeView& node, const SimpleRow& row) {
  const PartScope owner(list, PartKind::kLog, {node.id.value});
  if (const raft::Index compacted{node.first.value - 1}; compacted.value > 0)
    draw_snapshot_block(pen, box_of(1, compacted.value, row), compacted, node.snapshot_term, size,
                        false);
  for (std::size_t i = 0; i < layout.columns.size(); ++i) {
    const SimpleColumn& column = layout.columns[i];
    if (std::max(column.first, node.first.value) > std::min(column.last, node.last.value)) continue;
    if (column.first < column.last) {
      block(node, column, row);
      continue;
    }
    const CellView cell = cell_view(node, column.first, leader);
    if (cell.state == CellState::kMissing) continue;
    const raft::EntryPtr entry = node.log->entry({column.first});
    if (labels[i].entry != entry) labels[i] = {entry};
    const Box box{column.x + 2, row.y, column.w - 4, layout.cell_h};
    const PartScope part(list, PartKind::kEntries, {.first = column.first, .last = column.first});
    card(box, cell.term, labels[i], safety_of(node, column.first, cell.state));
    if (cell.doomed) strike(box);
  }
}

// Draws each removed entry below the card that replaced it, or in the gap that a crash left.
std::uint64_t SimpleDrawing::gone(const sim::NodeView& node, const SimpleRow& row) {
  std::uint64_t last = 0;
  for (const SimpleColumn& column : layout.columns) {
    const auto entry = std::find_if(input.gone.rbegin(), input.gone.rend(), [&](const auto& one) {
      return one.node == node.id && one.index == column.first &&
             (one.crash ? one.index > node.last.value : row.replaced > 0);
    });
    if (column.folded || entry == input.gone.rend()) continue;
    Box box{column.x + 3, row.y + 1, column.w - 6, layout.cell_h - 2};
    if (entry->crash) {
      if (input.foretells && snapshot_for(view, node) != nullptr) continue;
      last = column.first;
      list.rect(box, 4, pen.dashed(t.control, 1.6F, 2, 3));
      cross({box.x + 10, box.y + box.h / 2});
      box = {box.x + 14, box.y, box.w - 14, box.h};
    } else {
      box = {box.x + 2, row.replaced, box.w - 4, 14};
      list.rect(box, 3, pen.stroked(t.term_line(entry->term), 1.2F));
    }
    see(entry->crash ? LogMark::kCrashed : LogMark::kReplaced);
    if (entry->entry == nullptr || box.w < 28) continue;
    const Style style{.size = std::min(size, 12.0F),
                      .color = t.ink2,
                      .face = Face::kMono,
                      .anchor = Anchor::kMiddle,
                      .strike = true};
    list.text(
        box.x + box.w / 2, box.y + box.h / 2 + 4,
        fitted_label(list.measure(), words::brief_entry_label(*entry->entry), box.w - 2, style),
        style);
  }
  return last;
}

// Draws a dashed block over the entries that a snapshot on its way will bring.
std::uint64_t SimpleDrawing::coming_snapshot(const sim::NodeView& node, const SimpleRow& row) {
  const kv::TransferStatus* const transfer = snapshot_for(view, node);
  if (transfer == nullptr || !input.foretells || transfer->index <= node.last) return 0;
  const std::uint64_t index = transfer->index.value;
  const Box box = box_of(node.last.value + 1, index, row).inset(1);
  const raft::Term term = analysis::term_at(view, *leader, transfer->index);
  // Until the node has acknowledged a chunk, those on its disk may be of an older snapshot.
  const std::uint64_t stored =
      transfer->acked > 0 && node.staged_of == transfer->count ? node.staged_chunks : 0;
  if (stored > 0)
    list.rect({box.x, box.y,
               box.w * static_cast<float>(stored) / static_cast<float>(transfer->count), box.h},
              4, {.fill = t.term(term).faded(0.25F)});
  list.rect(box, 4, pen.dashed(t.term_line(term), 2, 4, 3));
  draw_snapshot_sign(pen, {box.x, box.y, std::min(26.0F, box.w), box.h}, t.term_line(term));
  const std::string whole =
      stored > 0 ? tr("snapshot to {1} · {2} of {3} chunks", index, stored, transfer->count)
                 : tr("a snapshot up to {1} is being sent", index);
  for (const std::string& text : {whole, tr("snapshot to {1}", index)}) {
    if (draw_if_it_fits(pen, {box.x + 21, box.y, box.w - 21, box.h}, text,
                        {.size = size, .color = t.ink}))
      break;
  }
  return index;
}

// Marks the match and next index that the selected leader, or else the newest, has for the node.
void SimpleDrawing::progress(const SimpleRow& row) {
  const sim::NodeView* marker = view.node(input.selected);
  if (marker == nullptr || !analysis::leads(*marker)) marker = leader;
  if (marker == nullptr || layout.columns.empty()) return;
  const auto middle = [this](raft::Index index) {
    if (index.value == 0) return layout.cards - 4;
    if (index.value > layout.columns.back().last) return after(index.value) + 8;
    return (after(index.value - 1) + after(index.value)) / 2;
  };
  for (const sim::ProgressView& peer : marker->progress) {
    if (peer.node != row.node) continue;
    const float y = row.y + layout.cell_h + 4.5F, match = middle(peer.progress.match);
    if (peer.progress.match.value > 0) draw_match_mark(pen, match, y, 3.2F);
    draw_next_mark(pen, std::max(middle(peer.progress.next), match + 9), y + 0.5F,
                   kind_of_next(peer.progress.state), 4);
    see(LogMark::kMatch);
    see(LogMark::kNext);
  }
}

void SimpleDrawing::frames(const SimpleRow& row) {
  for (const SimpleColumn& column : layout.columns) {
    const auto is_here = [&](const auto& one) {
      return one.first == row.node && one.second >= column.first && one.second <= column.last;
    };
    if (std::any_of(input.boxed.begin(), input.boxed.end(), is_here))
      list.rect({column.x + 0.5F, row.y - 1.5F, column.w - 1, layout.cell_h + 3}, 5,
                pen.stroked(t.accent.faded(0.8F), 1.4F));
  }
}

// Draws the note after the log, or else after the store, and the line that leads to the indexes.
void SimpleDrawing::note(const SimpleRow& row, float log_end, float store_end) {
  const Style style{.size = std::min(13.0F, size), .color = t.ink2};
  const float mid = row.y + layout.cell_h / 2, drop = 0.35F * style.size;
  for (const auto& [whose, text] : input.notes) {
    if (whose != row.node) continue;
    const float wide = list.width(text, style);
    if (input.upright) {
      list.text_within(layout.cards + 2, row.bottom - 4, text, layout.right - layout.cards, style);
    } else if (log_end + 8 + wide <= layout.cards_end + 4) {
      log_end = list.text(log_end + 8, mid + drop, text, style);
    } else if (const std::string named = tr("log: {1}", text);
               store_end + 8 + list.width(named, style) <= layout.right) {
      list.text(store_end + 14, row.store + layout.store_h / 2 + drop, named, style);
    }
  }
  const float end = layout.cards_end + (layout.place == StorePlace::kBeside ? 6.0F : -4.0F);
  if (layout.cards_end < layout.right && end > log_end + 20)
    list.rect({log_end + 8, std::round(mid), end - log_end - 8, 1}, 0, {.fill = t.divider});
}

void SimpleDrawing::row(const SimpleRow& row) {
  const sim::NodeView& node = *view.node(row.node);
  names(node, row);
  const float store_end = draw_store_row(pen, view, input, layout, row);
  if (node.unknown.last.is_covered()) {
    const float end = layout.columns.empty() ? layout.cards_end : after(UINT64_MAX);
    return draw_covered(pen, {layout.cards + 2, row.y, end - layout.cards - 4, layout.cell_h});
  }
  const bool faded = node.state == sim::NodeState::kDown;
  if (faded) list.push_alpha(0.62F);
  entries(node, row);
  if (faded) list.pop_alpha();
  std::uint64_t last = std::max({node.last.value, gone(node, row), coming_snapshot(node, row)});
  for (const auto& [whose, index] : input.boxed)
    last = std::max(last, whose == node.id ? index : 0);
  if (input.progress) progress(row);
  frames(row);
  note(row, after(last), store_end);
}

// The legend draws its samples in grey, because they stand for any term.
void SimpleDrawing::sample(LogMark mark, Box box) {
  const Point mid{box.x + box.w / 2, box.y + box.h / 2};
  if (mark == LogMark::kMatch) return draw_match_mark(pen, mid.x + 5, mid.y, 3.2F);
  if (mark == LogMark::kNext) return draw_next_mark(pen, mid.x + 5, mid.y, NextKind::kReplicate, 4);
  if (mark == LogMark::kCrashed) {
    list.rect(box, 3, pen.dashed(t.control, 1.6F, 2, 3));
    return cross(mid);
  }
  if (mark == LogMark::kReplaced) {
    list.rect(box.inset(1), 3, pen.stroked(t.control, 1.2F));
    return list.line({box.x + 4, mid.y}, {box.right() - 4, mid.y}, pen.stroked(t.ink2, 1.2F));
  }
  ground(box, {}, mark);
  if (mark == LogMark::kDoomed) strike(box);
}

// Explains the marks that are visible, with short texts if the long ones do not fit.
void SimpleDrawing::legend() {
  constexpr float kSample = 26, kBetween = 16;
  Box box = layout.legend;
  const bool among_heads = box.h <= 0;
  if (among_heads) {
    const float free = after(UINT64_MAX) + 8;
    box = {free, layout.head - 14.5F, layout.cards_end - 20 - free, 20};
  }
  const Style style{.size = 13, .color = t.ink3};
  const bool covered =
      std::any_of(view.nodes.begin(), view.nodes.end(),
                  [](const sim::NodeView& node) { return node.unknown.commit.is_covered(); });
  std::array<std::string, kLogMarkWords.size()> texts;
  float wide = 0;
  for (const std::size_t brief : {0U, 1U}) {
    wide = -kBetween;
    for (std::size_t i = 0; i < texts.size(); ++i) {
      if (!seen[i]) continue;
      texts[i] = covered && brief == 0 && static_cast<LogMark>(i) == LogMark::kHeld
                     ? tr("in its log; whether it is committed is covered")
                     : tr(kLogMarkWords[i][brief]);
      wide += kSample + list.width(texts[i], style) + kBetween;
    }
    if (wide <= box.w) break;
  }
  // If room is still short, the most familiar marks go first.
  for (std::string& text : texts) {
    if (wide <= box.w || text.empty()) continue;
    wide -= kSample + list.width(text, style) + kBetween;
    text.clear();
  }
  float x = among_heads ? std::max(box.x, box.right() - wide) : box.x;
  const float mid = box.y + box.h / 2;
  for (std::size_t i = 0; i < texts.size(); ++i) {
    if (texts[i].empty()) continue;
    sample(static_cast<LogMark>(i), {x, mid - 7, 20, 14});
    x = list.text(x + kSample, mid + 4.5F, texts[i], style) + kBetween;
  }
}

}  // namespace

void draw_entry_card(const Pen& pen, Box box, const raft::EntryPtr& entry,
                     const analysis::Aspects& node) {
  using analysis::Aspect;
  LogMark safety = LogMark::kHeld;
  if (node[Aspect::kStored] && node[Aspect::kStored] < entry->index.value)
    safety = LogMark::kUnsynced;
  if (node[Aspect::kCommit] >= entry->index.value) safety = LogMark::kCommitted;
  // A single card needs nothing of the rows but its height.
  const sim::ClusterView view{};
  const SimpleLogsInput input{};
  SimpleLogsLayout layout;
  layout.cell_h = box.h;
  SimpleLabel label{entry};
  SimpleDrawing{view, input, layout, pen.t, pen.list}.card(box, entry->term, label, safety);
}

void build_simple_logs(const sim::ClusterView& view, const SimpleLogsInput& input,
                       const SimpleLogsLayout& layout, const Theme& theme, DisplayList& list) {
  SimpleDrawing drawing{view, input, layout, theme, list};
  list.push_clip(input.panel);
  for (const SimpleRow& row : layout.rows) {
    const bool lit =
        std::any_of(input.changed.begin(), input.changed.end(),
                    [&row](const auto& one) { return one.row && one.node == row.node; });
    if (lit || row.node == input.selected)
      list.rect(
          {layout.left - 10, row.y - 2, layout.right - layout.left + 20, row.bottom - row.y + 4}, 6,
          {.fill = theme.select});
  }
  drawing.heads();
  draw_store_heads(drawing.pen, layout);
  for (const SimpleRow& row : layout.rows) {
    if (view.node(row.node) != nullptr) drawing.row(row);
  }
  for (const float y : layout.waters)
    list.line({layout.left, y}, {layout.right, y},
              drawing.pen.dashed(theme.control, 1.4f, 1.5f, 6));
  if (input.legend) drawing.legend();
  list.pop_clip();
}

}  // namespace scene
