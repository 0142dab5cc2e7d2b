// Chooses the steps of a draft from the record of decisions: the turns of the run, and the chain of
// each point.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "app/pictures/signs/content.h"
#include "app/teaching/story/drafting/draft.h"
#include "app/teaching/story/telling/plot.h"
#include "app/teaching/story/telling/telling.h"

namespace story {

struct Plan {
  std::vector<DraftStep> steps{};  // without words
  // For each point of the plot, the decision that a close-up may look into.
  std::vector<std::optional<Decided>> deciding{};
  picture::Content last_picture{};
  std::optional<Span> shown{};  // a long run is trimmed outside this stretch
};

// A chosen point's steps end with it, or with the last command, and skip what serves no point.
// Moves the session. Errors: those of Session::seek().
Result<Plan> plan_of(Played& played, const Plot& plot, const DraftOptions& options);

// Returns what the step's slide would show. Moves the session. Errors: as above.
Result<picture::Content> picture_of(Played& played, const DraftStep& step,
                                    const sim::Position& start);

// Returns the first step that ends at the position or later, or else the last one.
std::size_t step_that_has(const std::vector<DraftStep>& steps, const sim::Position& at);

}  // namespace story
