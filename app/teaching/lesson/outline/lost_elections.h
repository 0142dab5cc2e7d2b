// Finds the elections without a winner that are worth a step of a draft.
#pragma once

#include <span>
#include <vector>

#include "app/teaching/lesson/outline/chronicle.h"

namespace story {

// `ballots` are as in Chronicle::ballots(). A node that cannot win tries again and again, so only
// one of its tries is returned until the nodes or links change.
std::vector<Headline> lost_elections(std::span<const sim::Fact> ballots,
                                     std::span<const Headline> headlines, const sim::Position& end);

}  // namespace story
