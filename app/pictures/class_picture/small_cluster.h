// The cluster in a narrow column beside an exhibit: each node, and the terms at the end of its log.
#pragma once

#include "app/pictures/signs/brush.h"

namespace picture {

inline constexpr float kSmallClusterWidth = 172;

// Returns the place of the node's row, for a plate that is drawn below it.
Box small_cluster_row(const Content& content, const Box& box, NodeId node);
// Nine nodes need a box that is 360 high. Each node leaves its mark.
void draw_small_cluster(const Brush& brush, const Content& content, const Box& box);

}  // namespace picture
