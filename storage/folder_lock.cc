#include "storage/folder_lock.h"

#include <cerrno>
#include <cstring>

#include "storage/database_locks.h"

namespace storage {
namespace {

// Readers hold the lock only while they read a few databases.
constexpr int kLockTries = 1000;
constexpr unsigned kLockPauseMillis = 10;

Result<int> open_folder(const std::string& folder) {
  const int file = open_folder_to_lock(folder);
  if (file >= 0) return file;
  return Error{errno == ENOENT ? Code::kNotFound : Code::kIo,
               folder + ": cannot be opened as a folder: " + std::strerror(errno)};
}

bool lock_whole(int file, FolderUse use) {
  errno = lock_folder(file, use);
  return errno == 0;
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
    if (lock_whole(file, FolderUse::kWriting)) return held;
    // If a shared lock succeeds, only readers hold the folder, so wait for them.
    if (errno != EWOULDBLOCK || !lock_whole(file, FolderUse::kReading))
      return folder_in_use(folder);
    lock_folder(file, FolderUse::kNone);
    wait_for_lock(kLockPauseMillis);
  }
  errno = EWOULDBLOCK;
  return folder_in_use(folder);
}

Result<FolderLock> FolderLock::look(const std::string& folder) {
  RAFT_TRY_ASSIGN(const int file, open_folder(folder));
  FolderLock looking(file);
  if (!lock_whole(file, FolderUse::kReading)) return folder_in_use(folder);
  return looking;
}

FolderLock::~FolderLock() {
  if (folder_ >= 0) close_locked(folder_);
}

}  // namespace storage
