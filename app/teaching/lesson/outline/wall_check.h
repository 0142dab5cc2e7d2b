// Finds what a class would miss on a lesson's slides. The lesson still opens and plays. Each
// problem begins with "FILE:LINE: ".
#pragma once

#include <string>
#include <vector>

#include "app/teaching/lesson/lesson.h"

namespace story {

struct Played;

// Pictures of the wall that are missing, damaged or too large.
std::vector<std::string> picture_problems(const lesson::Lesson& lesson);
// Code that is too large, wrong marks, and a second figure in one press.
std::vector<std::string> figure_problems(const lesson::Lesson& lesson);
// A `show premise` that asks for more commands than there are. REQUIRES: played.is_whole().
std::vector<std::string> premise_problems(const Played& played);

}  // namespace story
