// Writes keys, values and sentences in the scenario language: bare if possible, otherwise in
// quotes. Invalid UTF-8 and invisible characters are written as \xHH.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace scenario {

// True for invisible characters, and for look-alikes of quotes, dashes, blanks, letters and digits.
// They are allowed only in quotes. Elsewhere the writer probably meant the ASCII character.
bool stands_in_quotes(char32_t code);

// Returns `text` in quotes, with escapes where needed. The result is valid UTF-8.
std::string in_quotes(std::string_view text);

// Escapes text for a terminal. Control characters and invalid UTF-8 become \xHH, and other
// invisible characters become \uHHHH.
std::string printable(std::string_view text);
// Like printable(), but keeps '\n' and '\t'. Valid JSON stays valid.
std::string printable_lines(std::string_view text);

// Prints a key or a value. It stays bare only if it reads back unchanged in every position.
// Reserved words such as "absent" and "and" are quoted.
std::string printed_value(std::string_view text);

}  // namespace scenario
