// Reads a link from a file. People save long links in files, because mail programs cut them and
// shells refuse them.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace session {

// Returns the link in a file's bytes, or nullopt. The link may be broken into several lines, or be
// part of a Windows shortcut.
std::optional<std::string> link_in(std::string_view bytes);

// Whether the file holds such a link, regardless of its name.
bool holds_link(const std::string& path);

}  // namespace session
