// Tells a task's goal to a learner who does not know the language of predicates.
#pragma once

#include <optional>
#include <string>

#include "app/simulation/scenario/predicate.h"

namespace lesson {

struct Goal;

// Returns a clause in the current language, such as "n3 is down". Only simple goals have one.
std::optional<std::string> goal_words(const scenario::Predicate& goal);

// Names the goal's deed (deed.h) for a learner at a terminal, who must type it. Returns nullopt if
// it has none.
std::optional<std::string> deed_words(const Goal& goal);

}  // namespace lesson
