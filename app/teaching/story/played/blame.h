// Finds out by experiment which mistakes and lost disks a story may be about.
#pragma once

#include "app/teaching/lesson/outline/played.h"
#include "app/teaching/story/points/point.h"

namespace story {

class BlameSearches;

// If the run has a violation, the result has what the first one needs. Otherwise it has the
// mistakes that change the run at all. The session stays where it is. Only the first call
// searches, and its `progress` can stop that. A long search is left to `later`, if that is given.
Blame blame_of(Played& played, const session::Progress& progress = {},
               BlameSearches* later = nullptr);
// Returns a point of this run with only those mistakes and lost disks that it needs.
Point with_blame(Point point, Played& played, const session::Progress& progress = {},
                 BlameSearches* later = nullptr);

}  // namespace story
