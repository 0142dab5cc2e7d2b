// Chooses the steps that the draft of a point needs, and adds the close-ups of any draft.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "app/teaching/story/drafting/draft.h"
#include "app/teaching/story/points/point.h"

namespace story {

// Returns steps without words, up to the points' end or the last command. They skip what serves
// no point. `by_chance` is as in DraftOptions.
std::vector<DraftStep> steps_for_points(const Chronicle& chronicle,
                                        const std::vector<Point>& points,
                                        const std::vector<std::uint64_t>& by_chance);

// Returns the first step that ends at the position or later, or else the last one.
std::size_t step_that_has(const std::vector<DraftStep>& steps, const sim::Position& at);

// Says what the read that is answered in the span proves about the point. Empty if it has none.
words::Phrase read_back_words(const Point& point, const Span& span);

// Adds a close-up for each deciding moment, after the step in which it has had its effect. No
// message comes before `earliest`. Moves the session. Errors: those of Session::seek().
Status add_close_ups(Played& played, const Point& point, const sim::Position& earliest,
                     std::vector<DraftStep>& steps);

}  // namespace story
