// Places the parts of the rows (simple_logs.h), and finds the part at a point.
#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "app/pictures/desk_picture/logs.h"
#include "app/pictures/desk_picture/simple_columns.h"
#include "app/pictures/desk_picture/simple_logs.h"
#include "app/pictures/desk_picture/simple_stores.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/stores.h"

namespace scene {
namespace {

// Heights.
constexpr float kRowsHead = 32, kRowsFoot = 4, kRowsLegend = 28;
constexpr float kRowsWater = 10;  // between the rows of two islands
constexpr float kReplacedLine = 16, kProgressLine = 7, kStoreLine = 18, kNoteLine = 18;
constexpr float kLowRow = 20;  // equal nodes share a row rather than get lower ones

constexpr std::size_t kNamesInRow = 4;  // more would take too much room from the cards

using RowGroups = std::vector<std::vector<SimpleRow>>;

bool has_replaced_entry(const std::vector<GoneEntry>& gone, raft::NodeId node) {
  return std::any_of(gone.begin(), gone.end(),
                     [node](const GoneEntry& entry) { return entry.node == node && !entry.crash; });
}

// Returns a row for each node, in one group for each island.
RowGroups row_groups(const sim::ClusterView& view, const SimpleLogsInput& input) {
  RowGroups groups;
  std::size_t count = 0;
  for (const auto& island : input.islands) {
    groups.emplace_back();
    for (const raft::NodeId node : island) groups.back().push_back({node});
    count += island.size();
  }
  if (groups.size() > 1 && count == view.nodes.size()) return groups;
  groups.assign(1, {});
  for (const sim::NodeView& node : view.nodes) groups.back().push_back({node.id});
  return groups;
}

// True if the node's row has a mark that is only about this node.
bool needs_own_row(const sim::ClusterView& view, const SimpleLogsInput& input,
                   const sim::NodeView& node) {
  const auto is_its = [&node](const auto& mark) { return mark.node == node.id; };
  return analysis::leads(node) || node.id == input.selected || node.log == nullptr ||
         node.unknown.commit.is_covered() || node.unknown.store || node.unknown.term.is_covered() ||
         snapshot_for(view, node) != nullptr ||
         std::any_of(input.gone.begin(), input.gone.end(), is_its) ||
         std::any_of(input.changed.begin(), input.changed.end(), is_its);
}

bool have_equal_rows(const SimpleLogsLayout& g, const sim::NodeView& a, const sim::NodeView& b) {
  if (a.state != b.state || a.term != b.term || a.first != b.first || a.last != b.last ||
      a.durable != b.durable || a.commit != b.commit || a.applied != b.applied ||
      a.snapshot_term != b.snapshot_term || a.unknown != b.unknown || a.reason != b.reason ||
      a.disk_full != b.disk_full || a.rows->size() != b.rows->size())
    return false;
  const auto same_entry = [&](const SimpleColumn& column) {
    const raft::Index index{std::min(column.last, a.last.value)};
    const raft::EntryPtr one = analysis::entry_at(a, index), other = analysis::entry_at(b, index);
    return one == other || (one && other && one->term == other->term && one->data == other->data);
  };
  const auto same_value = [&](const KeyColumn& column) {
    const kv::Row *one = analysis::stored_row(a, column.key),
                  *other = analysis::stored_row(b, column.key);
    return one == other || (one != nullptr && other != nullptr && *one == *other);
  };
  return std::all_of(g.columns.begin(), g.columns.end(), same_entry) &&
         std::all_of(g.keys.begin(), g.keys.end(), same_value);
}

std::vector<SimpleRow> merged_rows(const sim::ClusterView& view, const SimpleLogsInput& input,
                                   const SimpleLogsLayout& g, const std::vector<SimpleRow>& rows) {
  std::vector<SimpleRow> out;
  for (const SimpleRow& row : rows) {
    const sim::NodeView& node = *view.node(row.node);
    const auto equal = std::find_if(out.begin(), out.end(), [&](const SimpleRow& above) {
      const sim::NodeView& other = *view.node(above.node);
      return above.equals.size() + 1 < kNamesInRow && !needs_own_row(view, input, other) &&
             have_equal_rows(g, node, other);
    });
    if (equal == out.end() || needs_own_row(view, input, node)) {
      out.push_back(row);
    } else {
      equal->equals.push_back(row.node);
    }
  }
  return out;
}

// Returns the height that each row can have, without the lines below its cards.
float row_pitch(const SimpleLogsInput& input, const RowGroups& groups, bool with_replaced) {
  float room = input.panel.h - kRowsHead - kRowsFoot + kRowsWater, rows = 0;
  if (input.upright) room -= kNoteLine * static_cast<float>(input.notes.size());
  if (input.upright && input.legend) room -= kRowsLegend;
  for (const auto& group : groups) {
    room -= kRowsWater;
    rows += static_cast<float>(group.size());
    for (const SimpleRow& row : group)
      room -= with_replaced && has_replaced_entry(input.gone, row.node) ? kReplacedLine : 0;
  }
  return std::floor(room / std::max(rows, 1.0F)) - (input.progress ? kProgressLine : 0);
}

// This depends on neither islands nor notes, so that the columns keep their place during a run.
StorePlace store_place(const SimpleLogsInput& input, float height_of_each) {
  if (!input.stores) return StorePlace::kNowhere;
  if (input.panel.w >= (input.upright ? 900.0F : 720.0F)) return StorePlace::kBeside;
  return height_of_each >= 40 ? StorePlace::kBelow : StorePlace::kSqueezed;
}

// True if one of the first keys reads like "color=red", and not like "x=1".
bool has_wordy_store(const sim::ClusterView& view) {
  constexpr std::size_t kLookedAt = 8, kTerse = 4;
  const sim::NodeView* newest = analysis::newest_store(view);
  if (newest == nullptr) return false;
  std::size_t looked = 0;
  for (const auto& [key, row] : *newest->rows) {
    if (key.size() + row.value.size() > kTerse) return true;
    if (++looked == kLookedAt) break;
  }
  return false;
}

void place_indexes(const sim::ClusterView& view, float width, SimpleLogsLayout& g) {
  // A trace reports no stores.
  const bool has_store = std::any_of(view.nodes.begin(), view.nodes.end(),
                                     [](const sim::NodeView& node) { return !node.unknown.disk; });
  g.cards_end = g.commit = g.applied = g.store = g.right;
  if (g.place == StorePlace::kBelow) {
    const float each = last_index(view) < 100 ? 68 : 84;
    g.commit = g.left + 20 + each / 2;
    g.applied = g.commit + each;
    if (has_store) g.store = g.applied + each / 2 + 38;
  } else if (g.place == StorePlace::kBeside) {
    if (has_store) g.store -= std::round(std::min(0.3F * width - 80, 460.0F));
    g.applied = g.store - (has_store ? 54.0F : 26.0F);
    g.commit = g.applied - 74;
    g.cards_end = g.commit - 40;
  } else if (g.place == StorePlace::kSqueezed) {
    const float least = width >= 440 && has_wordy_store(view) ? 112 : 52;
    if (has_store) g.store -= std::round(std::max(0.25F * width - 44, least));
    const float each = width >= 540 ? 52 : 35;
    g.applied = g.store - each / 2 - 3;
    g.commit = g.applied - each;
    g.cards_end = g.commit - each / 2 + 2;
  }
}

void place_columns(const sim::ClusterView& view, const SimpleLogsInput& input,
                   SimpleLogsLayout& g) {
  // Tall rows have larger letters.
  ColumnRoom room{
      .width = g.cards_end - g.cards, .letter = card_text_size(g.cell_h), .last = input.last};
  // A wide panel keeps room for the notes and the legend.
  room.width -= std::clamp(room.width - 720, 0.0F, 180.0F);
  room.wanted = input.pointed;
  for (const GoneEntry& entry : input.gone) {
    room.wanted.push_back(entry.index);
    room.last = std::max(room.last, entry.index);
  }
  const auto fill = [&] {
    g.columns = simple_columns(view, room);
    g.scroll.count = 0;
    for (SimpleColumn& column : g.columns) {
      column.x += g.cards;
      if (!column.folded && g.scroll.count++ == 0) g.scroll.first = column.first;
    }
  };
  g.scroll.first = last_index(view) + 1;
  fill();
  g.scroll.newest = g.scroll.first;
  g.scroll.oldest = std::min(oldest_held(view), g.scroll.newest);
  if (g.scroll.oldest == g.scroll.newest) return;
  g.bar = {g.cards + 2, input.panel.y + 5, g.cards_end - g.cards - 4, 4};
  if (input.first == 0 || input.first >= g.scroll.newest) return;
  room.first = std::max(input.first, g.scroll.oldest);
  fill();
}

// Sets the heights of cards and keys. Returns the gap between two rows.
float size_rows(float pitch, SimpleLogsLayout& g) {
  const bool below = g.place == StorePlace::kBelow;
  pitch = std::clamp(pitch - (below ? kStoreLine : 0), 12.0F, 42.0F);
  const float gap = pitch <= kLowRow ? 2 : std::max(4.0F, pitch - (below ? 28.0F : 34.0F));
  g.cell_h = pitch - gap;
  g.store_h = below ? kStoreLine - 2 : g.cell_h;
  return gap;
}

void stack_rows(const SimpleLogsInput& input, const RowGroups& groups, float gap, bool replaced,
                SimpleLogsLayout& g) {
  float y = input.panel.y + kRowsHead;
  for (const auto& group : groups) {
    if (&group != &groups.front()) {
      g.waters.push_back(y + (kRowsWater - gap) / 2);
      y += kRowsWater;
    }
    for (SimpleRow row : group) {
      row.y = row.store = y;
      y += g.cell_h + (input.progress ? kProgressLine : 0);
      if (replaced && has_replaced_entry(input.gone, row.node)) {
        row.replaced = y + 2;
        y += kReplacedLine;
      }
      if (g.place == StorePlace::kBelow) {
        row.store = y + 2;
        y += kStoreLine;
      }
      for (const auto& note : input.notes)
        y += input.upright && note.first == row.node ? kNoteLine : 0;
      row.bottom = y;
      y += gap;
      g.rows.push_back(row);
    }
  }
  if (input.legend && y + kRowsLegend <= input.panel.bottom())
    g.legend = {g.left, input.panel.bottom() - kRowsLegend, g.right - g.left, kRowsLegend};
}

}  // namespace

RowsHeights rows_heights(std::size_t nodes, std::size_t islands, const std::vector<GoneEntry>& gone,
                         bool progress) {
  // A trace may have many more nodes. Their rows get lower.
  const auto rows = static_cast<float>(std::clamp<std::size_t>(nodes, 1, sim::kMaxNodes));
  analysis::Nodes replacing;
  for (const GoneEntry& entry : gone) {
    if (!entry.crash && !analysis::lists(replacing, entry.node)) replacing.push_back(entry.node);
  }
  const float fixed = kRowsHead + kRowsFoot + (progress ? kProgressLine * rows : 0);
  const float more = kRowsWater * static_cast<float>(std::max<std::size_t>(islands, 1) - 1) +
                     kReplacedLine * static_cast<float>(replacing.size());
  const auto all = [rows](float budget, float least, float most) {
    return rows * std::clamp(std::floor(budget / rows), least, most);
  };
  return {fixed + more + all(180, kLowRow, 30), fixed + more + all(156, kLowRow, 26),
          fixed + std::min(more, 2 * kReplacedLine) + all(108, 13, 18)};
}

SimpleLogsLayout layout_simple_logs(const sim::ClusterView& view, const SimpleLogsInput& input) {
  SimpleLogsLayout g;
  const Box& panel = input.panel;
  const std::size_t nodes = std::max<std::size_t>(view.nodes.size(), 1);
  g.place = store_place(input, (panel.h - kRowsHead - kRowsFoot) / static_cast<float>(nodes));
  const bool wide = g.place == StorePlace::kBeside;
  g.left = panel.x + (wide ? 24.0F : 14.0F);
  g.right = panel.right() - (wide ? 24.0F : 14.0F);
  g.head = panel.y + 23;
  g.cards = g.left + (wide ? 78.0F : 70.0F);
  g.name_w = nodes > 9 ? 30 : 22;
  RowGroups groups = row_groups(view, input);
  const bool merges =
      input.merges && !input.progress && panel.w >= 600 && row_pitch(input, groups, true) < kLowRow;
  if (merges) {
    const auto names = static_cast<float>(std::min(nodes, kNamesInRow));
    g.cards = std::max(g.cards, g.left + 26 + g.name_w * names);
  }
  place_indexes(view, panel.w, g);
  const float lowest = g.place == StorePlace::kBelow ? 14 + kStoreLine : 14;
  const auto fits_replaced = [&] { return row_pitch(input, groups, true) >= lowest; };
  float gap = size_rows(merges ? 26 : row_pitch(input, groups, fits_replaced()), g);
  place_columns(view, input, g);
  place_keys(view, g);
  if (merges) {
    for (auto& group : groups) group = merged_rows(view, input, g, group);
    gap = size_rows(std::min(26.0F, row_pitch(input, groups, fits_replaced())), g);
    g.value_size = std::min(g.value_size, g.store_h - 2);
  }
  stack_rows(input, groups, gap, fits_replaced(), g);
  return g;
}

SimpleHit hit_simple_logs(const SimpleLogsLayout& g, Point p) {
  SimpleHit hit;
  if (g.bar.w > 0 && g.bar.inset(-4).contains(p)) {
    hit.part = RowPart::kBar;
    return hit;
  }
  bool in_log = p.x < g.cards_end;
  for (const SimpleRow& row : g.rows) {
    if (p.y < row.y - 2 || p.y >= row.bottom + 6) continue;
    const auto name = static_cast<std::size_t>(std::max(0.0F, (p.x - g.left - 24) / g.name_w));
    hit.node = name >= 1 && name <= row.equals.size() ? row.equals[name - 1] : row.node;
    if (g.place == StorePlace::kBelow) in_log = p.y < row.store;
  }
  if (in_log || p.x >= g.right) {
    for (const SimpleColumn& column : g.columns) {
      if (p.x >= column.x && p.x < column.x + column.w) hit.column = &column;
    }
    return hit;
  }
  hit.part = p.x < (g.commit + g.applied) / 2 ? RowPart::kCommit : RowPart::kApplied;
  if (p.x >= g.store) hit.part = RowPart::kStore;
  for (const KeyColumn& key : g.keys) {
    if (p.x >= key.x && p.x < key.x + key.w) hit.key = &key;
  }
  return hit;
}

}  // namespace scene
