// The questions that the draft of a point asks.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "app/teaching/story/points/point.h"
#include "app/teaching/story/questions/questions.h"

namespace story {

struct MainQuestion {
  Question question{};
  std::size_t decided_in = 0;  // a step; the one before it asks
};

// `steps` are the spans of the draft's steps, and `seen` is the step that shows the point. Returns
// nullopt if the run decides no question there. Moves the session. Errors: those of
// Session::seek().
Result<std::optional<MainQuestion>> main_question_of(Played& played, const Point& point,
                                                     const std::vector<Span>& steps,
                                                     std::size_t seen);
// Returns the question about the moment at which a majority has stored an entry that is lost later.
// Nullopt for any other point. The rest is as above.
Result<std::optional<MainQuestion>> turn_question_of(Played& played, const Point& point,
                                                     const std::vector<Span>& steps);

}  // namespace story
