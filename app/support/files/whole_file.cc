#include "app/support/files/whole_file.h"

#include <cerrno>

#include "app/support/files/descriptor.h"
#include "app/support/files/new_file.h"
#include "app/support/os/files.h"

namespace files {

std::string size_text(std::uint64_t bytes) {
  constexpr std::uint64_t kMebibyte = 1 << 20;
  return bytes < kMebibyte ? std::to_string(bytes >> 10) + " KiB"
                           : std::to_string(bytes >> 20) + " MiB";
}

Result<std::string> read_file(const std::string& path, std::uint64_t limit,
                              std::uint64_t shown_limit) {
  const Descriptor file(os::open_file(path, os::Opening::kReadAtOnce));
  if (!file) return io_error(path, "cannot be opened", errno);
  const std::optional<os::FileFacts> facts = os::facts_of(file.get());
  if (!facts) return io_error(path, "cannot be examined", errno);
  if (facts->kind == os::FileFacts::Kind::kFolder)
    return Error{Code::kIo, path + ": is a directory, not a file"};
  if (facts->kind != os::FileFacts::Kind::kRegular)
    return Error{Code::kIo, path + ": is not a regular file"};
  const Error too_large{Code::kIo, path + ": is larger than " +
                                       size_text(shown_limit == 0 ? limit : shown_limit) +
                                       ", which no file of this kind is"};
  if (facts->size > limit) return too_large;
  std::string bytes;
  bytes.reserve(static_cast<std::size_t>(facts->size));
  const int failure = read_all(file.get(), bytes, limit);
  if (failure != 0) return io_error(path, "cannot be read", failure);
  if (bytes.size() > limit) return too_large;  // it grew meanwhile
  return bytes;
}

Status write_file(const std::string& path, std::string_view bytes) {
  RAFT_TRY_ASSIGN(NewFile file, NewFile::begin(path));
  RAFT_TRY(file.write(bytes));
  return file.finish();
}

}  // namespace files
