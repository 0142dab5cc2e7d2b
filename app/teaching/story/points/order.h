// Orders the points of a run by how they came about, and by whether they are only a stage of
// another one. Among equals, a violation comes first.
#pragma once

#include "app/teaching/story/points/finding.h"
#include "app/teaching/story/points/watch.h"

namespace story::points {

FoundPoints in_order(const Watch& watch);

}  // namespace story::points
