// The file `next-set` holds all databases of one moment while a folder's files are being updated.
// As long as it exists, it counts instead of them. docs/formats.md has its layout.
#pragma once

#include <optional>
#include <string>

#include "app/simulation/session/recording.h"
#include "raft/result.h"

namespace session {

std::string next_set_path(const std::string& folder);

// Returns the file's first line. The databases follow it.
std::string next_set_head(const DiskImages& images);

// Returns nullopt if the folder has no such file. Errors: kIo, kCorruption, kVersion.
Result<std::optional<DiskImages>> read_next_set(const std::string& folder);

}  // namespace session
