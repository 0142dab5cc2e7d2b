// What a lesson says in place of a picture whose format we do not read.
#pragma once

#include <string>

#include "app/teaching/lesson/markdown.h"

namespace lesson {

// Says how to convert the block's picture. Returns "" unless the block is a picture in another
// format. Slides are handed on, so the text names the picture as the lesson does, not by its path.
std::string advice_to_convert(const Block& block, const std::string& lesson_file);

}  // namespace lesson
