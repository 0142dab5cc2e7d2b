// Recognises UTF-16, and converts it from and to UTF-8.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "raft/result.h"

namespace files {

inline constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";  // in UTF-8

enum class Encoding : std::uint8_t { kBytes, kLittleEndian, kBigEndian };

Encoding encoding_of(std::string_view bytes);

// Both convert a byte order mark like any other character. REQUIRES: `encoding` is not kBytes.
// Errors: kInvalidArgument for half a character.
Result<std::string> from_utf16(std::string_view bytes, Encoding encoding);
// A byte that is invalid in UTF-8 becomes U+FFFD.
std::string to_utf16(std::string_view text, Encoding encoding);

}  // namespace files
