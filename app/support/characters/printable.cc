#include "app/support/characters/printable.h"

#include <algorithm>

#include "app/support/characters/unicode.h"

namespace characters {

bool is_plain(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char c) { return c >= 0x20 && c < 0x7F; });
}

bool is_printable(std::string_view text) {
  for (std::size_t at = 0; at < text.size();) {
    if (text[at] >= 0x20 && text[at] < 0x7F) {
      ++at;
      continue;
    }
    const Character character = character_at(text, at);
    if (character.bytes == 0 || is_unseen(character.code)) return false;
    at += character.bytes;
  }
  return true;
}

std::string printable(std::string_view text) {
  if (is_printable(text)) return std::string(text);
  constexpr char kHex[] = "0123456789ABCDEF";
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const std::string_view bytes = bytes_at(text, 0);
    const Character character = character_at(text, 0);
    if (character.bytes > 1 && is_unseen(character.code)) {
      out += unicode_escape(character.code);
    } else if (character.bytes == 0 || is_unseen(character.code)) {
      const auto byte = static_cast<unsigned char>(text[0]);
      out += "\\x";
      out += kHex[byte >> 4];
      out += kHex[byte & 15];
    } else {
      out += bytes;
    }
    text.remove_prefix(bytes.size());
  }
  return out;
}

}  // namespace characters
