#include "os/files.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>

namespace os {

#ifdef __APPLE__

// On macOS, fsync() leaves the data in the drive's cache. It is the fallback for file systems
// without F_FULLFSYNC.
int sync_data(int file) {
  return ::fcntl(file, F_FULLFSYNC) == 0 || ::fsync(file) == 0 ? 0 : errno;
}

int reserve_room(int file, off_t size) {
  struct stat now {};
  if (::fstat(file, &now) != 0) return errno;
  if (size <= now.st_size) return 0;
  fstore_t more{F_ALLOCATEALL, F_PEOFPOSMODE, 0, size - now.st_size, 0};
  return ::fcntl(file, F_PREALLOCATE, &more) == -1 ? errno : 0;
}

timespec modified_at(const struct stat& file) { return file.st_mtimespec; }

#else

int sync_data(int file) { return ::fdatasync(file) == 0 ? 0 : errno; }

int reserve_room(int file, off_t size) { return ::posix_fallocate(file, 0, size); }

timespec modified_at(const struct stat& file) { return file.st_mtim; }

#endif

}  // namespace os
