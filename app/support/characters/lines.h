// Splits text into lines.
#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

namespace characters {

// Returns the lines without their '\n'. A final '\n' does not begin another line.
inline std::vector<std::string_view> lines_of(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    lines.push_back(text.substr(0, text.find('\n')));
    text.remove_prefix(std::min(lines.back().size() + 1, text.size()));
  }
  return lines;
}

}  // namespace characters
