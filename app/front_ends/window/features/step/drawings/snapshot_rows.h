// Draws a compaction, a snapshot and its way under Step's table, in line with the table's columns.
#pragma once

#include "app/explaining/step/snapshot_rows.h"
#include "app/front_ends/window/common/panels.h"
#include "app/pictures/signs/columns.h"

namespace ui::drawing {

// Leaves out the rows that do not fit into the room. Returns the height that it has used.
float draw_snapshot_rows(PanelContext& c, Surface& s, const scene::Box& room,
                         const picture::Columns& columns, const step::SnapshotRows& rows);

}  // namespace ui::drawing
