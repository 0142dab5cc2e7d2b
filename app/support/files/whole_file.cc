#include "app/support/files/whole_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "app/support/files/new_file.h"

namespace files {
namespace {

// Closes the descriptor when it goes out of scope.
class Descriptor {
 public:
  explicit Descriptor(int fd) : fd_(fd) {}
  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;
  ~Descriptor() {
    if (fd_ >= 0) ::close(fd_);
  }
  int get() const { return fd_; }

 private:
  int fd_;
};

}  // namespace

std::string size_text(std::uint64_t bytes) {
  constexpr std::uint64_t kMebibyte = 1 << 20;
  return bytes < kMebibyte ? std::to_string(bytes >> 10) + " KiB"
                           : std::to_string(bytes >> 20) + " MiB";
}

Result<std::string> read_file(const std::string& path, std::uint64_t limit, std::uint64_t told) {
  const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
  if (file.get() < 0) return io_error(path, "cannot be opened", errno);
  struct stat status {};
  if (::fstat(file.get(), &status) != 0) return io_error(path, "cannot be examined", errno);
  if (S_ISDIR(status.st_mode)) return Error{Code::kIo, path + ": is a directory, not a file"};
  if (!S_ISREG(status.st_mode)) return Error{Code::kIo, path + ": is not a regular file"};
  const Error too_large{Code::kIo, path + ": is larger than " +
                                       size_text(told == 0 ? limit : told) +
                                       ", which no file of this kind is"};
  if (static_cast<std::uint64_t>(status.st_size) > limit) return too_large;
  std::string bytes;
  bytes.reserve(static_cast<std::size_t>(status.st_size));
  char buffer[65536];
  while (true) {
    const ssize_t count = ::read(file.get(), buffer, sizeof buffer);
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) return io_error(path, "cannot be read", errno);
    if (count == 0) return bytes;
    bytes.append(buffer, static_cast<std::size_t>(count));
    if (bytes.size() > limit) return too_large;  // it grew meanwhile
  }
}

Status write_file(const std::string& path, std::string_view bytes) {
  RAFT_TRY_ASSIGN(NewFile file, NewFile::begin(path));
  RAFT_TRY(file.write(bytes));
  return file.finish();
}

}  // namespace files
