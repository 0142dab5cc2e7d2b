// Several candidates in one term: how the votes fall, and whether they are split.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "app/simulation/analysis/elections.h"
#include "app/teaching/lesson/outline/chronicle.h"
#include "app/teaching/story/played/moment.h"

namespace story {

using analysis::Tie;

// Returns the tie in the term of this candidate, unless a later command gives that term a leader.
std::optional<Tie> tie_of(const Moment& now, const Chronicle& chronicle, raft::NodeId candidate);

// Returns the nodes that commands tell to start an election at the instant of `first`, from it on.
// Empty if `first` is another command.
std::vector<raft::NodeId> starters_from(const Headline& first, std::span<const Headline> all);

}  // namespace story
