#include "app/simulation/session/set_aside.h"

#include <filesystem>

#include "app/support/files/new_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/files.h"
#include "app/support/os/paths.h"
#include "storage/database_check.h"

namespace session {
namespace {

bool is_name_taken(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::exists(std::filesystem::symlink_status(path, ignored));
}

Result<std::string> make_aside_folder(const std::string& folder) {
  const std::string stem = os::text_of(std::filesystem::path(folder) / "set-aside");
  std::string aside = stem;
  for (int number = 2; is_name_taken(aside); ++number) aside = stem + "-" + std::to_string(number);
  std::error_code error;
  std::filesystem::create_directory(aside, error);
  if (error) return Error{Code::kIo, aside + ": cannot be created: " + error.message()};
  return aside;
}

Result<std::string> set_aside(const std::string& folder, const std::vector<std::string>& paths,
                              Status (*carry)(const std::string& from, const std::string& to)) {
  std::vector<std::string> all;
  for (const std::string& path : paths) {
    if (is_name_taken(path)) all.push_back(path);
    for (const std::string& journal : journals_beside(path)) all.push_back(journal);
  }
  if (all.empty()) return std::string();
  RAFT_TRY_ASSIGN(std::string aside, make_aside_folder(folder));
  for (const std::string& path : all) {
    const Status carried = carry(path, os::text_of(aside / std::filesystem::path(path).filename()));
    if (carried) continue;
    std::error_code has_files;
    std::filesystem::remove(aside, has_files);
    return carried.error();
  }
  os::sync_folder(aside);
  os::sync_folder(folder);
  return aside;
}

}  // namespace

Result<std::string> move_aside(const std::string& folder, const std::vector<std::string>& paths) {
  return set_aside(folder, paths, [](const std::string& from, const std::string& to) -> Status {
    if (const int failure = os::rename_file(from, to))
      return files::io_error(from, "cannot be moved", failure);
    return ok();
  });
}

Result<std::string> copy_aside(const std::string& folder, const std::vector<std::string>& paths) {
  return set_aside(folder, paths, [](const std::string& from, const std::string& to) -> Status {
    RAFT_TRY_ASSIGN(const std::string bytes, files::read_file(from, storage::kMaxDatabaseBytes));
    return files::write_file(to, bytes);
  });
}

std::vector<std::string> journals_beside(const std::string& path) {
  std::vector<std::string> found;
  for (const char* tail : {"-journal", "-wal", "-shm"}) {
    if (is_name_taken(path + tail)) found.push_back(path + tail);
  }
  return found;
}

}  // namespace session
