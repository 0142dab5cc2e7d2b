// Notices that a file was saved, without reading it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "app/support/os/files.h"

namespace files {

// It changes when the file is written, and when another file takes its name.
struct FileStamp {
  bool exists = false;  // as a regular file
  std::uint64_t size = 0, written = 0, node = 0;
  bool operator==(const FileStamp&) const = default;
};

inline FileStamp stamp_of_file(const std::string& path) {
  const std::optional<os::FileFacts> facts = os::facts_of(path);
  if (!facts || facts->kind != os::FileFacts::Kind::kRegular) return {};
  return {true, facts->size, facts->written, facts->node};
}

// The seconds between two looks at a watched file.
inline constexpr double kLookEvery = 0.25;
// Editors save in several steps, so a change counts only if it is still there so much later.
inline constexpr double kSettlesWithin = 0.06;

}  // namespace files
