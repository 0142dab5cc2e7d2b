// Compression in the zlib format.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace files {

// The level goes from 1, the quickest, to 9, the smallest.
std::string deflated(std::string_view bytes, int level = 9);
// Returns nullopt if the input is truncated or damaged, or the result exceeds `most` bytes.
std::optional<std::string> inflated(std::string_view bytes, std::size_t most);

}  // namespace files
