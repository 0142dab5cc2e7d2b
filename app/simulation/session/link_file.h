// A link that somebody has put into a file, since mail programs cut long ones and shells refuse
// them.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace session {

// The link that a file's `bytes` are: an address with a run, in one line or cut into several, alone
// or in a shortcut of Windows. nullopt: they are something else.
std::optional<std::string> link_in(std::string_view bytes);

// Whether such a link stands in the file `path`, whatever its name is.
bool holds_link(const std::string& path);

}  // namespace session
