// Saves files of a folder of databases in a new subfolder, `set-aside`, before others take their
// place. Raftarium never changes or removes such a subfolder.
#pragma once

#include <string>
#include <vector>

#include "raft/result.h"

namespace session {

// Both take the paths of files in `folder`, and skip those that do not exist. A database takes its
// journal along. They return the subfolder's path, or an empty text if there was no file. Errors:
// kIo.
Result<std::string> move_aside(const std::string& folder, const std::vector<std::string>& paths);
Result<std::string> copy_aside(const std::string& folder, const std::vector<std::string>& paths);

// Returns the files that SQLite would apply to the database at `path`.
std::vector<std::string> journals_beside(const std::string& path);

}  // namespace session
