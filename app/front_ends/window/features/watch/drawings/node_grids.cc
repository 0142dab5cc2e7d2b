#include "app/front_ends/window/features/watch/drawings/node_grids.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ui::drawing {
namespace {

constexpr float kFoldIndent = 17;

void draw_unsynced_outline(Surface& s, const scene::Box& box) {
  s.list().path(
      {{box.x, box.y}, {box.right(), box.y}, {box.right(), box.bottom()}, {box.x, box.bottom()}},
      true, s.pen().dashed(s.t().ink2, 1.2f, 4, 3));
}

// Draws the value at the right end of `room`.
void draw_grid_value(Column& page, const scene::Box& room, const explain::NodeValue::Text& value,
                     bool changed, bool unsynced) {
  Surface& s = page.surface();
  scene::Style style = value.is_value ? with_face(page.type().code, value.text) : page.type().faint;
  style.anchor = scene::Anchor::kEnd;
  changed = changed && value.is_value;
  if (changed) style = bold(colored(style, s.t().accent));
  s.list().text_within(room.right(), room.y + 15, value.text, room.w, style);
  if (!changed && !unsynced) return;
  const float w = std::min(room.w, s.list().width(value.text, style)), x = room.right() - w;
  if (unsynced) return draw_unsynced_outline(s, {x - 7, room.y + 1.5f, w + 14, 17});
  s.list().rect({x, room.y + 18, w, 2}, 0, {.fill = s.t().accent});
}

// Where a column begins, as a share of the line.
float column_start(const explain::DatabaseTable& table, std::size_t column) {
  constexpr float kLog[] = {0, 0.3f, 0.52f}, kKeys[] = {0, 0.3f, 0.8f},
                  kTurned[] = {0, 0.48f, 0.74f};
  if (column >= table.columns.size()) return 1;
  if (table.turned) return kTurned[column];
  if (table.kind == explain::TableKind::kLog) return kLog[column];
  if (table.kind == explain::TableKind::kKeys) return kKeys[column];
  return static_cast<float>(column) / static_cast<float>(table.columns.size());
}

}  // namespace

std::vector<scene::Box> draw_value_grid(Column& page, const std::vector<explain::NodeValue>& values,
                                        const ValueGrid& grid) {
  using explain::NodeField;
  constexpr float kRow = 21, kHead = 30;
  Surface& s = page.surface();
  const scene::Box box = page.picture(kHead + kRow * static_cast<float>(values.size()) + 7);
  if (!s.visible(box)) return {};
  const float third = std::round(box.w * 0.32f), wide = third - 16;
  const float disk_end = box.right() - 12;
  const float memory_end = grid.has_disk ? box.right() - third - 20 : disk_end;
  scene::Style head = page.type().heading;
  head.anchor = scene::Anchor::kEnd;
  s.list().text(memory_end, box.y + 21, grid.has_disk ? tr("In memory") : tr("As reported"), head);
  if (grid.has_disk) {
    s.list().rect({box.right() - third, box.y, third, box.h}, 6, {.fill = s.t().sunken});
    s.list().text(disk_end, box.y + 21, tr("On disk"), head);
  }
  std::vector<scene::Box> rows;
  float y = box.y + kHead;
  for (const explain::NodeValue& value : values) {
    s.list().text_within(box.x, y + 15, value.label, memory_end - wide - box.x, page.type().soft);
    const bool changed = (value.field == NodeField::kCommit && grid.new_commit) ||
                         (value.field == NodeField::kApplied && grid.new_applied);
    draw_grid_value(page, {memory_end - wide, y, wide, kRow}, value.memory, changed,
                    value.unsynced);
    if (grid.has_disk)
      draw_grid_value(page, {disk_end - wide, y, wide, kRow}, value.disk,
                      value.field == NodeField::kLast && grid.newly_stored, false);
    rows.push_back({box.x, y, box.w, kRow});
    y += kRow;
  }
  return rows;
}

Piece title_button(std::string name, std::string label, Callback on_click) {
  Piece out = piece::button(std::move(name), {.label = label}, std::move(on_click));
  out.measure = [label = std::move(label)](Surface& s, float room) {
    return scene::Point{button_width(s, label, "") - (room < 320 ? 14.0f : 2.0f), 28};
  };
  return out;
}

bool draw_fold_title(Column& page, const std::string& name, bool open, const Piece& title,
                     const std::string& aside) {
  Surface& s = page.surface();
  const scene::Box box = page.picture(22);
  if (!s.visible(box)) return false;
  const scene::Box reach{box.x - 5, box.y, box.w + 10, box.h};
  const Touch touch = s.touch(name, reach);
  if (touch.hovered) s.list().rect(reach, 5, {.fill = s.t().select});
  const float x = box.x + 4, y = box.y + 11;
  if (open) {
    s.list().path({{x - 4, y - 3}, {x + 4, y - 3}, {x, y + 3.5f}}, true, {.fill = s.t().ink3});
  } else {
    s.list().path({{x - 3, y - 4}, {x + 3.5f, y}, {x - 3, y + 4}}, true, {.fill = s.t().ink3});
  }
  title.draw(s, {box.x + kFoldIndent, box.y, box.w - kFoldIndent, box.h});
  scene::Style right = page.type().faint;
  right.anchor = scene::Anchor::kEnd;
  piece::label(aside, right).draw(s, box);
  return touch.clicked;
}

scene::Box draw_table_line(Column& page, const explain::DatabaseTable& table,
                           const std::vector<std::string>& cells, scene::Color color) {
  const scene::Box box = page.picture(kTableLine);
  if (!page.surface().visible(box)) return box;
  const scene::Style style = colored(page.type().small_code, color);
  const float width = box.w - kFoldIndent + 4;
  for (std::size_t i = 0; i < cells.size(); ++i) {
    const float from = std::round(width * column_start(table, i));
    page.surface().list().text_within(box.x + kFoldIndent + from, box.y + 15, cells[i],
                                      width * column_start(table, i + 1) - from - 4,
                                      with_face(style, cells[i]));
  }
  return box;
}

void draw_table_rule(Column& page) {
  const scene::Box box = page.picture(9);
  page.surface().list().rect({box.x, box.y + 5, box.w, 1}, 0, {.fill = page.theme().divider});
}

void draw_unsynced_rows(Surface& s, const scene::Box& rows) {
  // Thousands of rows would need thousands of dashes, so the outline ends out of sight.
  const float scrolled = ImGui::GetScrollY() / s.gui().k;
  const float top = std::max(rows.y + 2.5f, scrolled - 8);
  const float bottom = std::min(rows.bottom() - 1.5f, scrolled + s.h() + 8);
  if (bottom > top)
    draw_unsynced_outline(s,
                          {rows.x + kFoldIndent - 7, top, rows.w - kFoldIndent + 9, bottom - top});
}

void scroll_here(Column& page) {
  scene::Box next = page.picture(0);
  next.h = 6 * kTableLine;
  page.surface().scroll_into_sight(next);
}

}  // namespace ui::drawing
