// Reads the Markdown that a lecturer types for a slide, or for its notes.
#pragma once

#include <string_view>
#include <vector>

#include "app/teaching/lesson/markdown.h"

namespace lesson {

// Each typed line stays a line. A picture stays as its source, because only a scene's own file is
// shown and copied. A text that is nested too deeply becomes one paragraph, as it was typed.
std::vector<Block> blocks_of_slide_text(std::string_view typed);

}  // namespace lesson
