// The grids of the page "Node". Their columns keep their places while the values change.
#pragma once

#include <string>
#include <vector>

#include "app/explaining/node_page/node_page.h"
#include "app/front_ends/window/widgets/column.h"

namespace ui::drawing {

struct ValueGrid {
  bool has_disk = true;
  // What the last event has changed is underlined.
  bool new_commit = false, new_applied = false, newly_stored = false;
};
// "In memory" beside "On disk". Returns the box of each row.
std::vector<scene::Box> draw_value_grid(Column& page, const std::vector<explain::NodeValue>& values,
                                        const ValueGrid& grid);

// A button that is no higher than the page's title, so the page does not move when it appears.
Piece title_button(std::string name, std::string label, Callback on_click);
// Returns true on a click.
bool draw_fold_title(Column& page, const std::string& name, bool open, const Piece& title,
                     const std::string& aside);
inline constexpr float kTableLine = 20;
scene::Box draw_table_line(Column& page, const explain::DatabaseTable& table,
                           const std::vector<std::string>& cells, scene::Color color);
void draw_table_rule(Column& page);
// A dashed outline around lines that are only in memory.
void draw_unsynced_rows(Surface& s, const scene::Box& rows);
// Scrolls until the next few lines are in sight.
void scroll_here(Column& page);

}  // namespace ui::drawing
