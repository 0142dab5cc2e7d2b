// Finds the moment at which the run decides a question, also one that the lesson does not have yet.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "app/teaching/lesson/outline/played.h"

namespace story {

// The only line of a block that decides a question after which nothing else is played.
inline constexpr std::string_view kDecidedHere = "# The run decides the question here.";

struct Decision {
  Span span{};                        // from the question to the decision
  std::optional<std::size_t> step{};  // that decides it; none if no commands follow
};

// The question stands before this part of the step, or at its end. REQUIRES: played.is_whole().
Decision decision_of(const Played& played, std::size_t step, std::size_t part);

}  // namespace story
