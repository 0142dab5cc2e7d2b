#include "app/support/files/descriptor.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>

namespace files {

Descriptor::~Descriptor() {
  const int before = errno;
  if (number_ >= 0) ::close(number_);
  errno = before;
}

int write_all(int descriptor, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = ::write(descriptor, bytes.data(), bytes.size());
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) return errno;
    bytes.remove_prefix(static_cast<std::size_t>(written));
  }
  return 0;
}

int read_all(int descriptor, std::string& bytes, std::uint64_t limit) {
  char buffer[65536];
  while (bytes.size() <= limit) {
    const ssize_t count = ::read(descriptor, buffer, sizeof buffer);
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) return errno;
    if (count == 0) break;
    bytes.append(buffer, static_cast<std::size_t>(count));
  }
  return 0;
}

void sync_folder_of(const std::string& path) {
  const std::string folder = path.substr(0, path.rfind('/') + 1) + ".";
  const Descriptor opened(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (opened) (void)::fsync(opened.get());
}

}  // namespace files
