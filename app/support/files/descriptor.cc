#include "app/support/files/descriptor.h"

#include <array>
#include <cerrno>

#include "app/support/os/files.h"
#include "app/support/os/system.h"

namespace files {

Descriptor::~Descriptor() {
  const int before = errno;
  if (number_ >= 0) os::close_file(number_);
  errno = before;
}

int write_all(int descriptor, std::string_view bytes) {
  while (!bytes.empty()) {
    const std::int64_t written = os::write_some(descriptor, bytes);
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) return errno;
    bytes.remove_prefix(static_cast<std::size_t>(written));
  }
  return 0;
}

int read_all(int descriptor, std::string& bytes, std::uint64_t limit) {
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-member-init): each read fills it
  std::array<char, 65536> buffer;
  while (bytes.size() <= limit) {
    const std::int64_t count = os::read_some(descriptor, buffer);
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) return errno;
    if (count == 0) break;
    bytes.append(buffer.data(), static_cast<std::size_t>(count));
  }
  return 0;
}

void sync_folder_of(const std::string& path) {
  os::sync_folder(path.substr(0, path.find_last_of(os::kSeparators) + 1) + ".");
}

}  // namespace files
