#include "app/support/os/system.h"

#include <fcntl.h>
#include <mach-o/dyld.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <climits>
#include <cstdlib>
#include <filesystem>

#include "app/support/os/files.h"
#include "app/support/os/posix/differences.h"

namespace os {

std::string program_path() {
  std::array<char, PATH_MAX> link{};
  auto size = static_cast<std::uint32_t>(link.size());
  if (::_NSGetExecutablePath(link.data(), &size) != 0) return "";
  std::error_code ignored;
  return std::filesystem::canonical(link.data(), ignored).string();
}

std::string path_to_start_again() { return program_path(); }

std::uint64_t secret_number() { return std::uint64_t{::arc4random()} << 32U | ::arc4random(); }

// Here fsync() leaves the data in the drive's cache. It is the fallback for file systems without
// F_FULLFSYNC.
int sync_data(int file) {
  return ::fcntl(file, F_FULLFSYNC) == 0 || ::fsync(file) == 0 ? 0 : errno;
}

int reserve_room(int file, std::uint64_t size) {
  struct stat now {};
  if (::fstat(file, &now) != 0) return errno;
  if (static_cast<off_t>(size) <= now.st_size) return 0;
  fstore_t more{F_ALLOCATEALL, F_PEOFPOSMODE, 0, static_cast<off_t>(size) - now.st_size, 0};
  return ::fcntl(file, F_PREALLOCATE, &more) == -1 ? errno : 0;
}

timespec modified_at(const struct stat& file) { return file.st_mtimespec; }

void keep_quiet(int socket) {
  const int on = 1;
  ::setsockopt(socket, SOL_SOCKET, SO_NOSIGPIPE, &on, sizeof on);
}

ssize_t send_quietly(int socket, std::string_view bytes) {
  return ::send(socket, bytes.data(), bytes.size(), 0);
}

}  // namespace os
