// Base64 encoding and decoding.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace own {

// Uses + and /, and pads with = to a multiple of four.
std::string base64(std::string_view bytes);

// For URLs: uses - and _, and no padding.
std::string base64url(std::string_view bytes);
// Accepts either alphabet, with or without padding. Returns nullopt for an invalid character or
// length.
std::optional<std::string> from_base64(std::string_view text);

}  // namespace own
