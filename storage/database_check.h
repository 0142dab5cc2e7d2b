// Checks node databases that come from another person or may be damaged. The check runs on a copy
// in memory and within limits, before anything else reads the file (docs/storage.md, "Files from
// strangers").
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/result.h"

namespace storage {

inline constexpr std::uint64_t kMaxDatabaseBytes = 256ull << 20;

struct DatabaseReport {
  // One sentence for each problem. Empty if the database is intact.
  std::vector<std::string> problems;
  // True if a node can start on the database: at worst, one of a row's two copies is damaged.
  bool usable = false;
};

// Checks a whole database file: its header, its exact schema, SQLite's own check, each checksum,
// and whether the rows are consistent. The time is proportional to the file's size, whatever it
// holds.
DatabaseReport check_database(std::string_view bytes);

// ok() if a node can start on it, else the first problem as kCorruption.
Status usable_database(std::string_view bytes);

}  // namespace storage
