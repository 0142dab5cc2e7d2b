#include "app/teaching/lesson/lines.h"

#include <algorithm>

#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"

namespace lesson {
namespace {

// Turns all line ends into '\n', and removes the byte order mark. Word processors write Unicode's
// own line ends, which Markdown does not know.
std::string with_one_line_end(std::string_view text) {
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  std::string out;
  out.reserve(text.size());
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '\r' && i + 1 < text.size() && text[i + 1] == '\n') continue;
    const char32_t code =
        static_cast<unsigned char>(text[i]) < 0x80 ? U'\0' : characters::character_at(text, i).code;
    if (code == 0x85 || code == 0x2028 || code == 0x2029) {
      out += '\n';
      i += characters::bytes_at(text, i).size() - 1;
    } else {
      out += text[i];
    }
  }
  return out;
}

}  // namespace

std::string normalised(std::string_view text) {
  const std::string lines = with_one_line_end(text);
  text = lines;
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    std::size_t marks = 0;
    while (marks < end) {
      const characters::Character character = characters::character_at(text, marks);
      const bool blank = characters::meant_by(character.code).ascii == " ";
      const bool unseen = characters::shows_nothing(character.code);
      if (!blank && !unseen &&
          std::string_view(" \t#-*+>[]0123456789.)").find(text[marks]) == std::string::npos) {
        break;
      }
      if (!unseen) out += characters::with_plain_blanks(text.substr(marks, character.bytes));
      marks += character.bytes;
    }
    std::string_view rest = text.substr(marks, end - marks);
    const std::size_t last = rest.find_last_not_of(" \t");
    const std::string_view tail = last == std::string::npos ? rest : rest.substr(last + 1);
    if (tail.find('\t') != std::string::npos) rest.remove_suffix(tail.size());
    out += rest;
    if (end < text.size()) out += '\n';
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return out;
}

std::string_view after_lines(std::string_view text, std::size_t count) {
  for (std::size_t i = 0; i < count; ++i) {
    const std::size_t end = text.find('\n');
    text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
  }
  return text;
}

std::vector<std::string_view> split_at_commas(std::string_view text) {
  std::vector<std::string_view> out;
  while (true) {
    const std::size_t comma = text.find(',');
    out.push_back(trimmed(text.substr(0, comma)));
    if (comma == std::string_view::npos) return out;
    text.remove_prefix(comma + 1);
  }
}

std::string_view take_word(std::string_view& text) {
  text = trimmed(text);
  const std::string_view word = text.substr(0, text.find_first_of(" \t"));
  text = trimmed(text.substr(word.size()));
  return word;
}

std::size_t line_of(std::string_view text, std::size_t offset) {
  const std::string_view before = text.substr(0, offset);
  return 1 + static_cast<std::size_t>(std::count(before.begin(), before.end(), '\n'));
}

std::size_t column_of(std::string_view line, std::size_t offset) {
  const std::string_view before = line.substr(0, offset);
  const auto begins = [](char c) { return (static_cast<unsigned char>(c) & 0xC0) != 0x80; };
  return 1 + static_cast<std::size_t>(std::count_if(before.begin(), before.end(), begins));
}

std::string at_line(std::string_view file, std::size_t line, const std::string& what) {
  return std::string(file) + ":" + std::to_string(line) + ": " + what;
}

}  // namespace lesson
