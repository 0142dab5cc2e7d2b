#include "app/teaching/lesson/lines.h"

#include <algorithm>

#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"

namespace lesson {
namespace {

// Line ends as '\n', without a byte order mark. Word processors hand on Unicode's own line ends,
// which are none for Markdown.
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

}  // namespace lesson
