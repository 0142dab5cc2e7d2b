// Picks a draft's questions among those that its run offers.
#pragma once

#include <cstddef>
#include <vector>

#include "app/teaching/story/drafting/draft.h"

namespace story {

// For each step, the questions that could be asked at its end.
using Offers = std::vector<std::vector<Question>>;

// Adds the best ones to their steps, and none twice. Whoever wants only a few gets no easy one,
// unless the run has no other.
void pick_questions(Offers offers, std::size_t most, std::vector<DraftStep>& steps);

}  // namespace story
