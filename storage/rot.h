// Finds a row in the bytes of a database, so that the simulated disk can damage it unnoticed by
// SQLite. It walks the table's b-tree (sqlite.org/fileformat2.html), and finds nothing in a
// malformed file.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "storage/sim_disk.h"

namespace storage {

inline constexpr const char* kRotFile = "node.db";
inline constexpr unsigned char kRotMask = 0x04;

// Returns the offset of a byte that damages only this row: in its payload, or else in its checksum.
// `copy` selects one of the vote's two rows; a higher number selects the last one.
std::optional<std::uint64_t> find_row_byte(std::string_view file, const Rot& rot,
                                           std::uint64_t copy,
                                           const raft::MistakeSet& mistakes = {});

}  // namespace storage
