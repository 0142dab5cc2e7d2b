// Writes the steps of a draft as the Markdown of a lesson.
#pragma once

#include <string>

#include "app/teaching/story/document/source.h"
#include "app/teaching/story/drafting/draft.h"

namespace story {

// Returns a lesson that plays the scenario in one step, and has no words yet.
Source bare_lesson(const std::string& scenario);

// Cuts that lesson into the draft's steps. The run ends with the last of them. Moves the session.
// Errors: those of insert_lines().
Result<std::string> markdown_of(const Draft& draft, const Source& bare, Played& played);

}  // namespace story
