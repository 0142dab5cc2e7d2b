// Chooses which points of a run are offered, and which of them get a card at once. No kind outranks
// another: it counts how a point came about, and whether it is only a stage of another one.
#pragma once

#include "app/teaching/story/points/finding.h"
#include "app/teaching/story/points/watch.h"

namespace story::points {

FoundPoints in_order(const Watch& watch);

}  // namespace story::points
