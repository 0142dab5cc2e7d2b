// Writes text into a CSV file that a spreadsheet will open.
#pragma once

#include <string>
#include <string_view>

namespace csv {

// Without the byte order mark, Excel garbles Chinese.
inline constexpr std::string_view kStart = "\xEF\xBB\xBF";

// A spreadsheet would run a field that begins like a formula, so such a field gets an apostrophe.
inline std::string field(std::string_view text) {
  std::string out = text.find_first_of("=+-@\t\r") == 0 ? "\"'" : "\"";
  for (const char c : text) out += c == '"' ? "\"\"" : std::string(1, c);
  return out + '"';
}

}  // namespace csv
