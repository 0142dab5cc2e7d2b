// Characters that an editor, a word processor or a Chinese keyboard puts where another was meant.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace characters {

struct Meant {
  char32_t code = 0;
  std::string_view name;   // "a curly quote"; empty: the character is itself
  std::string_view ascii;  // what was meant; empty: nothing, it was not to be there
};

// What stands where somebody meant a character of ASCII.
Meant meant_by(char32_t code);

// A soft hyphen, a zero-width space, a control character beyond ASCII: nothing is to be seen of it.
bool shows_nothing(char32_t code);

// A no-break space looks like a blank, and a soft hyphen like nothing: two texts may differ by one,
// and nobody sees it.
bool shows_no_difference(char32_t code);

// "a curly quote “ (U+201C)"; of what does not show the number alone.
std::string named(const Meant& character);

// "column 12 has a no-break space (U+00A0)": the first character of a line where somebody meant
// another one. Columns count characters from 1. Empty: there is none.
std::string first_meant_otherwise(std::string_view line);

// A message that quotes a text between ' and ' says also what in it only looks like a character of
// ASCII: "there is no mistake 'vote–twice'; it has a dash – (U+2013)".
std::string explained(std::string message);

// A word of a language of ours as its writer meant it: in small letters, with characters of ASCII.
std::string as_meant(std::string_view word);

// Takes `label` and the colon behind it off the head of `text`, in whatever letters, and with the
// colon of a Chinese keyboard as well. False: the text begins otherwise. REQUIRES: small letters.
bool take_label(std::string_view& text, std::string_view label);

// From the first to the last character that shows: without blanks of any kind at the ends, and
// without what only carried the text.
std::string_view shown_part(std::string_view text);

// Blanks of all kinds as plain ones.
std::string with_plain_blanks(std::string_view text);

// Takes what stands between two quotes at the head of `text` off it, with them. Quotes may be
// straight, or as word processors and other languages have them. Empty: the text begins with no
// quote, or none ends it.
std::string_view take_quoted(std::string_view& text);

// Without the quotes that enclose all of it.
std::string_view unquoted(std::string_view text);

}  // namespace characters
