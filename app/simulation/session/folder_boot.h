// Starts a run from a folder of databases. Nothing in the folder changes.
#pragma once

#include <optional>
#include <string>

#include "app/simulation/session/session.h"
#include "raft/result.h"

namespace session {

// True if the path is a folder with the database of a node in it.
bool has_databases(const std::string& path);
// Returns the folder of an existing file that is named like a node's database.
std::optional<std::string> folder_of_database(const std::string& file);

// Boots one node from each database, and lets time pass until `target`. The end of such a run is
// tick 0. `core` is the command of the user's own core, or empty. Errors: kInvalidArgument for
// `core` or `target`, and those of read_disk_images() and Session::start().
Result<Session> boot_folder(const std::string& folder, sim::ClusterConfig config = {},
                            const Target& target = AtEnd{}, const std::string& core = {});

}  // namespace session
