// Finds look-alikes: characters that an editor or a Chinese keyboard puts in place of ASCII.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace characters {

struct Meant {
  char32_t code = 0;
  std::string_view name;   // such as "a curly quote"; empty if it is not a look-alike
  std::string_view ascii;  // what the writer meant; empty if it should be deleted
};

Meant meant_by(char32_t code);

// True for invisible characters outside ASCII, such as a soft hyphen or a zero-width space.
bool shows_nothing(char32_t code);

// True for look-alikes that a reader cannot spot, such as a no-break space or a soft hyphen.
bool shows_no_difference(char32_t code);

// Describes the character, such as "a curly quote “ (U+201C)". For a blank or invisible character,
// the result has only the name and the code.
std::string named(const Meant& character);

// Describes the first look-alike in the line: "column 12 has a no-break space (U+00A0)". Columns
// count characters from 1. Returns "" if there is none.
std::string first_meant_otherwise(std::string_view line);

// If the message quotes a text with a look-alike, appends a description of that character:
// "there is no mistake 'vote–twice'; it has a dash – (U+2013)".
std::string explained(std::string message);

// Converts a keyword to lower case, and replaces its look-alikes with ASCII.
std::string as_meant(std::string_view word);

// Removes `label` and a colon from the start of `text`, or returns false. It ignores case, and
// accepts a full-width colon. REQUIRES: `label` is in lower case.
bool take_label(std::string_view& text, std::string_view label);

// Trims all kinds of blanks and invisible characters from both ends.
std::string_view shown_part(std::string_view text);

// Replaces each Unicode blank with an ASCII space.
std::string with_plain_blanks(std::string_view text);

// Removes a quoted part from the start of `text`, and returns it without the quotes. Look-alikes of
// quotes count too. Returns "" if the text does not begin with a quote, or the quote is not closed.
std::string_view take_quoted(std::string_view& text);

// Removes the quotes if they enclose the whole text.
std::string_view unquoted(std::string_view text);

}  // namespace characters
