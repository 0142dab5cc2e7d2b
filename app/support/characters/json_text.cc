#include "app/support/characters/json_text.h"

#include <algorithm>

#include "app/support/characters/unicode.h"

namespace characters {

std::string json_text(std::string_view bytes) {
  static constexpr std::string_view kDigits = "0123456789abcdef";
  std::string out = "\"";
  for (std::uint64_t at = 0; at < bytes.size();) {
    const Character character = character_at(bytes, at);
    const auto byte = static_cast<unsigned char>(bytes[at]);
    if (character.bytes == 0) {
      out += "\\\\x";
      out += kDigits[byte >> 4];
      out += kDigits[byte & 0xF];
    } else if (byte == '\\') {
      out += "\\\\\\\\";
    } else if (byte == '"') {
      out += "\\\"";
    } else if (is_unseen(character.code)) {
      out += unicode_escape(character.code);
    } else {
      out += bytes.substr(at, character.bytes);
    }
    at += std::max<std::size_t>(character.bytes, 1);
  }
  return out + '"';
}

std::string json_number(std::string_view name, std::uint64_t value) {
  const std::string digits = std::to_string(value);
  std::string out = '"' + std::string(name) + "\":" + digits;
  if (value > kMostExact) out += ",\"" + std::string(name) + "_text\":\"" + digits + '"';
  return out;
}

}  // namespace characters
