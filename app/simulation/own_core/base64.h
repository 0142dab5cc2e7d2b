// Bytes in letters, digits and two signs.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace own {

// With + and /, and = up to a multiple of four.
std::string base64(std::string_view bytes);

// For addresses: with - and _, and nothing at the end.
std::string base64url(std::string_view bytes);
// Takes either alphabet, with or without =. nullopt: another character, or a length that cannot be.
std::optional<std::string> from_base64(std::string_view text);

}  // namespace own
