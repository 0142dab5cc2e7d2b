// Files that come with the program: lessons, and the page for browsers.
#pragma once

#include <string>

namespace files {

// Looks for `in_tree` in the source tree of this build, then for `installed` below share/raftarium.
// Returns an empty string if neither exists.
std::string program_file(const std::string& in_tree, const std::string& installed);

}  // namespace files
