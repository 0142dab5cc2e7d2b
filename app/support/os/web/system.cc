// Emscripten offers the POSIX calls for files, in a browser and under Node.js.
#include "app/support/os/system.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>

#include "app/support/os/files.h"
#include "app/support/os/posix/differences.h"
#include "app/support/os/posix/variables.h"

namespace os {

// The npm package sets this. A browser has no such file.
std::string program_path() { return std::string(variable("RAFTARIUM_PROGRAM")); }

std::uint64_t secret_number() {
  std::uint64_t number = 0;
  ::getentropy(&number, sizeof number);
  return number;
}

int sync_data(int file) { return ::fdatasync(file) == 0 ? 0 : errno; }

int reserve_room(int file, std::uint64_t size) {
  return ::posix_fallocate(file, 0, static_cast<off_t>(size));
}

timespec modified_at(const struct stat& file) { return file.st_mtim; }

}  // namespace os
