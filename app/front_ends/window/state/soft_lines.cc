#include "app/front_ends/window/state/soft_lines.h"

#include <algorithm>

namespace ui {
namespace {

// A wrap is put after a blank or between two characters, and replaces nothing.
bool is_wrap(std::string_view text, std::size_t i) {
  return text[i] == '\n' && !(i > 0 && text[i - 1] == '\n') && !text.substr(i).starts_with("\n\n");
}

std::string without_wraps(std::string_view text, std::size_t& caret) {
  std::string out;
  const std::size_t old = caret;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (!is_wrap(text, i)) {
      out += text[i];
    } else if (i < old) {
      --caret;
    }
  }
  return out;
}

}  // namespace

std::string with_gaps(std::string_view paragraphs) {
  std::string out;
  for (const char c : paragraphs) out += c == '\n' ? "\n\n" : std::string(1, c);
  return out;
}

std::string unwrapped(std::string_view text) {
  std::size_t unused = 0;
  std::string out = without_wraps(text, unused);
  out.erase(std::unique(out.begin(), out.end(), [](char a, char b) { return a == '\n' && b == a; }),
            out.end());
  return out;
}

std::string rewrapped(std::string_view text, float room, const characters::WidthOf& width_of,
                      std::size_t& caret) {
  const std::string plain = without_wraps(text, caret);
  const std::size_t plain_caret = caret;
  room -= width_of(" ");  // the caret may stand after the blank that ends a line
  std::string out;
  for (std::size_t begin = 0; begin <= plain.size();) {
    const std::size_t end = std::min(plain.find('\n', begin), plain.size());
    std::size_t done = begin;
    for (const std::string& line :
         characters::lines_with_blanks(plain.substr(begin, end - begin), room, width_of)) {
      if (done > begin) {
        out += '\n';
        caret += done <= plain_caret ? 1 : 0;
      }
      // Take the bytes from the text itself, so that none can get lost.
      const std::size_t length = std::min(line.size(), end - done);
      out.append(plain, done, length);
      done += length;
    }
    out.append(plain, done, end + 1 - done);
    begin = end + 1;
  }
  return out;
}

}  // namespace ui
