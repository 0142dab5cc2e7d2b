#include "app/support/characters/unicode.h"

#include <utf8/unchecked.h>

#include <algorithm>
#include <iterator>

namespace characters {

constexpr std::string_view kHexDigits = "0123456789abcdef";

Character character_at(std::string_view text, std::size_t at) {
  const auto lead = static_cast<unsigned char>(text[at]);
  if (lead < 0x80) return {lead, 1};
  const std::string_view most = text.substr(at, 4);
  std::string_view::const_iterator next = most.begin();
  if (utf8::find_invalid(next, most.end()) == next) return {};
  const char32_t code = utf8::unchecked::next(next);
  return {code, static_cast<std::size_t>(next - most.begin())};
}

std::string_view bytes_at(std::string_view text, std::size_t at) {
  return text.substr(at, std::max<std::size_t>(character_at(text, at).bytes, 1));
}

void append_utf8(std::string& out, char32_t code) {
  utf8::unchecked::append(code, std::back_inserter(out));
}

std::string unicode_escape(char32_t code) {
  std::string out = "\\u";
  for (int shift = 12; shift >= 0; shift -= 4) out += kHexDigits[code >> shift & 0xF];
  return out;
}

std::string byte_escape(char byte) {
  const auto code = static_cast<unsigned char>(byte);
  return {'\\', 'x', kHexDigits[code >> 4], kHexDigits[code & 0xF]};
}

std::string_view beginning(std::string_view text, std::size_t bytes) {
  std::size_t end = 0;
  while (end < text.size()) {
    const std::size_t next = end + bytes_at(text, end).size();
    if (next > bytes) break;
    end = next;
  }
  return text.substr(0, end);
}

std::string in_small_letters(std::string_view text) {
  std::string out(text);
  for (char& c : out) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  }
  return out;
}

}  // namespace characters
