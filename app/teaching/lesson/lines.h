// Lines of a text.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace lesson {

// A text for people as md4c is to see it: with '\n' behind each line, without a byte order mark,
// and with plain marks at the heads of lines. Markdown sees no heading, list or fence behind
// characters that do not show, as pages have them, nor where a no-break space follows the mark, as
// some keyboards make it. md4c sees no end of a block in a fence with a tab behind it.
std::string normalised(std::string_view text);

inline std::string_view trimmed(std::string_view text) {
  constexpr std::string_view kBlanks = " \t\r\n";
  const std::size_t begin = text.find_first_not_of(kBlanks);
  if (begin == std::string_view::npos) return {};
  return text.substr(begin, text.find_last_not_of(kBlanks) - begin + 1);
}

// Without their ends; what follows the last end is a line if it is not empty.
inline std::vector<std::string_view> lines_of(std::string_view text) {
  std::vector<std::string_view> out;
  while (!text.empty()) {
    const std::size_t end = text.find('\n');
    out.push_back(text.substr(0, end));
    text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
  }
  return out;
}

}  // namespace lesson
