// How keys, values and sentences are written in the scenario language: bare where they can be, else
// in quotes. Bytes outside UTF-8 stand as \xHH, and so does what nobody sees (words::is_unseen).
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace scenario {

// What looks like a quote, a dash, a blank, a letter or a digit of the language and is none, or
// does not show at all: between quotes it is text, elsewhere its writer meant another character.
bool stands_in_quotes(char32_t code);

// `text` between quotes, with the escapes of the language. Always UTF-8.
std::string in_quotes(std::string_view text);

// For terminals: control characters and bytes outside UTF-8 as \xHH, what else nobody sees as
// \uHHHH, everything else as it is.
std::string printable(std::string_view text);
// The same for a text of several lines: '\n' and '\t' stay. JSON stays JSON.
std::string printable_lines(std::string_view text);

// As a key or value is printed: bare if that reads back as the same text in every place where a key
// or a value may stand, else quoted. Words with a meaning of their own ("absent", "and") are
// quoted.
std::string printed_value(std::string_view text);

}  // namespace scenario
