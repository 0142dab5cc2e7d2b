// The names of the user's files, and the list of File > Open recent.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace ui {

inline constexpr std::size_t kMostRecent = 10;
inline constexpr std::size_t kMostOwnLectures = 50;  // in "Teach a class"

// Returns one absolute path, without a final slash, for all ways to name a file or folder.
std::string usual_path(const std::string& path);
// Puts the path first. A folder gets a final slash. Links to runs and pipes are left out.
void note_recent(std::vector<std::string>& recent, const std::string& path);
// Turns "Week 6: Raft" into "week-6-raft", for a file's name. Returns `usual` if nothing is left.
std::string stem_of_title(const std::string& title, const std::string& usual);

}  // namespace ui
