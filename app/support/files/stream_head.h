// Keeps the beginning of what was read from a pipe. A pipe can be read only once, but an error
// should still say what kind of text came out of it.
#pragma once

#include <cstddef>
#include <string>

namespace files {

inline constexpr std::size_t kHeadBytes = 1U << 18;

// Returns at most kHeadBytes. It is empty if this thread has read no text from that pipe.
const std::string& stream_head(const std::string& path);

}  // namespace files
