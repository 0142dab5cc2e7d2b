// Draws the table in its order, and what surrounds the logs: highlights, names, notes and lines.
#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "app/pictures/log_table/table_parts.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

// Step's band is for the node that acts, so there the selected node has a sign at its circle.
void draw_bands(const TableCanvas& c) {
  const Table& table = c.table;
  const bool steps = c.is(Density::kStep);
  const float rim = steps ? table.gap / 2 : 2.5F, left = table.left - (steps ? 6.0F : 10.0F);
  const auto rule = [&](float y) {
    c.list.rect({table.left, y - 0.5F, table.right - table.left, 1}, 0, {.fill = c.theme.divider});
  };
  for (const TableRow& row : table.rows) {
    if (steps && &row == table.rows.data()) rule(row.y - rim - 1);
    if (steps) rule(row.bottom + rim - 1);
  }
  if (const TableRow* row = table.row_of(steps ? c.look.acting : c.look.selected))
    c.list.rect({left, row->y - rim - (steps ? 1.0F : 0), table.right + table.left - 2 * left,
                 row->bottom - row->y + 2 * rim},
                6, {.fill = c.theme.select});
}

void draw_highlight_of(const TableCanvas& c, const Highlight& highlight) {
  const Table& table = c.table;
  const bool all = highlight.row == NodeId{};
  const TableRow* const row = all ? &table.rows.back() : table.row_of(highlight.row);
  if (row == nullptr) return;
  const float wall_rim = table.columns.gap < 10 ? 5 : 7;
  const float rim = c.is(Density::kWall) ? std::min(wall_rim, table.gap / 2) : 3.5F;
  const float corner = (0.17F * table.cell_h + rim) / table.sign_scale;
  const auto patch = [&](const Box& box) { draw_highlight(c.signs, c.for_signs(box), corner); };
  Box box = table.cells_of(*row, highlight.first, highlight.last).inset(-rim);
  if (all && (table.place == StorePlace::kBelow || c.look.upright)) {
    // One patch would lie under the words below each row.
    for (const TableRow& one : table.rows) patch({box.x, one.y - rim, box.w, box.h});
    return;
  }
  const float top = table.head - (c.is(Density::kWall) ? 21.0F : 10.0F);
  if (all) box = {box.x, top, box.w, box.bottom() - top};
  // An entry that its node has just committed or applied lights the numbers and the store, too.
  const Node& node = *c.content.node(row->node);
  if (!all && c.is(Density::kWall) && table.store < table.right &&
      (node.commit == highlight.last || node.applied == highlight.last)) {
    const float high = std::min(table.cell_h + table.gap, 80.0F);
    const bool adjoins = node.log && node.log->last == highlight.last;
    if (!adjoins) patch(box);
    const float x = adjoins ? box.x : table.logs_end + 10;
    box = {x, row->y + (table.cell_h - high) / 2, table.right + 4 - x, high};
  }
  patch(box);
}

// Draws the node's circle. In Watch, its crown or its badge follows; Step has the role for that.
void draw_circle(const TableCanvas& c, const Node& node, float y) {
  constexpr float kRadius = 22, kUnnamedRadius = 17, kCrown = 30;
  const Table& table = c.table;
  const bool steps = c.is(Density::kStep), named = table.name_w == 0;
  const bool crowned = node.role == Role::kLeader && !steps;
  const bool stopped = node.health == Health::kDown || node.health == Health::kHalted;
  const float r = std::min(table.cell_h / 2 + 1.5F, named ? 13.5F : 9.0F);
  const Point at{table.left + (named || steps ? 13.5F : 7.0F), y};
  const Brush brush = c.brush.shrunk(at, r / kRadius);
  const float own = named ? kRadius : kUnnamedRadius;
  draw_node(brush,
            {.id = node.id,
             .name = named ? node.name : "",
             .health = crowned || steps ? Health::kUp : node.health,
             .term = steps && stopped ? std::nullopt : node.term,
             .learner = node.learner},
            {.r = own, .term_badge = false, .badge_right = true});
  if (crowned)
    draw_crown(brush, {own + 5 + kCrown / 2, 0.3F * kCrown}, kCrown, node.without_majority);
  if (steps && node.id == c.look.selected)
    scene::draw_selection(c.brush.pen(), at.x, at.y, r + 3.5F, 2);
}

void draw_names(const TableCanvas& c, const Node& node, const TableRow& row) {
  const Table& table = c.table;
  const float y = row.y + table.cell_h / 2;
  draw_circle(c, node, y);
  const Type type{table.text_size, node.health == Health::kDown ? c.faint() : c.theme.ink};
  if (table.name_w > 0) c.brush.text({table.names, y}, node.name, type);
}

// Draws the note after the log, or else after the store, and the line that leads to the indexes.
void draw_note(const TableCanvas& c, const Node& node, const TableRow& row, float log_end,
               float store_end) {
  const Table& table = c.table;
  const scene::Style style{.size = std::min(13.0F, table.text_size), .color = c.theme.ink2};
  const float mid = row.y + table.cell_h / 2, drop = 0.35F * style.size;
  if (const std::string text = node.note.text.text(); !text.empty()) {
    if (c.look.upright) {
      c.list.text_within(table.logs, row.bottom - 2, text, table.right - table.logs, style);
    } else if (log_end + 12 + c.list.width(text, style) <= table.logs_end) {
      log_end = c.list.text(log_end + 12, mid + drop, text, style);
    } else if (const std::string named = words::tr("log: {1}", text);
               c.is(Density::kWatch) && store_end + 8 + c.list.width(named, style) <= table.right) {
      c.list.text(store_end + 14, row.store + table.store_h / 2 + drop, named, style);
    }
  }
  if (c.is(Density::kWatch) && table.logs_end < table.right && table.logs_end > log_end + 28)
    c.list.rect({log_end + 12, std::round(mid), table.logs_end - log_end - 16, 1}, 0,
                {.fill = c.theme.divider});
}

void draw_partition_lines(const TableCanvas& c) {
  const Table& table = c.table;
  for (std::size_t i = 1; i < table.groups.size() && c.content.islands.size() > 1; ++i) {
    const float y = (table.groups[i - 1].bottom - table.gap + table.groups[i].top) / 2 + 1;
    const Box line = c.for_signs({table.left, y, table.right - table.left, 0});
    draw_zigzag(c.signs, {line.x, line.y}, {line.right(), line.y}, 14);
  }
}

}  // namespace

void TableCanvas::light(const Box& box) const {
  draw_highlight(signs, for_signs(box), 4 / table.sign_scale);
}

void draw_table_ground(const Brush& brush, const Content& content, const Table& table,
                       const TableLook& look) {
  const TableCanvas c{brush, content, table, look};
  if (!c.is(Density::kWall)) draw_bands(c);
  if (table.rows.empty() || table.columns.all.empty()) return;
  for (const Highlight& highlight : content.highlights) draw_highlight_of(c, highlight);
}

void draw_table(const Brush& brush, const Content& content, Table& table, const TableLook& look) {
  TableCanvas c{brush, content, table, look};
  const bool at_desk = !c.is(Density::kWall);
  if (at_desk) draw_headings(c);
  for (const TableRow& row : table.rows) {
    const Node& node = *content.node(row.node);
    if (at_desk) draw_names(c, node, row);
    draw_fields(c, node, row);
    const float store_end = draw_store(c, node, row);
    c.list.push_alpha(0.3F + 0.7F * row.shown);
    const float log_end = draw_log_cells(c, node, row);
    c.list.pop_alpha();
    draw_leader_marks(c, node, row);
    if (at_desk) draw_note(c, node, row, log_end, store_end);
  }
  // On the wall, an index is left out where it would touch a cell that is landing.
  if (!at_desk) return draw_headings(c);
  if (table.bar.w > 0 && (look.overview || table.scroll.first < table.scroll.newest))
    draw_scroll_bar(c);
  draw_partition_lines(c);
  draw_foot(c);
  table.spots = std::move(c.spots);
}

}  // namespace picture
