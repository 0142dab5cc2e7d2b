#include "app/support/files/new_file.h"

#include <array>
#include <cerrno>
#include <filesystem>

#include "app/support/characters/unicode.h"
#include "app/support/os/files.h"
#include "app/support/os/paths.h"
#include "app/support/os/system.h"

namespace files {
namespace {

constexpr std::size_t kMostNameBytes = 255;  // the limit of common file systems
constexpr int kMostLinks = 40;               // the most symbolic links to follow, as in Linux

// Joins `stem` and `tail`. If the name is too long, it cuts the stem between two characters.
std::string named(std::string_view stem, std::string_view tail) {
  return std::string(characters::beginning(stem, kMostNameBytes - tail.size())) + std::string(tail);
}

// Follows symbolic links, even to a file that does not exist yet.
std::string follow_links(const std::string& path) {
  std::string at = path;
  for (int i = 0; i < kMostLinks; ++i) {
    std::error_code none;
    const std::filesystem::path to = std::filesystem::read_symlink(at, none);
    if (none) return at;
    at = os::beside(at, to);
  }
  return path;  // a loop of links; opening it will report that
}

}  // namespace

Error io_error(const std::string& path, std::string_view what, int number) {
  return {number == ENOENT ? Code::kNotFound : Code::kIo,
          path + ": " + std::string(what) + ": " + os::error_text(number)};
}

std::string with_tail(const std::string& path, std::string_view tail) {
  const std::size_t name = path.find_last_of(os::kSeparators) + 1;  // 0 if the path has no folder
  return path.substr(0, name) + named(std::string_view(path).substr(name), tail);
}

std::string with_mark(const std::string& path, std::string_view mark) {
  const std::size_t name = path.find_last_of(os::kSeparators) + 1;
  const std::size_t dot = path.rfind('.');
  constexpr std::size_t kMostEnding = 20;  // a longer extension counts as part of the name
  const bool has_ending = dot != std::string::npos && dot > name && path.size() - dot < kMostEnding;
  const std::size_t end = has_ending ? dot : path.size();
  return path.substr(0, name) + named(std::string_view(path).substr(name, end - name),
                                      std::string(mark) + path.substr(end));
}

Result<NewFile> NewFile::begin(const std::string& path) {
  NewFile file(path, follow_links(path));
  const std::optional<os::FileFacts> old = os::facts_of(path);
  const bool replaces = old.has_value();
  if (!replaces && errno != ENOENT) return io_error(path, "cannot be written", errno);
  if (replaces && old->kind != os::FileFacts::Kind::kRegular) {
    return Error{Code::kIo, path + ": is not a regular file; nothing was written"};
  }
  const int hindrance = replaces ? os::check_replaceable(path) : 0;
  if (hindrance == EACCES) return Error{Code::kIo, path + ": is read-only; nothing was written"};
  if (hindrance != 0) return io_error(path, "cannot be written", hindrance);
  // Pick a unique name, so that two programs or threads never write to the same temporary file.
  for (unsigned number = 0; file.descriptor_ < 0; ++number) {
    file.place_ = with_tail(file.target_, ".tmp" + std::to_string(os::process_number()) +
                                              (number == 0 ? "" : "-" + std::to_string(number)));
    file.descriptor_ =
        os::open_file(file.place_, replaces ? os::Opening::kNewPrivate : os::Opening::kNew);
    if (file.descriptor_ >= 0 || errno == EEXIST) continue;
    const int why = errno;
    file.place_.clear();
    return io_error(path, "cannot be written", why);
  }
  if (replaces) os::take_over_rights(file.descriptor_, path);
  file.has_names_ = replaces && old->names > 1;
  return file;
}

NewFile::~NewFile() {
  if (descriptor_ >= 0) os::close_file(descriptor_);
  if (!place_.empty()) os::remove_file(place_);
}

NewFile::NewFile(NewFile&& other) noexcept
    : path_(std::move(other.path_)),
      target_(std::move(other.target_)),
      place_(std::exchange(other.place_, {})),
      descriptor_(std::exchange(other.descriptor_, -1)),
      has_names_(other.has_names_) {}

NewFile& NewFile::operator=(NewFile&& other) noexcept {
  std::swap(path_, other.path_);
  std::swap(target_, other.target_);
  std::swap(place_, other.place_);
  std::swap(descriptor_, other.descriptor_);
  std::swap(has_names_, other.has_names_);
  return *this;
}

Error NewFile::failed(int number) const {
  return io_error(path_, "cannot be written, nothing was changed", number);
}

Status NewFile::write(std::string_view bytes) {
  const int failure = write_all(descriptor_, bytes);
  return failure == 0 ? ok() : Status(failed(failure));
}

// Overwrites the target in place. If that is interrupted, the complete temporary file remains.
Status NewFile::write_over() {
  const Descriptor target(os::open_file(target_, os::Opening::kWrite));
  if (!target) return failed(errno);
  const std::optional<os::FileFacts> old = os::facts_of(target.get()),
                                     whole = os::facts_of(descriptor_);
  if (!old || !whole) return failed(errno);
  // Other errors do not count: some file systems cannot reserve room.
  int failure = whole->size > old->size ? os::reserve_room(target.get(), whole->size) : 0;
  if (os::means_no_room(failure)) {
    os::cut_to(target.get(), old->size);
    return failed(failure);
  }
  failure = os::seek_to(descriptor_, 0);
  std::array<char, 65536> buffer{};
  for (std::uint64_t at = 0; failure == 0 && at < whole->size;) {
    const std::int64_t count = os::read_some(descriptor_, buffer);
    if (count <= 0) {
      failure = count < 0 ? errno : EIO;
      break;
    }
    failure = write_all(target.get(), {buffer.data(), static_cast<std::size_t>(count)});
    at += static_cast<std::uint64_t>(count);
  }
  if (failure == 0) failure = os::cut_to(target.get(), whole->size);
  if (failure == 0) failure = os::sync_file(target.get());
  if (failure == 0) return ok();
  const std::string kept = std::exchange(place_, {});
  return io_error(path_, "is written in part, the whole new file is " + kept, failure);
}

Status NewFile::finish() {
  int failure = os::sync_file(descriptor_);
  if (failure == 0 && has_names_) return write_over();
  const int closed = os::close_file(std::exchange(descriptor_, -1));
  if (failure == 0) failure = closed;
  if (failure == 0) failure = os::rename_file(place_, target_);
  if (failure != 0) return failed(failure);
  place_.clear();
  sync_folder_of(target_);
  return ok();
}

Result<Descriptor> NewFile::place_and_keep_open() {
  if (const int failure = os::rename_file(place_, target_)) return failed(failure);
  place_.clear();
  return Descriptor(std::exchange(descriptor_, -1));
}

Status check_can_write(const std::string& path) {
  const auto file = NewFile::begin(path);
  return file ? ok() : Status(file.error());
}

Status make_private_folder(const std::string& path) {
  std::error_code error;
  const std::filesystem::path folder(path);
  if (std::filesystem::is_directory(folder, error)) return ok();
  if (folder.has_parent_path() && !os::is_top_folder(folder)) {
    RAFT_TRY(make_private_folder(os::text_of(folder.parent_path())));
  }
  const int why = os::make_private_folder(path);
  if (why == 0) return ok();
  if (std::filesystem::is_directory(folder, error)) return ok();  // another program created it
  return Error{Code::kIo, path + ": cannot be created: " + os::error_text(why)};
}

}  // namespace files
