// Tells how the leaders and the logs stand at the end of a step.
#pragma once

#include "app/support/words/phrase.h"
#include "app/teaching/story/passage.h"

namespace story {

// What the step's earlier sentences have told.
struct AlreadyTold {
  bool anything = false;
  bool leader = false;  // the election of the node that now leads
};

// Returns empty words if nothing is worth saying.
words::Phrase standing_words(const Passage& passage, AlreadyTold told);

}  // namespace story
