// The words for what is in the way, and for its repair. Answers and stories share them.
#pragma once

#include "app/simulation/analysis/reach.h"
#include "app/support/words/phrase.h"

namespace explain {

// Returns a clause, such as "the link from n1 to n2 is held". Empty if there is no obstacle.
words::Phrase obstacle_words(const analysis::Obstacle& obstacle);

}  // namespace explain
