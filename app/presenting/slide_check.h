// What `lesson check` and the lecture editor report about slides, apart from code and pictures.
#pragma once

#include <string>
#include <vector>

#include "app/teaching/lesson/lesson.h"

namespace scene {
class TextMeasure;
}

namespace presenting {

struct Sight;

// True if a projector could show all its words only in letters that are too small for a class.
bool has_too_much_text(const Sight& slide, const scene::TextMeasure& measure);

// Returns "FILE:LINE: …" for a missing message and a premise that is too long.
std::vector<std::string> slide_problems(const lesson::Lesson& lesson);

}  // namespace presenting
