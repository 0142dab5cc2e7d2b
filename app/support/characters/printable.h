// Makes a user's text fit for the screen, where an invisible character must not go unnoticed.
#pragma once

#include <string>
#include <string_view>

namespace characters {

// True for ASCII without control characters.
bool is_plain(std::string_view text);
// Replaces invisible characters and invalid UTF-8 with escapes such as \x0A.
std::string printable(std::string_view text);
// Returns true if printable() would change nothing.
bool is_printable(std::string_view text);

}  // namespace characters
