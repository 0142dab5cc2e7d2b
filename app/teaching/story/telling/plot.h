// The points that a story is about. They give it its title, its chains of decisions and its rules.
#pragma once

#include <vector>

#include "app/teaching/lesson/outline/played.h"
#include "app/teaching/story/points/point.h"

namespace story {

class BlameSearches;

struct Plot {
  std::vector<Point> points{};  // with_blame(); the first one gives the title
  bool chosen = false;          // the teacher has chosen the points
  bool stopped_early = false;   // the search has not seen the whole run
};

// Returns the points that are offered first, or only `chosen`, which must be of this run. Only the
// first call searches. Errors: those of PointScan; kUnavailable if a search is left to `later`.
Result<const Plot*> plot_of(Played& played, const std::vector<Point>& chosen = {},
                            const session::Progress& progress = {}, BlameSearches* later = nullptr);

}  // namespace story
