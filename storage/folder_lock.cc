#include "storage/folder_lock.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

namespace storage {
namespace {

// Readers hold the lock only while they read a few databases.
constexpr int kLockTries = 1000;
constexpr useconds_t kLockPause = 10'000;

Result<int> open_folder(const std::string& folder) {
  const int file = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (file >= 0) return file;
  return Error{errno == ENOENT ? Code::kNotFound : Code::kIo,
               folder + ": cannot be opened as a folder: " + std::strerror(errno)};
}

bool lock_whole(int file, int how) {
  while (::flock(file, how | LOCK_NB) != 0) {
    if (errno != EINTR) return false;
  }
  return true;
}

// Builds the error for a refused lock from errno.
Error folder_in_use(const std::string& folder) {
  if (errno == EWOULDBLOCK) {
    return {Code::kUnavailable, folder +
                                    ": is in use: another run keeps its databases there; wait "
                                    "until it has ended, or name another folder"};
  }
  return {Code::kIo, folder + ": cannot be locked, so a second run could destroy what is " +
                         "written there: " + std::strerror(errno)};
}

}  // namespace

Result<FolderLock> FolderLock::hold(const std::string& folder) {
  RAFT_TRY_ASSIGN(const int file, open_folder(folder));
  FolderLock held(file);
  for (int tries = 0; tries < kLockTries; ++tries) {
    if (lock_whole(file, LOCK_EX)) return held;
    // If a shared lock succeeds, only readers hold the folder, so wait for them.
    if (errno != EWOULDBLOCK || !lock_whole(file, LOCK_SH)) return folder_in_use(folder);
    ::flock(file, LOCK_UN);
    ::usleep(kLockPause);
  }
  errno = EWOULDBLOCK;
  return folder_in_use(folder);
}

Result<FolderLock> FolderLock::look(const std::string& folder) {
  RAFT_TRY_ASSIGN(const int file, open_folder(folder));
  FolderLock looking(file);
  if (!lock_whole(file, LOCK_SH)) return folder_in_use(folder);
  return looking;
}

FolderLock::~FolderLock() {
  if (folder_ >= 0) ::close(folder_);
}

}  // namespace storage
