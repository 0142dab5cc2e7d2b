// Reads a file up to a size limit, and writes one completely or not at all.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "raft/result.h"

namespace files {

// Reads the whole file. Fails, naming `path`, if it is a folder, cannot be read, or has more than
// `limit` bytes. If `shown_limit` is not 0, the message states that size instead of `limit`. This
// is for text files, whose real limit applies after decoding.
Result<std::string> read_file(const std::string& path, std::uint64_t limit,
                              std::uint64_t shown_limit = 0);
// Writes a temporary file, syncs it and renames it. A failure leaves nothing behind.
Status write_file(const std::string& path, std::string_view bytes);
// Formats a size for an error message, such as "256 MiB" or "64 KiB".
std::string size_text(std::uint64_t bytes);

}  // namespace files
