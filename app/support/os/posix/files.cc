#include "app/support/os/files.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>

#include "app/support/os/posix/differences.h"

namespace os {
namespace {

int errno_unless(bool done) { return done ? 0 : errno; }

int flags_of(Opening how) {
  switch (how) {
    case Opening::kRead:
      return O_RDONLY;
    case Opening::kReadAtOnce:
      return O_RDONLY | O_NONBLOCK;
    case Opening::kReadNoLink:
      return O_RDONLY | O_NONBLOCK | O_NOFOLLOW;
    case Opening::kWrite:
      return O_WRONLY;
    case Opening::kNew:
    case Opening::kNewPrivate:
      return O_RDWR | O_CREAT | O_EXCL;
    case Opening::kAnyPrivate:
      return O_RDWR | O_CREAT;
    case Opening::kEmptyPrivate:
      break;
  }
  return O_RDWR | O_CREAT | O_TRUNC;
}

FileFacts facts_in(const struct stat& status) {
  using Kind = FileFacts::Kind;
  const timespec written = modified_at(status);
  return {.kind = S_ISREG(status.st_mode)    ? Kind::kRegular
                  : S_ISDIR(status.st_mode)  ? Kind::kFolder
                  : S_ISFIFO(status.st_mode) ? Kind::kPipe
                                             : Kind::kOther,
          .size = static_cast<std::uint64_t>(status.st_size),
          .names = status.st_nlink,
          .device = static_cast<std::uint64_t>(status.st_dev),
          .node = status.st_ino,
          .written = static_cast<std::uint64_t>(written.tv_sec) * 1'000'000'000 +
                     static_cast<std::uint64_t>(written.tv_nsec)};
}

}  // namespace

int open_file(const std::string& path, Opening how) {
  return ::open(path.c_str(), flags_of(how) | O_CLOEXEC, how == Opening::kNew ? 0666 : 0600);
}

int copy_of_standard_input() { return ::fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 0); }
int close_file(int file) { return errno_unless(::close(file) == 0); }

std::int64_t read_some(int file, std::span<char> to) { return ::read(file, to.data(), to.size()); }

std::int64_t write_some(int file, std::string_view bytes) {
  return ::write(file, bytes.data(), bytes.size());
}

int seek_to(int file, std::uint64_t place) {
  return errno_unless(::lseek(file, static_cast<off_t>(place), SEEK_SET) >= 0);
}

int cut_to(int file, std::uint64_t size) {
  return errno_unless(::ftruncate(file, static_cast<off_t>(size)) == 0);
}

int sync_file(int file) {
#ifdef F_FULLFSYNC
  return sync_data(file);  // on macOS, that is the stronger call
#else
  return errno_unless(::fsync(file) == 0);
#endif
}

void sync_folder(const std::string& folder) {
  const int file = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (file < 0) return;
  sync_file(file);
  ::close(file);
}

bool means_no_room(int number) { return number == ENOSPC || number == EDQUOT || number == EFBIG; }

std::optional<FileFacts> facts_of(int file) {
  struct stat status {};
  return ::fstat(file, &status) == 0 ? std::optional(facts_in(status)) : std::nullopt;
}

std::optional<FileFacts> facts_of(const std::string& path) {
  struct stat status {};
  return ::stat(path.c_str(), &status) == 0 ? std::optional(facts_in(status)) : std::nullopt;
}

int check_replaceable(const std::string& path) {
  return ::access(path.c_str(), W_OK) == 0 ? 0 : EACCES;
}

void take_over_rights(int file, const std::string& old) {
  constexpr auto kAsItIs = static_cast<uid_t>(-1);
  struct stat before {};
  struct stat now {};
  if (::stat(old.c_str(), &before) != 0 || ::fstat(file, &now) != 0) return;
  mode_t mode = before.st_mode & 07777U;
  const bool owned = now.st_uid == before.st_uid || ::fchown(file, before.st_uid, kAsItIs) == 0;
  const bool grouped = now.st_gid == before.st_gid || ::fchown(file, kAsItIs, before.st_gid) == 0;
  // If the old group cannot be kept, the new group gets the same permissions as everyone else.
  if (!grouped) mode = static_cast<mode_t>((mode & ~02070U) | (mode & 07U) << 3U);
  if (!owned) mode &= static_cast<mode_t>(~04000U);
  ::fchmod(file, mode);
}

int keep_from_others(int file) { return errno_unless(::fchmod(file, S_IRUSR | S_IWUSR) == 0); }

int rename_file(const std::string& from, const std::string& to) {
  return errno_unless(::rename(from.c_str(), to.c_str()) == 0);
}

int link_file(const std::string& from, const std::string& to) {
  return errno_unless(::link(from.c_str(), to.c_str()) == 0);
}

int remove_file(const std::string& path) { return errno_unless(::unlink(path.c_str()) == 0); }

int make_private_folder(const std::string& path) {
  return errno_unless(::mkdir(path.c_str(), 0700) == 0);
}

int lock_file(int file, Locking how) {
  const int kind = how == Locking::kSharedOrFail ? LOCK_SH : LOCK_EX;
  while (::flock(file, how == Locking::kAlone ? kind : kind | LOCK_NB) != 0) {
    if (errno != EINTR) return errno;
  }
  return 0;
}

std::string error_text(int number) {
  if (number == ESTALE || number == EHOSTDOWN) return std::string(kShareIsGone);
  return std::generic_category().message(number);
}

}  // namespace os
