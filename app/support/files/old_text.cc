#include "app/support/files/old_text.h"

#include <filesystem>
#include <utility>

#include "app/support/files/file_stamp.h"
#include "app/support/files/new_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/files.h"

namespace files {

std::string name_for_old(const std::string& path) {
  std::error_code ignored;
  for (int number = 1;; ++number) {
    std::string name = with_mark(path, ".before" + (number == 1 ? "" : std::to_string(number)));
    if (!std::filesystem::exists(std::filesystem::symlink_status(name, ignored))) return name;
  }
}

Result<std::string> keeping_old_text(const std::string& path,
                                     const std::function<Status()>& write) {
  const std::uint64_t size = stamp_of_file(path).size;
  if (size == 0) {
    RAFT_TRY(write());
    return std::string();
  }
  RAFT_TRY_ASSIGN(const std::string old, read_file(path, size));
  std::string name = name_for_old(path);
  RAFT_TRY_ASSIGN(NewFile copy, NewFile::begin(name));
  os::take_over_rights(copy.descriptor(), path);
  RAFT_TRY(copy.write(old));
  RAFT_TRY(copy.finish());
  const Status written = write();
  if (const Result<std::string> now = read_file(path, size); now && *now == old)
    os::remove_file(std::exchange(name, {}));
  RAFT_TRY(written);
  return name;
}

}  // namespace files
