// Writes texts and numbers for JSON. An invalid UTF-8 byte becomes \xHH, and a backslash is
// doubled.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace characters {

// Returns the bytes as a JSON string, with its quotes.
std::string json_text(std::string_view bytes);

// Returns one member of an object, such as "term":7. Many programs round numbers beyond 2^53, so
// such a number is repeated as a text: "term_text":"9007199254740993".
std::string json_number(std::string_view name, std::uint64_t value);
inline constexpr std::uint64_t kMostExact = 1ull << 53;

}  // namespace characters
