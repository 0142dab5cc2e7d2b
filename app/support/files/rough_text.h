// Reads text that may hold any bytes: a printed log, source code, the cut beginning of a file, or
// what the program has stored for the user, which must open in any case.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "raft/result.h"

namespace files {

// Like plain_text() and read_text_file(), but they keep zero bytes and invalid UTF-8.
Result<std::string> rough_text(std::string bytes);
Result<std::string> read_rough_text(const std::string& path, std::uint64_t limit);

// Returns at most `count` bytes. Empty unless it is a regular file that can be read.
std::string first_bytes(const std::string& path, std::size_t count);

}  // namespace files
