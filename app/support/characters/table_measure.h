// Measures the text of a table's cell.
#pragma once

#include "app/support/characters/line_breaks.h"
#include "app/support/characters/table_cells.h"

namespace characters {

// Raises the column's needs to those of the cell.
void make_room_for(const Paragraph& cell, ColumnNeeds& column);
// The blanks at the line's end do not count.
float width_of_line(Paragraph::Line line);

}  // namespace characters
