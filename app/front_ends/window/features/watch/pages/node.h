// The parts of the page "Node".
#pragma once

#include <string>

#include "app/explaining/node_page/node_page.h"
#include "app/front_ends/window/features/watch/pages/pane.h"

namespace ui {

// The database's name and state, and its tables.
void draw_node_tables(PanelContext& c, Column& page, const sim::NodeView& node,
                      explain::NodeDatabase& database);
// The disk's figures, its pending syncs, and what a crash does to it.
void draw_node_disk(PanelContext& c, Column& page, const sim::NodeView& node);
// A title that opens and closes a part of the page. Returns true if that part is open.
bool draw_node_fold(PanelContext& c, Column& page, const std::string& name, const Piece& title,
                    const std::string& aside);

}  // namespace ui
