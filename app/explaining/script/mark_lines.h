// Writes into a scenario the bookmarks and captions that the user has changed in its run.
#pragma once

#include <optional>
#include <string>

#include "app/explaining/script/outcome.h"

namespace script {

// Removes the lines of the marks that the session no longer has, and inserts a line for one mark
// that the text lacks. Returns nullopt if there is nothing to change. A mark after the end of the
// last line that has passed gets no line.
std::optional<std::string> with_changed_marks(const Outcome& ran, const session::Session& session);

}  // namespace script
