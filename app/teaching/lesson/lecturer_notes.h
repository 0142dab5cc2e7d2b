// What a lecturer reads while the class sees a step.
#pragma once

#include <string>
#include <vector>

#include "app/teaching/lesson/lesson.h"

namespace lesson {

// Returns the step's notes, or else its prose.
std::vector<Block> notes_of(const Step& step);
// The same as plain paragraphs. `names` are those of Lesson::names.
std::vector<std::string> plain_notes_of(const Step& step, const std::vector<std::string>& names);

}  // namespace lesson
