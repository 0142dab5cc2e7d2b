// The points that a story is about. They give it its title, its close-ups and its last step.
#pragma once

#include <vector>

#include "app/teaching/lesson/outline/played.h"
#include "app/teaching/story/points/point.h"

namespace story {

class BlameSearches;

struct Plot {
  std::vector<Point> points{};  // with_blame(); the first one gives the title
  std::vector<Point> with_close_ups{};
  bool chosen = false;         // the teacher has chosen the points
  bool stopped_early = false;  // the search has not seen the whole run
};

// Returns the points that are offered first, or only `chosen` as this run has them. Only the first
// call searches. Errors: those of PointScan. With `chosen`, kNotFound if the run lacks one, and
// kUnavailable if `progress` stops the search. kUnavailable also if a search is left to `later`.
Result<const Plot*> plot_of(Played& played, const std::vector<Point>& chosen = {},
                            const session::Progress& progress = {}, BlameSearches* later = nullptr);
// Returns the point of this kind that the teacher has chosen, or null.
const Point* chosen_point(const Played& played, PointKind kind);

}  // namespace story
