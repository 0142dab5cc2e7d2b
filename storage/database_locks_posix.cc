#include "storage/database_locks.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>

namespace storage {
namespace {

// If the system supports it, a lock belongs to the open file and does not affect this process's
// other locks. Otherwise it belongs to the process, which still keeps other programs out.
#ifdef F_OFD_SETLK
constexpr int kSetLock = F_OFD_SETLK, kGetLock = F_OFD_GETLK;
#else
constexpr int kSetLock = F_SETLK, kGetLock = F_GETLK;
#endif

struct flock lock_of(std::int16_t type, ByteRange range) {
  struct flock lock {};
  lock.l_type = type;
  lock.l_whence = SEEK_SET;
  lock.l_start = range.first;
  lock.l_len = range.size;
  return lock;
}

bool set_lock(int file, struct flock wanted) {
  while (::fcntl(file, kSetLock, &wanted) != 0) {
    if (errno != EINTR) return errno != EAGAIN && errno != EACCES;
  }
  return true;
}

}  // namespace

int open_folder_to_lock(const std::string& folder) {
  return ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

int lock_folder(int folder, FolderUse use) {
  const int how = use == FolderUse::kNone      ? LOCK_UN
                  : use == FolderUse::kReading ? LOCK_SH
                                               : LOCK_EX;
  while (::flock(folder, how | LOCK_NB) != 0) {
    if (errno != EINTR) return errno;
  }
  return 0;
}

int open_file_to_lock(const std::string& path) {
  return ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
}

bool lock_for_reading(int file, ByteRange range) { return set_lock(file, lock_of(F_RDLCK, range)); }

bool lock_for_writing(int file, ByteRange range) { return set_lock(file, lock_of(F_WRLCK, range)); }

void unlock(int file, ByteRange range) { set_lock(file, lock_of(F_UNLCK, range)); }

bool is_locked_by_writer(int file, ByteRange range) {
  struct flock writer = lock_of(F_WRLCK, range);
  return ::fcntl(file, kGetLock, &writer) == 0 && writer.l_type != F_UNLCK;
}

void close_locked(int file) { ::close(file); }
void wait_for_lock(unsigned millis) { ::usleep(1000 * millis); }

}  // namespace storage
