// Bytes made smaller, in the format of zlib.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace files {

std::string deflated(std::string_view bytes);
// nullopt: cut, damaged, or more than `most` bytes.
std::optional<std::string> inflated(std::string_view bytes, std::size_t most);

}  // namespace files
