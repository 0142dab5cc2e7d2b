// Files that come with the program: lessons, and the page for browsers.
#pragma once

#include <string>

namespace files {

// Where `in_tree` lies in the source tree that this program was built from, else where `installed`
// lies below share/raftarium. Empty: nowhere.
std::string program_file(const std::string& in_tree, const std::string& installed);

}  // namespace files
