#include "app/front_ends/window/state/folder.h"

#include <algorithm>
#include <filesystem>
#include <optional>

#include "app/checking/drawn/saved.h"
#include "app/support/characters/unicode.h"
#include "app/support/files/text_file.h"
#include "app/support/os/paths.h"
#include "app/support/os/system.h"
#include "app/teaching/lesson/playlist_lines.h"

namespace ui {
namespace {

namespace fs = std::filesystem;

// Returns the start of the file as UTF-8, whichever encoding the editor used.
std::string head_of(const fs::path& path) {
  const auto text = files::rough_text(files::first_bytes(os::text_of(path), 4096));
  return text ? *text : "";
}

// In etcd's interaction files, a line of dashes follows the first command.
bool drives_cores(const fs::path& path) {
  return head_of(path).find("\n----") != std::string::npos;
}

std::optional<FileKind> kind_of(const fs::directory_entry& entry, const std::string& also_ending) {
  std::error_code error;
  if (entry.is_directory(error)) return FileKind::kFolder;
  // Reading from a pipe would block.
  if (!entry.is_regular_file(error)) return std::nullopt;
  const std::string ending = files::ending_of(os::text_of(entry.path()));
  if (ending == ".raftrec") return FileKind::kRecording;
  if (ending == ".scenario") return FileKind::kScenario;
  if (ending == ".jsonl") return FileKind::kTrace;
  if (ending == ".txt" && drives_cores(entry.path())) return FileKind::kInteraction;
  if (ending == drawn::kSavedEnding) return FileKind::kDrawing;
  if (ending == ".sqlite") return FileKind::kDatabase;
  if (ending == ".playlist") return FileKind::kPlaylist;
  if (ending == ".raftlesson") return FileKind::kLesson;
  if (ending == ".md" && head_of(entry.path()).starts_with("---")) return FileKind::kLesson;
  if (lesson::names_picture(os::text_of(entry.path()))) return FileKind::kPicture;
  if (!ending.empty() && ending == also_ending) return FileKind::kOther;
  return std::nullopt;
}

}  // namespace

TypedPath split_path(const std::string& path) {
  const std::size_t slash = path.find_last_of(os::kSeparators);
  if (slash == std::string::npos) return {"", path};
  return {path.substr(0, slash + 1), path.substr(slash + 1)};
}

std::string meant_path(const std::string& typed) {
  const std::string home = os::home_folder();
  return typed.starts_with("~/") && !home.empty() ? home + typed.substr(1) : typed;
}

std::string with_ending(const std::string& path, const std::string& ending) {
  return fs::path(path).has_extension() ? path : path + ending;
}

std::vector<FolderEntry> openable_in(const std::string& folder, const std::string& also_ending) {
  std::vector<FolderEntry> out;
  std::error_code error;
  fs::directory_iterator entry(folder.empty() ? "." : folder, error);
  for (; !error && entry != fs::directory_iterator() && out.size() < kMostEntries;
       entry.increment(error)) {
    std::string name = entry->path().filename().string();
    if (name.empty() || name.front() == '.') continue;
    if (const auto kind = kind_of(*entry, also_ending)) out.push_back({std::move(name), *kind});
  }
  std::sort(out.begin(), out.end(), [](const FolderEntry& a, const FolderEntry& b) {
    const bool folder_a = a.kind == FileKind::kFolder, folder_b = b.kind == FileKind::kFolder;
    return folder_a != folder_b ? folder_a : a.name < b.name;
  });
  return out;
}

std::vector<FolderEntry> that_go_on(const std::vector<FolderEntry>& all, const std::string& rest) {
  const bool whole = std::any_of(all.begin(), all.end(),
                                 [&](const FolderEntry& entry) { return entry.name == rest; });
  if (whole) return all;
  const std::string head = characters::in_small_letters(rest);
  std::vector<FolderEntry> out;
  std::copy_if(all.begin(), all.end(), std::back_inserter(out), [&](const FolderEntry& entry) {
    return characters::in_small_letters(entry.name).starts_with(head);
  });
  return out;
}

std::string folder_above(const std::string& folder) {
  const fs::path here = os::normal(os::absolute(folder));
  // parent_path() of "a/b/" is "a/b", so remove a trailing slash first.
  const fs::path bare = here.has_filename() ? here : here.parent_path();
  if (os::is_top_folder(bare)) return "";
  const std::string above = os::text_of(bare.parent_path());
  return above.ends_with('/') ? above : above + "/";
}

}  // namespace ui
