// Keeps a text that the user may have edited, when an output takes its name.
#pragma once

#include <functional>
#include <string>

#include "raft/result.h"

namespace files {

// Returns the first free name of "a.before.md", "a.before2.md" and so on.
std::string name_for_old(const std::string& path);

// Copies the file at `path` to that name, and then calls `write`. The copy stays only if the file
// has changed. Returns the copy's path, or "" if there is none.
Result<std::string> keeping_old_text(const std::string& path, const std::function<Status()>& write);

}  // namespace files
