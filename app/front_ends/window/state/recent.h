// The list of File > Open recent: recordings, scenarios and folders of databases.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace ui {

inline constexpr std::size_t kMostRecent = 10;

// Returns one absolute path, without a final slash, for all ways to name a file or folder.
std::string usual_path(const std::string& path);
// Puts the path first. A folder gets a final slash. Links to runs and pipes are left out.
void note_recent(std::vector<std::string>& recent, const std::string& path);

}  // namespace ui
