#include "app/pictures/log_table/desk_sizes.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "app/pictures/log_table/heights.h"
#include "app/pictures/log_table/table_parts.h"
#include "app/pictures/signs/kept_entries.h"
#include "app/simulation/cluster/config.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

// Heights.
constexpr float kRowsHead = 32, kRowsFoot = 4, kRowsLegend = 28;
constexpr float kRowsPartition = 10, kLeastPartition = 5;  // between the rows of two islands
constexpr float kProgressLine = 8, kStoreLine = 18, kNoteLine = 18;
constexpr float kLowRow = 20, kLowestRow = 12;
constexpr float kStepHeadings = 37, kStepFoot = 22, kStepMarks = 20;
constexpr float kStepRow = 50, kLowestStepRow = 44;

RowGroups one_group(const Content& content) {
  RowGroups groups(1);
  for (const Node& node : content.nodes) groups.back().push_back({node.id});
  return groups;
}

// Returns a row for each node, in one group for each side.
RowGroups island_groups(const Content& content) {
  RowGroups groups;
  std::size_t count = 0;
  for (const std::vector<NodeId>& side : content.sides()) {
    groups.emplace_back();
    for (const NodeId node : side) groups.back().push_back({node});
    count += side.size();
  }
  return groups.size() > 1 && count == content.nodes.size() ? groups : one_group(content);
}

// Returns the height that each row has for its cells and its gap.
float row_pitch(const Content& content, const RowGroups& groups, const RowLines& lines,
                float room) {
  float rows = 0;
  room += lines.between;
  for (const std::vector<TableRow>& group : groups) {
    room -= lines.between;
    rows += real(group.size());
    for (const TableRow& row : group) room -= lines_below(*content.node(row.node), lines);
  }
  return std::floor(room / std::max(rows, 1.0F));
}

// This depends on neither islands nor notes, so that the columns keep their place during a run.
StorePlace store_place(const DeskPanel& panel, const TableLook& look, float height_of_each) {
  if (!panel.stores) return StorePlace::kNowhere;
  if (panel.box.w >= (look.upright ? 900.0F : 720.0F)) return StorePlace::kBeside;
  return height_of_each >= 40 ? StorePlace::kBelow : StorePlace::kSqueezed;
}

// True if a shown value reads like "color=red", and not like "x=1".
bool has_wordy_store(const Content& content) {
  constexpr std::size_t kTerse = 5;
  return std::any_of(content.nodes.begin(), content.nodes.end(), [](const Node& node) {
    return node.table &&
           std::any_of(node.table->values.begin(), node.table->values.end(),
                       [](const StoredValue& value) { return value.label.size() > kTerse; });
  });
}

void place_watch_indexes(const Content& content, Table& table) {
  const float width = table.panel.w;
  const auto add = [&table](float x, float each) {
    return add_fields(x, {{Field::kCommit, each}, {Field::kApplied, each}}, table);
  };
  table.logs_end = table.store = table.right;
  if (table.place == StorePlace::kBelow) {
    const float end = add(table.left + 20, last_index_of(content) < 100 ? 68 : 84);
    if (content.stores) table.store = end + 38;
  } else if (table.place == StorePlace::kBeside) {
    if (content.stores) table.store -= std::round(std::min(0.3F * width - 80, 460.0F));
    table.logs_end = table.store - (content.stores ? 149.0F : 131.0F);
    add(table.logs_end, 70);
  } else if (table.place == StorePlace::kSqueezed) {
    const float least = width >= 440 && has_wordy_store(content) ? 112 : 52;
    if (content.stores) table.store -= std::round(std::max(0.25F * width - 44, least));
    const float each = width >= 540 ? 52 : 35;
    table.logs_end = table.store - 2 * each - 3;
    add(table.logs_end, each);
  }
}

// Places the circle, the crown, the name and the term before each log.
void place_watch_names(const Ruler& ruler, const Content& content, Table& table) {
  constexpr float kBeforeNames = 31, kLeastNamedCell = 18;
  std::size_t letters = 2;
  std::uint64_t highest = 10;
  for (const Node& node : content.nodes) {
    letters = std::max(letters, node.name.size());
    highest = std::max(highest, node.term.value_or(Term{}).value);
  }
  const float name_w = 5 + 9 * real(letters);
  table.name_w = letters == 2 && table.cell_h >= kLeastNamedCell ? 0 : name_w;
  table.names = table.left + kBeforeNames;
  const bool has_word = table.panel.w >= (table.place == StorePlace::kSqueezed ? 600.0F : 400.0F);
  const std::string figure(std::to_string(highest).size(), '0');
  const float term = 4 + std::ceil(ruler.width(has_word ? words::tr("term {1}", figure) : figure,
                                               kDeskText, Font::kPlain));
  table.logs = add_fields(table.names + name_w, {{Field::kTerm, term}}, table);
}

// Sets the heights of cells, keys and texts.
void size_watch_rows(float pitch, Table& table) {
  const bool below = table.place == StorePlace::kBelow;
  pitch = std::clamp(pitch, kLowestRow, 42.0F);
  // The line under the applied entries lies in the gap.
  table.gap = std::max({3.0F, std::round(pitch / 5), below ? pitch - 28 : 0});
  table.cell_h = pitch - table.gap;
  table.store_h = below ? kStoreLine - 2 : table.cell_h;
  table.text_size = std::clamp(table.cell_h - 3, 10.0F, 13.0F);
  if (table.cell_h >= 24) table.text_size = table.cell_h >= 32 ? 15 : 14;
}

void size_for_watch(const Ruler& ruler, const Content& content, const DeskPanel& panel,
                    const TableLook& look, Table& table) {
  const Box& box = panel.box;
  const std::size_t nodes = std::max<std::size_t>(content.nodes.size(), 1);
  float room = box.h - kRowsHead - kRowsFoot;
  table.place = store_place(panel, look, room / real(nodes));
  if (look.upright && look.legend) room -= kRowsLegend;
  const float margin = table.place == StorePlace::kBeside ? 24 : 14;
  table.left = box.x + margin;
  table.right = box.right() - margin;
  RowLines lines{.top = box.y + kRowsHead,
                 .between = kRowsPartition,
                 .marks = panel.progress ? kProgressLine : 0,
                 .store = table.place == StorePlace::kBelow ? kStoreLine : 0,
                 .note = look.upright ? kNoteLine : 0,
                 .end = box.bottom()};
  const RowGroups groups = island_groups(content);
  const auto pitch = [&] { return row_pitch(content, groups, lines, room); };
  constexpr float kLowestWithGaps = 14;
  if (pitch() < kLowestWithGaps) lines.between = kLeastPartition;
  size_watch_rows(pitch(), table);
  const Content& widest = panel.both == nullptr ? content : *panel.both;
  place_watch_names(ruler, widest, table);
  place_watch_indexes(widest, table);
  stack_rows(content, groups, lines, table);
  const bool has_all = !groups.back().empty() && table.row_of(groups.back().back().node) != nullptr;
  if (look.legend && has_all && table.groups.back().bottom + kRowsLegend <= box.bottom())
    table.foot = {table.left, box.bottom() - kRowsLegend, table.right - table.left, kRowsLegend};
}

// Only the panel and the nodes' number and names decide, so nothing moves during a run.
void size_for_step(const Ruler& ruler, const Content& content, const Box& box, Table& table) {
  constexpr float kRoomy = 740, kWide = 940, kWithStore = 1180, kStoreBeside = 190;
  const float more = box.w >= kWide ? 10 : box.w >= kRoomy ? 0 : -5;
  table.left = box.x + 12;
  table.right = box.right() - 10;
  table.names = table.left + 33;
  for (const Node& node : content.nodes) {
    if (node.name.size() > 2)
      table.name_w = std::max(table.name_w, 5 + ruler.width(node.name, table.text_size));
  }
  table.logs =
      4 + add_fields(table.names + table.name_w,
                     {{Field::kRole, 80 + 2 * more}, {Field::kTerm, 36}, {Field::kVote, 42 + more}},
                     table);
  table.place = box.w >= kWithStore ? StorePlace::kBeside : StorePlace::kBelow;
  if (!content.stores) table.place = StorePlace::kNowhere;
  const bool beside = table.place == StorePlace::kBeside;
  const float each = 51 + more, end = table.right - (beside ? kStoreBeside + 12 : 0);
  table.logs_end = end - 5 * each;
  add_fields(table.logs_end,
             {{Field::kFirst, each},
              {Field::kApplied, each},
              {Field::kCommit, each},
              {Field::kStabled, each},
              {Field::kLast, each}},
             table);
  table.store = table.right - (beside ? kStoreBeside : content.stores ? 3 * each : 0);

  const float pitch = std::floor((box.h - kStepHeadings - kStepFoot) /
                                 real(std::max<std::size_t>(content.nodes.size(), 1)));
  table.cell_h = pitch >= kStepRow - 2 ? 22 : 20;
  table.store_h = beside ? table.cell_h : kStepMarks - 4;
  table.gap = std::clamp(pitch, kLowestStepRow, kStepRow) - table.cell_h - kStepMarks;
  stack_rows(content, one_group(content),
             {.top = box.y + kStepHeadings, .marks = kStepMarks, .end = box.bottom()}, table);
  // The replaced entries and the store share the line of the leader's marks.
  for (TableRow& row : table.rows) {
    row.replaced = row.marks + 1;
    if (!beside) row.store = row.marks;
  }
  constexpr float kForViewMenu = 112;
  table.foot = {table.names, table.groups.back().bottom - table.gap / 2,
                table.right - table.names - kForViewMenu, kStepFoot + table.gap / 2};
}

// Returns how many entries from `first` on have a column each.
std::uint64_t cells_from(const Columns& columns, std::uint64_t first) {
  std::uint64_t count = 0;
  for (const Column& column : columns.all) {
    if (!column.is_fold() && column.first == first + count) ++count;
  }
  return count;
}

void place_log_columns(const scene::TextMeasure& measure, const Content& content,
                       std::uint64_t wanted_first, Table& table) {
  // The commit post needs some room after the cells, and so does Step's mark for next.
  const bool steps = table.density == Density::kStep;
  const float after_cells = steps ? 18 : 8;
  table.sign_scale = table.text_size / kSmallestText;
  const Ruler ruler(measure, table.sign_scale);
  float room = std::max(8.0F, table.logs_end - table.logs - after_cells);
  // A wide panel keeps room for the notes and the legend.
  room -= std::clamp(room - 720, 0.0F, 180.0F);
  const auto fit = [&](std::uint64_t first) {
    return ColumnChoice(
               ruler, content,
               {.text_size = kSmallestText, .desk = true, .terms_first = steps, .first = first})
        .fit(room / table.sign_scale);
  };
  Columns columns = fit(0);
  Table::Scroll& scroll = table.scroll;
  scroll.newest = last_index_of(content) + 1;
  for (auto one = columns.all.rbegin(); one != columns.all.rend() && !one->is_fold(); ++one)
    scroll.newest = one->first;
  scroll.first = scroll.newest;
  scroll.oldest = std::min(scroll.newest, oldest_held(content));
  if (scroll.oldest < scroll.newest) {
    table.bar = {table.logs, table.panel.y + 5, table.logs_end - table.logs - after_cells, 4};
    if (wanted_first != 0 && wanted_first < scroll.newest) {
      scroll.first = std::max(wanted_first, scroll.oldest);
      columns = fit(scroll.first);
    }
  }
  scroll.count = cells_from(columns, scroll.first);
  set_columns(std::move(columns), table);
}

}  // namespace

RowsHeights watch_rows_heights(std::size_t nodes, bool progress) {
  // A trace may have many more nodes. Their rows get lower.
  const float rows = real(std::clamp<std::size_t>(nodes, 1, sim::kMaxNodes));
  const float fixed = kRowsHead + kRowsFoot + (progress ? kProgressLine * rows : 0);
  const auto all = [rows](float budget, float least, float most) {
    return rows * std::clamp(std::floor(budget / rows), least, most);
  };
  return {fixed + all(180, kLowRow, 30), fixed + all(156, kLowRow, 26), fixed + all(108, 15, 18)};
}

RowsHeights step_rows_heights(std::size_t nodes) {
  const auto with = [nodes](float row) { return kStepHeadings + kStepFoot + row * real(nodes); };
  return {with(kStepRow), with(kStepRow), with(kLowestStepRow)};
}

Table desk_table(const scene::TextMeasure& measure, const Content& content, const DeskPanel& panel,
                 const TableLook& look) {
  const Ruler ruler(measure, 1);
  Table table{.density = panel.density, .panel = panel.box, .head = panel.box.y + 18.5F};
  if (panel.density == Density::kStep) {
    size_for_step(ruler, content, panel.box, table);
  } else {
    size_for_watch(ruler, content, panel, look, table);
  }
  place_log_columns(measure, panel.both == nullptr ? content : *panel.both, panel.first, table);
  place_keys(content, table);
  return table;
}

}  // namespace picture
