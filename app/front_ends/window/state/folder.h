// Lists the files in a folder that the window can open.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace ui {

enum class FileKind : std::uint8_t {
  kFolder,
  kRecording,
  kScenario,
  kTrace,
  kLesson,
  kPlaylist,
  kInteraction,
  kDrawing,
  kDatabase,
  kPicture,
  kOther  // any other file with the same extension as the file being saved
};

struct FolderEntry {
  std::string name;
  FileKind kind = FileKind::kFolder;
  bool operator==(const FolderEntry&) const = default;
};

// A typed path, split after its last slash. An empty `folder` means the current folder.
struct TypedPath {
  std::string folder, rest;
};
TypedPath split_path(const std::string& path);

// Replaces a leading "~/" with the home folder.
std::string meant_path(const std::string& typed);
// Appends `ending` if the path has no extension.
std::string with_ending(const std::string& path, const std::string& ending);

// openable_in() lists folders first, then files, each sorted by name, up to kMostEntries. It skips
// hidden entries, and returns nothing for an unreadable folder. A Markdown file counts as a lesson
// if it starts with "---".
inline constexpr std::size_t kMostEntries = 5000;
std::vector<FolderEntry> openable_in(const std::string& folder,
                                     const std::string& also_ending = "");

// Returns the entries whose names start with `rest`, ignoring case. Returns all entries if `rest`
// is exactly one of the names.
std::vector<FolderEntry> that_go_on(const std::vector<FolderEntry>& all, const std::string& rest);

// Returns the parent folder, or an empty string if there is none.
std::string folder_above(const std::string& folder);

}  // namespace ui
