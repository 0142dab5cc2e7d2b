// What a class sees of a lesson's step.
#pragma once

#include <cstddef>
#include <vector>

#include "app/teaching/lesson/lesson.h"

namespace lesson {

// Returns the text of a step of which `parts` parts are visible. That is the author's `raft wall`
// block, or the last step's list of take-aways, or else the prose. The prose ends at the question
// `asked`, if there is one, and has no instructions for a mouse.
std::vector<Block> wall_text(const Lesson& lesson, std::size_t step, std::size_t parts,
                             const Predict* asked);

// True if the first block may be left out to make room. A list stays whole. The last paragraph
// leads to the question, so it stays until that is answered.
bool can_give_way(const std::vector<Block>& text, bool answered);

// True if the step points at the logs or at an entry.
bool is_about_logs(const Step& step);

}  // namespace lesson
