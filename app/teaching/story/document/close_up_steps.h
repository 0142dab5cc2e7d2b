// Drafted close-ups have no time of their own. They follow the end of the step before them.
#pragma once

#include <cstddef>
#include <optional>

#include "app/teaching/story/telling/close_up_words.h"

namespace story {

// Returns what the step opens, if it is such a close-up. REQUIRES: played.is_whole().
std::optional<CloseLook> close_look_of(const Played& played, std::size_t step);

// Return the nearest other step: this one or an earlier one, and a later one.
std::size_t step_before_close_ups(const Played& played, std::size_t step);
std::size_t step_after_close_ups(const Played& played, std::size_t step);

}  // namespace story
