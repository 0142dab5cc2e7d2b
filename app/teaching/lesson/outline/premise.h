// `show premise N` lets a class see the first commands after a question before it is asked.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "app/teaching/lesson/outline/played.h"

namespace story {

// Returns N, or 0 if the focus has no premise.
std::uint64_t premise_in(const lesson::Focus& focus);
// Returns the moment after that many commands of the next block in the question's step. Returns
// nullopt if it has fewer, or if `commands` is 0. REQUIRES: played.is_whole().
std::optional<sim::Position> end_of_premise(const Played& played, const lesson::Predict& question,
                                            std::uint64_t commands);

}  // namespace story
