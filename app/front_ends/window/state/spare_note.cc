#include "app/front_ends/window/state/spare_note.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <sstream>
#include <utility>

#include "app/support/files/new_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/files.h"
#include "app/support/os/paths.h"

namespace ui {
namespace {

// The notes have a folder of their own, because `raftarium recover` owns that of the journals.
std::string folder_of_notes(const std::string& folder) { return folder + ".notes"; }

std::string path_of_note(const std::string& spare) {
  const std::filesystem::path copy(spare);
  return folder_of_notes(os::text_of(copy.parent_path())) + "/" + copy.filename().string();
}

}  // namespace

SpareNote note_of(const std::string& spare) {
  constexpr std::uint64_t kMostBytes = 1U << 20;
  const Result<std::string> text = files::read_file(path_of_note(spare), kMostBytes);
  std::istringstream in(text ? *text : "");
  SpareNote note;
  in >> note.unsaved >> note.writable >> note.fingerprint;
  in.ignore();
  std::getline(in, note.name);
  std::getline(in, note.source, '\0');
  // A whole note ends with a zero byte.
  return in.good() ? note : SpareNote{};
}

bool is_in_use(const std::string& spare) {
  const files::Descriptor note(os::open_file(path_of_note(spare), os::Opening::kReadNoLink));
  return note && os::lock_file(note.get(), os::Locking::kSharedOrFail) == EWOULDBLOCK;
}

void remove_spare(const std::string& spare) {
  os::remove_file(spare);
  os::remove_file(path_of_note(spare));
}

void remove_stray_notes(const std::string& folder) {
  std::error_code ignored;
  for (const auto& note : std::filesystem::directory_iterator(folder_of_notes(folder), ignored)) {
    const std::string spare = folder + "/" + note.path().filename().string();
    if (!std::filesystem::exists(spare, ignored) && !is_in_use(spare)) remove_spare(spare);
  }
}

void NoteWriter::write(const std::string& spare, const SpareNote& note) {
  if (std::string path = path_of_note(spare); path != path_) {
    remove();
    path_ = std::move(path);
    (void)files::make_private_folder(os::text_of(std::filesystem::path(path_).parent_path()));
    file_ = files::Descriptor(os::open_file(path_, os::Opening::kEmptyPrivate));
    if (file_) os::lock_file(file_.get(), os::Locking::kAlone);
  }
  std::string name = note.name;
  std::replace(name.begin(), name.end(), '\n', ' ');
  std::string text = std::string(note.unsaved ? "1 " : "0 ") + (note.writable ? "1 " : "0 ") +
                     std::to_string(note.fingerprint) + "\n" + name + "\n" + note.source + '\0';
  if (!file_ || text == written_) return;
  // It is written in place, because a new file would not have the lock.
  if (os::seek_to(file_.get(), 0) != 0 || files::write_all(file_.get(), text) != 0) return;
  os::sync_data(file_.get());
  written_ = std::move(text);
}

void NoteWriter::remove() {
  if (!path_.empty()) os::remove_file(std::exchange(path_, ""));
  file_ = files::Descriptor();
  written_.clear();
}

}  // namespace ui
