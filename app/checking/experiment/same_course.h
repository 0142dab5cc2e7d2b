// Finds out which mistakes have done anything. A mistake has done nothing if a replay without it
// has the same facts, and ends with the same timers, stores and answers.
#pragma once

#include <memory>
#include <optional>

#include "app/checking/experiment/search.h"

namespace experiment {

// Searches the active branch up to `end`. Null if no mistake was switched on, or
// if the nodes run an own core, which has no such switches.
std::unique_ptr<Search> search_for_acting_mistakes(const session::Recording& recording,
                                                   const sim::Position& end);
// Returns the mistakes that such a search has found to act. Nullopt unless it is complete.
std::optional<raft::MistakeSet> acting_mistakes(const Finding& finding);
// Does both. Nullopt for a run that is too long.
std::optional<raft::MistakeSet> acting_mistakes(const session::Recording& recording,
                                                const sim::Position& end);

}  // namespace experiment
