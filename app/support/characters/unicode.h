// How the characters of people's texts are encoded, and which of them show nothing or turn what
// stands beside them.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace characters {

struct Character {
  char32_t code = 0;
  std::size_t bytes = 0;  // 1 to 4; 0: no UTF-8 begins there
};

// Overlong forms, surrogates and numbers above U+10FFFF are no UTF-8. REQUIRES: at < text.size().
Character character_at(std::string_view text, std::size_t at);

// The bytes of the character at `at`; a byte that begins none counts as one.
std::string_view bytes_at(std::string_view text, std::size_t at);

// REQUIRES: a code point that is no surrogate.
void append_utf8(std::string& out, char32_t code);

// Terminals obey control characters, also those from U+0080 on. Marks of direction (Unicode's
// Trojan Source), line separators and byte order marks change how other text looks.
constexpr bool is_unseen(char32_t code) {
  return code < 0x20 || (code >= 0x7F && code <= 0x9F) || code == 0x061C || code == 0x200E ||
         code == 0x200F || (code >= 0x2028 && code <= 0x202E) ||
         (code >= 0x2066 && code <= 0x206F) || code == 0xFEFF;
}

// "\u202e": for terminals and for JSON alike. REQUIRES: code <= 0xFFFF.
std::string unicode_escape(char32_t code);

// As many characters of the text as take at most so many bytes.
std::string_view beginning(std::string_view text, std::size_t bytes);

// Letters of ASCII alone: keywords are written with them.
std::string in_small_letters(std::string_view text);

}  // namespace characters
