// Places the parts of the rows (simple_logs.h), and finds the part at a point.
#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "app/pictures/desk_picture/simple_parts.h"
#include "app/pictures/signs/kept_entries.h"
#include "app/simulation/analysis/nodes.h"
#include "app/support/words/tr.h"

namespace scene {
namespace {

using picture::Content;

// Heights.
constexpr float kRowsHead = 32, kRowsFoot = 4, kRowsLegend = 28;
constexpr float kRowsPartition = 10, kLeastPartition = 5;  // between the rows of two islands
constexpr float kReplacedLine = 16, kProgressLine = 8, kStoreLine = 18, kNoteLine = 18;
constexpr float kLowRow = 20;  // equal nodes share a row rather than get lower ones
constexpr float kLowestRow = 12;

constexpr std::size_t kNamesInRow = 4;  // more would take too much room from the cells

using RowGroups = std::vector<std::vector<SimpleRow>>;

bool has_replaced_entry(const picture::Node& node) {
  return node.log && std::any_of(node.log->former.begin(), node.log->former.end(),
                                 [](const picture::FormerEntry& entry) { return !entry.crash; });
}

// Returns a row for each node, in one group for each island.
RowGroups row_groups(const Content& content) {
  RowGroups groups;
  std::size_t count = 0;
  for (const picture::Island& island : content.islands) {
    groups.emplace_back();
    for (const raft::NodeId node : island.nodes) groups.back().push_back({node});
    count += island.nodes.size();
  }
  if (groups.size() > 1 && count == content.nodes.size()) return groups;
  groups.assign(1, {});
  for (const picture::Node& node : content.nodes) groups.back().push_back({node.id});
  return groups;
}

// True if the node's row has a mark that is only about this node.
bool needs_own_row(const SimpleLogsInput& input, const picture::Node& node) {
  return node.role == picture::Role::kLeader || node.id == input.selected || node.covered ||
         !node.log || !node.log->former.empty() || node.log->coming.last > 0 ||
         std::any_of(input.changed.begin(), input.changed.end(),
                     [&node](const ChangedIndexes& mark) { return mark.node == node.id; });
}

bool have_equal_rows(const picture::Node& a, const picture::Node& b) {
  return a.health == b.health && a.learner == b.learner && a.term == b.term &&
         a.commit == b.commit && a.applied == b.applied && a.log == b.log && a.table == b.table &&
         a.note == b.note;
}

std::vector<SimpleRow> merged_rows(const Content& content, const SimpleLogsInput& input,
                                   const std::vector<SimpleRow>& rows) {
  std::vector<SimpleRow> out;
  for (const SimpleRow& row : rows) {
    const picture::Node& node = *content.node(row.node);
    const auto equal = std::find_if(out.begin(), out.end(), [&](const SimpleRow& above) {
      const picture::Node& other = *content.node(above.node);
      return above.equals.size() + 1 < kNamesInRow && !needs_own_row(input, other) &&
             have_equal_rows(node, other);
    });
    if (equal == out.end() || needs_own_row(input, node)) {
      out.push_back(row);
    } else {
      equal->equals.push_back(row.node);
    }
  }
  return out;
}

// How the rows share the panel's height.
struct RowSpacing {
  float pitch = 0;  // of each row, without the lines below its cells
  float partition = kRowsPartition;
  bool replaced = true;  // replaced entries get their line
};

float row_pitch(const Content& content, const SimpleLogsInput& input, const RowGroups& groups,
                const RowSpacing& spacing) {
  float room = input.panel.h - kRowsHead - kRowsFoot + spacing.partition, rows = 0;
  if (input.upright && input.legend) room -= kRowsLegend;
  for (const auto& group : groups) {
    room -= spacing.partition;
    rows += static_cast<float>(group.size());
    for (const SimpleRow& row : group) {
      const picture::Node& node = *content.node(row.node);
      if (spacing.replaced && has_replaced_entry(node)) room -= kReplacedLine;
      if (input.upright && !node.note.text.empty()) room -= kNoteLine;
    }
  }
  return std::floor(room / std::max(rows, 1.0F)) - (input.progress ? kProgressLine : 0);
}

// In a low panel, first the replaced entries give way, and then the gaps of a partition.
RowSpacing row_spacing(const Content& content, const SimpleLogsInput& input,
                       const RowGroups& groups, StorePlace place) {
  const float lowest = place == StorePlace::kBelow ? 14 + kStoreLine : 14;
  RowSpacing spacing;
  for (const RowSpacing& tried :
       {RowSpacing{}, RowSpacing{.replaced = false}, RowSpacing{0, kLeastPartition, false}}) {
    spacing = tried;
    spacing.pitch = row_pitch(content, input, groups, spacing);
    if (spacing.pitch >= lowest) break;
  }
  return spacing;
}

// This depends on neither islands nor notes, so that the columns keep their place during a run.
StorePlace store_place(const SimpleLogsInput& input, float height_of_each) {
  if (!input.stores) return StorePlace::kNowhere;
  if (input.panel.w >= (input.upright ? 900.0F : 720.0F)) return StorePlace::kBeside;
  return height_of_each >= 40 ? StorePlace::kBelow : StorePlace::kSqueezed;
}

// True if a shown value reads like "color=red", and not like "x=1".
bool has_wordy_store(const Content& content) {
  constexpr std::size_t kTerse = 5;
  return std::any_of(content.nodes.begin(), content.nodes.end(), [](const picture::Node& node) {
    return node.table && std::any_of(node.table->values.begin(), node.table->values.end(),
                                     [](const picture::StoredValue& value) {
                                       return value.label.size() > kTerse;
                                     });
  });
}

void place_indexes(const Content& content, float width, SimpleLogsLayout& g) {
  g.cards_end = g.commit = g.applied = g.store = g.right;
  if (g.place == StorePlace::kBelow) {
    const float each = picture::last_index_of(content) < 100 ? 68 : 84;
    g.commit = g.left + 20 + each / 2;
    g.applied = g.commit + each;
    if (content.stores) g.store = g.applied + each / 2 + 38;
  } else if (g.place == StorePlace::kBeside) {
    if (content.stores) g.store -= std::round(std::min(0.3F * width - 80, 460.0F));
    g.applied = g.store - (content.stores ? 44.0F : 26.0F);
    g.commit = g.applied - 70;
    g.cards_end = g.commit - 34;
  } else if (g.place == StorePlace::kSqueezed) {
    const float least = width >= 440 && has_wordy_store(content) ? 112 : 52;
    if (content.stores) g.store -= std::round(std::max(0.25F * width - 44, least));
    const float each = width >= 540 ? 52 : 35;
    g.applied = g.store - each / 2 - 3;
    g.commit = g.applied - each;
    g.cards_end = g.commit - each / 2;
  }
}

// Places the circle, the crown, `names` names and the term before each log.
void place_names(const TextMeasure& measure, const Content& content, float width, std::size_t names,
                 SimpleLogsLayout& g) {
  constexpr float kBeforeNames = 31, kLeastNamedCell = 18;
  std::size_t letters = 2;
  std::uint64_t highest = 10;
  for (const picture::Node& node : content.nodes) {
    letters = std::max(letters, node.name.size());
    highest = std::max(highest, node.term.value_or(raft::Term{}).value);
  }
  const float name_w = 5 + 9 * picture::real(letters);
  g.name_w = names == 1 && letters == 2 && g.cell_h >= kLeastNamedCell ? 0 : name_w;
  g.names = g.left + kBeforeNames;
  g.term = g.names + name_w * picture::real(names);
  g.term_word =
      width - (g.term - g.names - name_w) >= (g.place == StorePlace::kSqueezed ? 600.0F : 400.0F);
  const std::string figure(std::to_string(highest).size(), '0');
  g.cards = g.term + 4 +
            std::ceil(measure.width_in(g.term_word ? words::tr("term {1}", figure) : figure,
                                       {.size = kRowTermSize}));
}

// Returns how many entries from `first` on have a column each.
std::uint64_t cells_from(const picture::Columns& columns, std::uint64_t first) {
  std::uint64_t count = 0;
  for (const picture::Column& column : columns.all) {
    if (!column.is_fold() && column.first == first + count) ++count;
  }
  return count;
}

void place_columns(const TextMeasure& measure, const Content& content, const SimpleLogsInput& input,
                   SimpleLogsLayout& g) {
  constexpr float kAfterCells = 8;  // for the commit post
  const float scale = g.text_size / picture::kSmallestText;
  const picture::Ruler ruler(measure, scale);
  float room = std::max(8.0F, g.cards_end - g.cards - kAfterCells);
  // A wide panel keeps room for the notes and the legend.
  room -= std::clamp(room - 720, 0.0F, 180.0F);
  const auto fit = [&](std::uint64_t first) {
    g.columns =
        picture::ColumnChoice(ruler, content,
                              {.text_size = picture::kSmallestText, .desk = true, .first = first})
            .fit(room / scale);
  };
  fit(0);
  SimpleLogsLayout::Scroll& scroll = g.scroll;
  scroll.newest = picture::last_index_of(content) + 1;
  for (auto one = g.columns.all.rbegin(); one != g.columns.all.rend() && !one->is_fold(); ++one)
    scroll.newest = one->first;
  scroll.first = scroll.newest;
  scroll.oldest = std::min(scroll.newest, picture::oldest_held(content));
  if (scroll.oldest < scroll.newest) {
    g.bar = {g.cards, input.panel.y + 5, g.cards_end - g.cards - kAfterCells, 4};
    if (input.first != 0 && input.first < scroll.newest)
      fit(scroll.first = std::max(input.first, scroll.oldest));
  }
  scroll.count = cells_from(g.columns, scroll.first);
  g.columns.gap *= scale;
  g.columns.rim *= scale;
  for (picture::Column& column : g.columns.all) {
    column.x = g.cards + column.x * scale;
    column.w *= scale;
  }
}

// Sets the heights of cells, keys and texts. Returns the gap between two rows.
float size_rows(float pitch, SimpleLogsLayout& g) {
  const bool below = g.place == StorePlace::kBelow;
  pitch = std::clamp(pitch - (below ? kStoreLine : 0), kLowestRow, 42.0F);
  // The line under the applied entries lies in the gap.
  const float gap = std::max({3.0F, std::round(pitch / 5), below ? pitch - 28 : 0});
  g.cell_h = pitch - gap;
  g.store_h = below ? kStoreLine - 2 : g.cell_h;
  g.text_size = std::clamp(g.cell_h - 3, 10.0F, 13.0F);
  if (g.cell_h >= 24) g.text_size = g.cell_h >= 32 ? 15 : 14;
  return gap;
}

// Rows that would leave the panel are left out.
void stack_rows(const Content& content, const SimpleLogsInput& input, const RowGroups& groups,
                const RowSpacing& spacing, float gap, SimpleLogsLayout& g) {
  float y = input.panel.y + kRowsHead;
  for (const auto& group : groups) {
    if (&group != &groups.front()) {
      g.partitions.push_back(y + (spacing.partition - gap) / 2 + 1);
      y += spacing.partition;
    }
    for (SimpleRow row : group) {
      const picture::Node& node = *content.node(row.node);
      row.y = row.store = y;
      y += g.cell_h + (input.progress ? kProgressLine : 0);
      if (spacing.replaced && has_replaced_entry(node)) {
        row.replaced = y + 4;
        y += kReplacedLine;
      }
      if (g.place == StorePlace::kBelow) {
        row.store = y + 3;
        y += kStoreLine;
      }
      if (input.upright && !node.note.text.empty()) y += kNoteLine;
      if (y > input.panel.bottom()) return;
      row.bottom = y;
      y += gap;
      g.rows.push_back(row);
    }
  }
  if (input.legend && y + kRowsLegend <= input.panel.bottom())
    g.legend = {g.left, input.panel.bottom() - kRowsLegend, g.right - g.left, kRowsLegend};
}

}  // namespace

RowsHeights rows_heights(std::size_t nodes, bool progress) {
  // A trace may have many more nodes. Their rows get lower.
  const auto rows = static_cast<float>(std::clamp<std::size_t>(nodes, 1, sim::kMaxNodes));
  const float fixed = kRowsHead + kRowsFoot + (progress ? kProgressLine * rows : 0);
  const auto all = [rows](float budget, float least, float most) {
    return rows * std::clamp(std::floor(budget / rows), least, most);
  };
  return {fixed + all(180, kLowRow, 30), fixed + all(156, kLowRow, 26), fixed + all(108, 13, 18)};
}

SimpleLogsLayout layout_simple_logs(const TextMeasure& measure, const Content& content,
                                    const SimpleLogsInput& input) {
  SimpleLogsLayout g;
  const Box& panel = input.panel;
  const Content& widest = input.both == nullptr ? content : *input.both;
  const std::size_t nodes = std::max<std::size_t>(content.nodes.size(), 1);
  g.place = store_place(input, (panel.h - kRowsHead - kRowsFoot) / static_cast<float>(nodes));
  const float margin = g.place == StorePlace::kBeside ? 24 : 14;
  g.left = panel.x + margin;
  g.right = panel.right() - margin;
  g.head = panel.y + 23;
  RowGroups groups = row_groups(content);
  const bool merges = input.merges && !input.progress && panel.w >= 600 &&
                      row_pitch(content, input, groups, {}) < kLowRow;
  if (merges) {
    for (auto& group : groups) group = merged_rows(content, input, group);
  }
  const RowSpacing spacing = row_spacing(content, input, groups, g.place);
  const float gap = size_rows(merges ? std::min(26.0F, spacing.pitch) : spacing.pitch, g);
  place_names(measure, widest, panel.w, merges ? std::min(nodes, kNamesInRow) : 1, g);
  place_indexes(widest, panel.w, g);
  place_columns(measure, widest, input, g);
  place_keys(content, g);
  stack_rows(content, input, groups, spacing, gap, g);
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
    const auto name =
        static_cast<std::size_t>(std::max(0.0F, (p.x - g.names + 2) / std::max(g.name_w, 1.0F)));
    hit.node = name >= 1 && name <= row.equals.size() ? row.equals[name - 1] : row.node;
    if (g.place == StorePlace::kBelow) in_log = p.y < row.store;
  }
  if (in_log || p.x >= g.right) {
    for (const picture::Column& column : g.columns.all) {
      if (p.x >= column.x && p.x < column.x + column.w + g.columns.gap) hit.column = &column;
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
