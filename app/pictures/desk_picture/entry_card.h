// One entry as the rows of simple_logs.h draw it, for use outside of them.
#pragma once

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/analysis/node_change.h"

namespace scene {

// `node` is the node whose log has the entry.
void draw_entry_card(const Pen& pen, Box box, const raft::EntryPtr& entry,
                     const analysis::Aspects& node);

}  // namespace scene
