// Finds out why a cluster cannot start from a folder, and carries out the user's answer.
#pragma once

#include <optional>
#include <string>

#include "app/simulation/session/folder_trouble.h"
#include "app/simulation/session/session.h"
#include "raft/result.h"

namespace session {

// Only reads. Returns nullopt if the folder is sound, and also if it cannot be read.
std::optional<FolderTrouble> find_trouble(const std::string& folder);

// Returns the trouble if a run has booted from databases that contradict each other. It judges
// the databases as they were at the start, wherever the run stands now.
std::optional<FolderTrouble> find_mixed_databases(const Session& booted);

// Changes the folder as the answer says, unless it no longer has the trouble that the answer is
// for. No file is lost: it returns the subfolder to which it has moved some (set_aside.h), or an
// empty text. Errors: kUnavailable if a run uses the folder, kIo.
Result<std::string> repair_folder(const std::string& folder, FolderAnswer answer);

}  // namespace session
