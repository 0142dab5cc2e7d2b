// Draws the reasons of a stop beside the logs of the nodes that give them.
#pragma once

#include "app/pictures/class_picture/grid.h"

namespace picture {

// Nodes with the same reason share a bracket. Call it after the table is drawn.
void draw_reasons(const Stage& stage, const Grid& grid);

// Returns null if the node gives no reason.
const Reason* reason_of(const Content& content, NodeId node);
// Returns where the row's log and its highlights end.
float end_of_cells(const Stage& stage, const Grid& grid, const Row& row);

}  // namespace picture
