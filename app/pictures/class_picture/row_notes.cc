// Draws the notes beside the logs of the rows.
#include <algorithm>

#include "app/pictures/class_picture/row_reasons.h"

namespace picture {
namespace {

constexpr float kNoteSize = 26, kLostCellGap = 14;

float lost_cell_width(const Ruler& ruler, const Note& note) {
  if (note.lost_term.value == 0) return 0;
  return std::max(107.0F, term_part_width(note.lost_term) +
                              ruler.width(note.lost_command, 28, Font::kCode) + 28);
}

}  // namespace

float note_width(const Ruler& ruler, const Note& note) {
  const float cell = lost_cell_width(ruler, note);
  return ruler.width(note.text.text(), kNoteSize) + (cell > 0 ? cell + kLostCellGap : 0);
}

// Neighbours in one island share a note that is the same for all of them.
void draw_notes(const Stage& stage, const Grid& grid) {
  const Brush& brush = stage.brush;
  const Box& room = stage.box;
  for (std::size_t first = 0, last = 0; first < grid.rows.size(); first = ++last) {
    const Node& node = *grid.rows[first].node;
    const Note& note = node.note;
    if (note.text.empty() || reason_of(stage.content, node.id) != nullptr) continue;
    const auto shares_note = [&](const Node& other) {
      return other.note == note && note.lost_term.value == 0 &&
             stage.content.island_of(other.id) == stage.content.island_of(node.id) &&
             other.log == node.log && reason_of(stage.content, other.id) == nullptr &&
             note.text.arguments().empty();
    };
    while (last + 1 < grid.rows.size() && shares_note(*grid.rows[last + 1].node)) ++last;
    const Point at{end_of_cells(stage, grid, grid.rows[first]) + 22,
                   (grid.rows[first].look.at.y + grid.rows[last].look.at.y) / 2};
    Type type{kNoteSize, note.danger ? brush.colours().danger : brush.colours().ink};
    const std::string text = note.text.text();
    const float cell = lost_cell_width(brush, note);
    const Box lost{at.x + brush.width(text, type) + kLostCellGap, at.y - grid.table.cell_h / 2,
                   cell, grid.table.cell_h};
    if (cell > 0 && (!is_inside(lost, room) || !brush.is_free(lost))) continue;
    if (at.x + brush.width(text, type) > room.right()) type.size = kSmallestText;
    if (brush.try_label(at, text, type, room) && cell > 0)
      draw_entries(brush, lost, {0, 0, note.lost_term, EntryState::kDoomed},
                   {{}, &note.lost_command});
  }
}

}  // namespace picture
