// The file `next-set` holds all databases of one moment while a folder's files are being updated.
// Readers take it in place of those files. If someone has replaced a file since, for instance by a
// backup, the user must choose. docs/formats.md has its layout.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/session/folder_trouble.h"
#include "app/simulation/session/recording.h"
#include "raft/result.h"

namespace session {

std::string next_set_path(const std::string& folder);

// Returns a checksum for each page, so that a half-written file can be recognised too.
std::string page_sums(std::string_view database);
// For each node, the page_sums() of the file that the update replaces, or kAlreadyReplaced.
using ReplacedFiles = std::array<std::string, sim::kMaxNodes>;
inline constexpr std::string_view kAlreadyReplaced = "done";

// Returns the file's first lines. The databases follow them.
std::string next_set_head(const DiskImages& images, const ReplacedFiles& replaced);

struct NextSet {
  DiskImages images;
  // The paths of databases that another program has put there. The user must choose a set.
  std::vector<std::string> foreign{};
  // The paths of databases that could be a backup, although nothing shows that they are one.
  std::vector<std::string> doubtful{};
};
// Returns nullopt if the folder has no such file. Never calls SQLite. Errors: kIo, kCorruption,
// kVersion.
Result<std::optional<NextSet>> read_next_set(const std::string& folder);

// REQUIRES: the set has foreign files.
FolderTrouble trouble_of(const NextSet& set);

}  // namespace session
