#include "app/support/files/new_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "os/files.h"

namespace files {
namespace {

constexpr std::size_t kMostNameBytes = 255;  // the limit of common file systems
constexpr int kMostLinks = 40;               // the most symbolic links to follow, as in Linux
constexpr auto kAsItIs = static_cast<uid_t>(-1);

// Joins `stem` and `tail`. If the name is too long, it cuts the stem between two characters.
std::string named(std::string_view stem, std::string_view tail) {
  std::size_t room = kMostNameBytes - tail.size();
  if (stem.size() <= room) return std::string(stem) + std::string(tail);
  while (room > 0 && (static_cast<unsigned char>(stem[room]) & 0xC0) == 0x80) --room;
  return std::string(stem.substr(0, room)) + std::string(tail);
}

// Gives the new file the owner and permissions of the old one, as far as we are allowed to.
void take_over_rights(int descriptor, const struct stat& old) {
  struct stat now {};
  if (::fstat(descriptor, &now) != 0) return;
  mode_t mode = old.st_mode & 07777;
  const bool owned = now.st_uid == old.st_uid || ::fchown(descriptor, old.st_uid, kAsItIs) == 0;
  const bool grouped = now.st_gid == old.st_gid || ::fchown(descriptor, kAsItIs, old.st_gid) == 0;
  // If the old group cannot be kept, the new group gets the same permissions as everyone else.
  if (!grouped) mode = static_cast<mode_t>((mode & ~02070u) | (mode & 07u) << 3);
  if (!owned) mode &= ~static_cast<mode_t>(04000);
  (void)::fchmod(descriptor, mode);
}

// Follows symbolic links, even to a file that does not exist yet.
std::string follow_links(const std::string& path) {
  std::string at = path;
  for (int i = 0; i < kMostLinks; ++i) {
    std::error_code none;
    const std::filesystem::path to = std::filesystem::read_symlink(at, none);
    if (none) return at;
    at = to.is_absolute() ? to.string() : (std::filesystem::path(at).parent_path() / to).string();
  }
  return path;  // a loop of links; opening it will report that
}

}  // namespace

Error io_error(const std::string& path, std::string_view what, int number) {
  return {number == ENOENT ? Code::kNotFound : Code::kIo,
          path + ": " + std::string(what) + ": " + std::strerror(number)};
}

std::string with_tail(const std::string& path, std::string_view tail) {
  const std::size_t name = path.rfind('/') + 1;  // 0 if the path has no folder
  return path.substr(0, name) + named(std::string_view(path).substr(name), tail);
}

std::string with_mark(const std::string& path, std::string_view mark) {
  const std::size_t name = path.rfind('/') + 1;
  const std::size_t dot = path.rfind('.');
  constexpr std::size_t kMostEnding = 20;  // a longer extension counts as part of the name
  const bool has_ending = dot != std::string::npos && dot > name && path.size() - dot < kMostEnding;
  const std::size_t end = has_ending ? dot : path.size();
  return path.substr(0, name) + named(std::string_view(path).substr(name, end - name),
                                      std::string(mark) + path.substr(end));
}

Result<NewFile> NewFile::begin(const std::string& path) {
  NewFile file(path, follow_links(path));
  struct stat old {};
  const bool replaces = ::stat(path.c_str(), &old) == 0;
  if (!replaces && errno != ENOENT) return io_error(path, "cannot be written", errno);
  if (replaces && !S_ISREG(old.st_mode)) {
    return Error{Code::kIo, path + ": is not a regular file; nothing was written"};
  }
  if (replaces && ::access(path.c_str(), W_OK) != 0) {
    return Error{Code::kIo, path + ": is read-only; nothing was written"};
  }
  // Pick a unique name, so that two programs or threads never write to the same temporary file.
  for (unsigned number = 0; file.descriptor_ < 0; ++number) {
    file.place_ = with_tail(file.target_, ".tmp" + std::to_string(::getpid()) +
                                              (number == 0 ? "" : "-" + std::to_string(number)));
    file.descriptor_ =
        ::open(file.place_.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, replaces ? 0600 : 0666);
    if (file.descriptor_ >= 0 || errno == EEXIST) continue;
    const int why = errno;
    file.place_.clear();
    return io_error(path, "cannot be written", why);
  }
  if (replaces) take_over_rights(file.descriptor_, old);
  file.has_names_ = replaces && old.st_nlink > 1;
  return file;
}

NewFile::~NewFile() {
  if (descriptor_ >= 0) ::close(descriptor_);
  if (!place_.empty()) ::unlink(place_.c_str());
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
  struct stat whole {};
  struct stat old {};
  const Descriptor target(::open(target_.c_str(), O_WRONLY | O_CLOEXEC));
  if (!target || ::fstat(target.get(), &old) != 0 || ::fstat(descriptor_, &whole) != 0) {
    return failed(errno);
  }
  int failure = whole.st_size > old.st_size ? os::reserve_room(target.get(), whole.st_size) : 0;
  if (failure == ENOSPC || failure == EDQUOT || failure == EFBIG) {
    (void)::ftruncate(target.get(), old.st_size);
    return failed(failure);
  }
  failure = 0;  // ignore other errors: some file systems cannot reserve room
  char buffer[65536];
  off_t at = 0;
  while (failure == 0 && at < whole.st_size) {
    const ssize_t count = ::pread(descriptor_, buffer, sizeof buffer, at);
    if (count <= 0) {
      failure = count < 0 ? errno : EIO;
      break;
    }
    failure = write_all(target.get(), {buffer, static_cast<std::size_t>(count)});
    at += count;
  }
  if (failure == 0 &&
      (::ftruncate(target.get(), whole.st_size) != 0 || ::fsync(target.get()) != 0)) {
    failure = errno;
  }
  if (failure == 0) return ok();
  const std::string kept = std::exchange(place_, {});
  return io_error(path_, "is written in part, the whole new file is " + kept, failure);
}

Status NewFile::finish() {
  int failure = ::fsync(descriptor_) == 0 ? 0 : errno;
  if (failure == 0 && has_names_) return write_over();
  if (::close(std::exchange(descriptor_, -1)) != 0 && failure == 0) failure = errno;
  if (failure == 0 && ::rename(place_.c_str(), target_.c_str()) != 0) failure = errno;
  if (failure != 0) return failed(failure);
  place_.clear();
  sync_folder_of(target_);
  return ok();
}

Result<Descriptor> NewFile::place_and_keep_open() {
  if (::rename(place_.c_str(), target_.c_str()) != 0) return failed(errno);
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
  if (folder.has_parent_path() && folder.parent_path() != folder) {
    RAFT_TRY(make_private_folder(folder.parent_path().string()));
  }
  if (::mkdir(path.c_str(), 0700) == 0) return ok();
  const int why = errno;
  if (std::filesystem::is_directory(folder, error)) return ok();  // another program created it
  return Error{Code::kIo, path + ": cannot be created: " + std::strerror(why)};
}

}  // namespace files
