// Decodes and encodes UTF-8, and recognises the characters that a reader cannot see.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace characters {

struct Character {
  char32_t code = 0;
  std::size_t bytes = 0;  // 1 to 4; 0: the bytes there are invalid UTF-8
};

// Overlong forms, surrogates and numbers above U+10FFFF are invalid. REQUIRES: at < text.size().
Character character_at(std::string_view text, std::size_t at);

// Returns the bytes of the character at `at`. An invalid byte counts as one character.
std::string_view bytes_at(std::string_view text, std::size_t at);

// REQUIRES: `code` is not a surrogate.
void append_utf8(std::string& out, char32_t code);

// True for control characters, which terminals obey, and for invisible characters that change how
// other text looks: direction marks ("Trojan Source"), line separators and byte order marks.
constexpr bool is_unseen(char32_t code) {
  return code < 0x20 || (code >= 0x7F && code <= 0x9F) || code == 0x061C || code == 0x200E ||
         code == 0x200F || (code >= 0x2028 && code <= 0x202E) ||
         (code >= 0x2066 && code <= 0x206F) || code == 0xFEFF;
}

// Returns an escape such as "\u202e", which is valid in JSON too. REQUIRES: code <= 0xFFFF.
std::string unicode_escape(char32_t code);
// Returns an escape such as "\xff".
std::string byte_escape(char byte);

// Shortens the text to at most `bytes` bytes, without splitting a character.
std::string_view beginning(std::string_view text, std::size_t bytes);

// Converts A to Z to lower case, and leaves all other characters unchanged.
std::string in_small_letters(std::string_view text);

}  // namespace characters
