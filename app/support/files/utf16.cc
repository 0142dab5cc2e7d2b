#include "app/support/files/utf16.h"

#include "app/support/characters/unicode.h"

namespace files {

// Our formats begin with ASCII, so zero bytes reveal UTF-16 even without a byte order mark.
Encoding encoding_of(std::string_view bytes) {
  if (bytes.starts_with("\xFF\xFE")) return Encoding::kLittleEndian;
  if (bytes.starts_with("\xFE\xFF")) return Encoding::kBigEndian;
  const bool more = bytes.size() >= 4;
  if (!more && bytes.size() != 2) return Encoding::kBytes;
  const auto is_zero = [&](std::size_t i) { return bytes[i] == 0; };
  const auto is_ascii = [&](std::size_t i) {
    return !is_zero(i) && static_cast<unsigned char>(bytes[i]) < 0x80;
  };
  if (is_ascii(0) && is_zero(1) && (!more || (is_ascii(2) && is_zero(3)))) {
    return Encoding::kLittleEndian;
  }
  if (is_zero(0) && is_ascii(1) && (!more || (is_zero(2) && is_ascii(3)))) {
    return Encoding::kBigEndian;
  }
  return Encoding::kBytes;
}

Result<std::string> from_utf16(std::string_view bytes, Encoding encoding) {
  const auto unit = [&](std::size_t i) -> char32_t {
    const auto first = static_cast<unsigned char>(bytes[i]);
    const auto second = static_cast<unsigned char>(bytes[i + 1]);
    const bool little = encoding == Encoding::kLittleEndian;
    return static_cast<char32_t>(little ? first | second << 8 : first << 8 | second);
  };
  std::string out;
  out.reserve(bytes.size() / 2);
  std::size_t line = 1;
  for (std::size_t i = 0; i < bytes.size(); i += 2) {
    const bool whole = i + 1 < bytes.size();
    char32_t code = whole ? unit(i) : 0;
    const bool high = code >= 0xD800 && code < 0xDC00;
    if (high && i + 3 < bytes.size() && unit(i + 2) >= 0xDC00 && unit(i + 2) < 0xE000) {
      code = 0x10000 + ((code - 0xD800) << 10) + (unit(i + 2) - 0xDC00);
      i += 2;
    } else if (!whole || (code >= 0xD800 && code < 0xE000)) {
      return Error{Code::kInvalidArgument, "is a text in UTF-16 with half a character in line " +
                                               std::to_string(line) + "; save it in UTF-8"};
    }
    line += code == '\n';
    characters::append_utf8(out, code);
  }
  return out;
}

std::string to_utf16(std::string_view text, Encoding encoding) {
  std::string out;
  const auto add = [&](char32_t unit) {
    const auto low = static_cast<char>(unit & 0xFF), high = static_cast<char>(unit >> 8);
    out += encoding == Encoding::kLittleEndian ? low : high;
    out += encoding == Encoding::kLittleEndian ? high : low;
  };
  for (std::size_t at = 0; at < text.size(); at += characters::bytes_at(text, at).size()) {
    const characters::Character character = characters::character_at(text, at);
    if (character.bytes == 0) {
      add(0xFFFD);
    } else if (character.code < 0x10000) {
      add(character.code);
    } else {
      add(0xD800 + ((character.code - 0x10000) >> 10));
      add(0xDC00 + (character.code & 0x3FF));
    }
  }
  return out;
}

}  // namespace files
