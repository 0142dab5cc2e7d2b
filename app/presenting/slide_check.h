// What `lesson check` reports about a lesson's slides, apart from its code and pictures.
#pragma once

#include <string>
#include <vector>

#include "app/teaching/lesson/lesson.h"

namespace presenting {

// Returns "FILE:LINE: …" for a missing message and a premise that is too long.
std::vector<std::string> slide_problems(const lesson::Lesson& lesson);

}  // namespace presenting
