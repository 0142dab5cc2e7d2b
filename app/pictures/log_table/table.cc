// Places the rows, the fields and the columns of the table, and finds the part at a point.
#include "app/pictures/log_table/table.h"

#include <algorithm>

#include "app/pictures/log_table/table_parts.h"

namespace picture {

const FieldColumn* Table::column_of(Field field) const {
  const auto found = std::find_if(fields.begin(), fields.end(),
                                  [field](const FieldColumn& one) { return one.field == field; });
  return found == fields.end() ? nullptr : &*found;
}

const TableRow* Table::row_of(NodeId node) const {
  const auto found = std::find_if(rows.begin(), rows.end(),
                                  [node](const TableRow& row) { return row.node == node; });
  return found == rows.end() ? nullptr : &*found;
}

Box Table::cells_of(const TableRow& row, std::uint64_t first, std::uint64_t last) const {
  const auto [from, to] = columns.span(first, last);
  return {from, row.y, to - from, cell_h};
}

float lines_below(const Node& node, const RowLines& lines) {
  return lines.marks + lines.store + (node.note.text.empty() ? 0 : lines.note);
}

void stack_rows(const Content& content, const RowGroups& groups, const RowLines& lines,
                Table& table) {
  float y = lines.top;
  for (const std::vector<TableRow>& group : groups) {
    if (!table.groups.empty()) y += lines.between;
    table.groups.push_back({y, y});
    y += lines.caption;
    for (TableRow row : group) {
      const Node* const node = content.node(row.node);
      const float below = y + table.cell_h;
      row.y = row.store = y;
      row.bottom = below + (node == nullptr ? 0 : lines_below(*node, lines));
      if (row.bottom > lines.end) return;
      table.groups.back().bottom = y = row.bottom + table.gap;
      if (node == nullptr) continue;
      if (lines.marks > 0) row.marks = below + 4;
      if (lines.store > 0) row.store = below + lines.marks + 3;
      table.rows.push_back(row);
    }
  }
}

float add_fields(float x, const std::vector<std::pair<Field, float>>& widths, Table& table) {
  for (const auto& [field, width] : widths) {
    table.fields.push_back({field, x, width});
    x += width;
  }
  return x;
}

void set_columns(Columns columns, Table& table) {
  columns.gap *= table.sign_scale;
  columns.rim *= table.sign_scale;
  for (Column& column : columns.all) {
    column.x = table.logs + column.x * table.sign_scale;
    column.w *= table.sign_scale;
  }
  table.columns = std::move(columns);
}

float field_middle(const Table& table, const TableRow& row, Field field) {
  return table.has_fields_below() && field != Field::kTerm ? row.store + table.store_h / 2
                                                           : row.y + table.cell_h / 2;
}

TableHit hit_table(const Table& table, Point p) {
  if (table.bar.w > 0 && table.bar.inset(-4).contains(p)) return {.part = TablePart::kBar};
  for (const TableSpot& spot : table.spots) {
    if (spot.box.contains(p)) return {.node = spot.node, .part = spot.part, .index = spot.index};
  }
  TableHit hit;
  // The headings belong to all that stands beside the logs.
  bool beside_log = true;
  for (const TableRow& row : table.rows) {
    if (p.y < row.y - 2 || p.y >= row.bottom + 6) continue;
    hit.node = row.node;
    beside_log = table.place != StorePlace::kBelow || p.y < row.store;
  }
  if (beside_log != (table.place == StorePlace::kBelow) && p.x >= table.store &&
      p.x < table.right) {
    hit.part = TablePart::kStore;
    for (const KeyColumn& key : table.keys) {
      if (p.x >= key.x && p.x < key.x + key.w) hit.key = &key;
    }
    return hit;
  }
  for (const FieldColumn& column : table.fields) {
    const bool is_below = table.has_fields_below() && column.field != Field::kTerm;
    if (is_below != beside_log && p.x >= column.x && p.x < column.x + column.w)
      return {.node = hit.node, .part = TablePart::kField, .field = column.field};
  }
  for (const Column& column : table.columns.all) {
    if (beside_log && p.x >= column.x && p.x < column.x + column.w + table.columns.gap)
      hit.column = &column;
  }
  return hit;
}

}  // namespace picture
