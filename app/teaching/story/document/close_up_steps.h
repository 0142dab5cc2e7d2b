// Close-ups and slides of text have no time of their own. They follow the end of the step before
// them.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "app/teaching/story/document/source.h"
#include "app/teaching/story/telling/close_up_words.h"

namespace story {

// Returns what the step opens, if it is such a close-up. REQUIRES: played.is_whole().
std::optional<CloseLook> close_look_of(const Played& played, std::size_t step);
bool is_text_slide(const Played& played, std::size_t step);
// Returns the event that the step names by `show decision`.
std::optional<std::uint64_t> decision_of_step(const Played& played, std::size_t step);
// Returns the words that a draft would give the step, if it had this span.
Result<Told> tell_step(Played& played, std::size_t step, const Span& span);

// The first returns the last step up to this one that is neither. The second returns the next
// such step, or else the last step.
std::size_t step_before_close_ups(const Played& played, std::size_t step);
std::size_t step_after_close_ups(const Played& played, std::size_t step);

// Returns the questions and covers that end the step. Only notes may follow them.
std::vector<const Piece*> closing_questions(const SourceStep& step);

}  // namespace story
