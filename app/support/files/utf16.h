// A byte order mark says whether a file is in UTF-8 or UTF-16. Without one, it is in UTF-8.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace files {

inline constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";  // in UTF-8

enum class Encoding : std::uint8_t { kBytes, kLittleEndian, kBigEndian };

Encoding encoding_of(std::string_view bytes);

// Converts UTF-16 and its mark to UTF-8. Half a character becomes invalid UTF-8.
std::string decoded(std::string bytes);
// The way back. In UTF-16, an invalid byte becomes U+FFFD.
std::string encoded(std::string_view text, Encoding encoding);

}  // namespace files
