// Reads a file up to a size limit, and writes one completely or not at all.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "raft/result.h"

namespace files {

// Errors name `path`: it is a folder, cannot be read, or is larger than `limit`. A `shown_limit`
// other than 0 replaces `limit` in the message, because a text's limit applies after decoding.
Result<std::string> read_file(const std::string& path, std::uint64_t limit,
                              std::uint64_t shown_limit = 0);
// Writes a temporary file, syncs it and renames it. A failure leaves nothing behind.
Status write_file(const std::string& path, std::string_view bytes);
// Prints a size for an error message: "256 MiB", "64 KiB".
std::string size_text(std::uint64_t bytes);

}  // namespace files
