// Reads the rows of a node's database as they are, for display. It checks no checksum.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "raft/result.h"

namespace storage {

class SimDisk;

struct TableRows {
  // A blob is given only by its size.
  struct Blob {
    std::uint64_t bytes = 0;
  };
  using Cell = std::variant<std::uint64_t, std::string, Blob>;

  std::string name;
  std::vector<std::string> columns;
  std::vector<std::vector<Cell>> rows;  // the first ones
  std::uint64_t count = 0;              // of all rows
};

// Returns all tables but `log` and `kv`, which may be huge and which a node's view has anyway. It
// takes a copy of the disk, because SQLite may have to recover from a crash. Errors: those of
// SQLite.
Result<std::vector<TableRows>> small_tables(SimDisk disk, std::size_t most_rows);

}  // namespace storage
