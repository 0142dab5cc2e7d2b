// Puts a predicate into words, for a student who does not know the language of predicates.
#pragma once

#include "app/simulation/scenario/predicate.h"

namespace lesson {

// Returns a clause, such as "n3 is down". A request that `view` knows is named by what it asks.
words::Phrase goal_words(const scenario::Predicate& goal, const sim::ClusterView& view = {});

}  // namespace lesson
