// Trimmed time still happens, but a lesson does not show it.
#pragma once

#include <cstddef>
#include <set>
#include <string_view>

#include "app/teaching/lesson/lesson.h"

namespace lesson {

// Comment lines in blocks of commands. A trim may end in a later block, and trims may overlap.
inline constexpr std::string_view kTrimBegins = "# trim", kTrimEnds = "# end of trim";
// A class sees a step with this line, even if all its time is trimmed.
inline constexpr std::string_view kKeepsSlide = "# keep the slide";

// Returns the numbers of the file's lines of commands that lie inside a trim.
std::set<std::size_t> trimmed_lines(const Lesson& lesson);

}  // namespace lesson
