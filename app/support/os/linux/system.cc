#include "app/support/os/system.h"

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <mutex>
#include <random>

#include "app/support/os/files.h"
#include "app/support/os/posix/differences.h"

namespace os {
namespace {

constexpr const char* kOwnFile = "/proc/self/exe";

}  // namespace

std::string program_path() {
  std::error_code ignored;
  return std::filesystem::canonical(kOwnFile, ignored).string();
}

// With its own path, the process also gets its own name.
std::string path_to_start_again() {
  const std::string path = program_path();
  return path.empty() ? kOwnFile : path;
}

// std::random_device may take the processor's generator, so name the system's.
std::uint64_t secret_number() {
  static std::mutex turn;
  static std::random_device device("/dev/urandom");
  const std::lock_guard lock(turn);
  return std::uint64_t{device()} << 32U | device();
}

int sync_data(int file) { return ::fdatasync(file) == 0 ? 0 : errno; }

int reserve_room(int file, std::uint64_t size) {
  return ::posix_fallocate(file, 0, static_cast<off_t>(size));
}

timespec modified_at(const struct stat& file) { return file.st_mtim; }

void keep_quiet(int /*socket*/) {}

ssize_t send_quietly(int socket, std::string_view bytes) {
  return ::send(socket, bytes.data(), bytes.size(), MSG_NOSIGNAL);
}

}  // namespace os
