// The foot of the Node page. It says where the databases are, and offers to keep or save them.
#pragma once

#include "app/front_ends/window/common/panels.h"

namespace ui {

// Draws nothing for a trace.
void draw_databases_foot(PanelContext& c, Column& page, raft::NodeId node);

}  // namespace ui
