// Paths that stay whole on a network share of Windows, such as \\server\share or \\wsl$\Debian.
// There, std::filesystem takes the first two signs for one, so the program uses these functions
// instead. Their results have '/' on all systems.
#pragma once

#include <filesystem>
#include <string>

#include "app/support/os/system.h"

namespace os {

inline bool is_on_share(const std::filesystem::path& path) {
  const auto& text = path.native();
  const auto separates = [&](std::size_t at) { return text[at] == '/' || text[at] == '\\'; };
  return kWindows && text.size() > 2 && separates(0) && separates(1) && !separates(2);
}

inline std::string text_of(const std::filesystem::path& path) {
  const std::string text = path.generic_string();
  return is_on_share(path) && !text.starts_with("//") ? "/" + text : text;
}

// Returns "//server/share", or an empty text if the path is on no share.
std::string share_of(const std::filesystem::path& path);
// True if `path` is on a share, and `known` is not on that one. To look at such a path, Windows
// would log the user in at another computer.
bool is_on_other_share(const std::filesystem::path& path, const std::filesystem::path& known);
// True if no folder is above it, as for "/", "C:/" and "//server/share".
bool is_top_folder(const std::filesystem::path& path);

// Empty: the folder has been removed.
std::string current_folder();
// An empty path gives the current folder, with a final '/'.
std::string absolute(const std::filesystem::path& path);
// Drops "." and "name/..", without looking at the disk.
std::string normal(const std::filesystem::path& path);
// Absolute and normal, with links followed as far as the path exists. Empty: they cannot be
// followed.
std::string resolved(const std::filesystem::path& path);
// A relative `name` begins in the folder of `file`.
std::string beside(const std::filesystem::path& file, const std::filesystem::path& name);

}  // namespace os
