// The right part of the rows: the commit index, the applied index and a few keys of the store.
#pragma once

#include "app/pictures/desk_picture/simple_logs.h"

namespace scene {

// Chooses the keys, and fits them between `layout.store` and `layout.right`.
void place_keys(const sim::ClusterView& view, SimpleLogsLayout& layout);

void draw_store_heads(const Pen& pen, const SimpleLogsLayout& layout);
// Returns where the room for the log's note begins.
float draw_store_row(const Pen& pen, const sim::ClusterView& view, const SimpleLogsInput& input,
                     const SimpleLogsLayout& layout, const SimpleRow& row);

}  // namespace scene
