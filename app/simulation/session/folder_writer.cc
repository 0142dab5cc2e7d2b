#include "app/simulation/session/folder_writer.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <utility>

#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/next_set.h"
#include "app/support/files/descriptor.h"
#include "app/support/files/whole_file.h"
#include "os/files.h"
#include "storage/cow_file.h"
#include "storage/crc32c.h"
#include "storage/database_check.h"
#include "storage/plain_update.h"

namespace session {
namespace {

std::uint64_t hash_of_database(std::string_view bytes) {
  return (std::uint64_t{bytes.size()} + 1) << 32U | storage::crc32c(0, bytes);
}

std::filesystem::file_status status_of_name(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::symlink_status(path, ignored);
}

std::uint64_t hash_of_database_file(const std::string& path) {
  constexpr std::uint64_t kUnreadable = 1;
  if (!std::filesystem::exists(status_of_name(path))) return 0;
  const Result<std::string> bytes = files::read_file(path, storage::kMaxDatabaseBytes);
  return bytes ? hash_of_database(*bytes) : kUnreadable;
}

// SQLite would apply these files to the new database.
std::vector<std::string> journals_beside(const std::string& path) {
  std::vector<std::string> found;
  for (const char* tail : {"-journal", "-wal", "-shm"}) {
    if (std::filesystem::exists(status_of_name(path + tail))) found.push_back(path + tail);
  }
  return found;
}

std::string last_name_in(const std::string& path) {
  return std::filesystem::path(path).filename().string();
}

FolderWriter::Problem problem_of_writing(const std::string& path, int failure) {
  if (failure == 0) return std::nullopt;
  if (os::means_no_room(failure))
    return words::phrase("The folder's disk is full. Free some space.");
  if (failure == EBUSY)
    return words::phrase("Another program has locked {1}. Close it there.", last_name_in(path));
  return words::phrase("Cannot write {1}: {2}.", path, os::error_text(failure));
}

}  // namespace

FolderContents contents_of_folder(const std::string& folder) {
  FolderContents contents{hash_of_database_file(next_set_path(folder))};
  for (std::size_t node = 1; node <= sim::kMaxNodes; ++node)
    contents[node] = hash_of_database_file(database_path(folder, node));
  return contents;
}

FolderWriter::FolderWriter(std::string folder, storage::FolderLock lock, BeforeStep before_step)
    : folder_(std::move(folder)),
      lock_(std::move(lock)),
      before_step_(std::move(before_step)),
      contents_(contents_of_folder(folder_)) {}

Result<FolderWriter> FolderWriter::open(const std::string& folder, BeforeStep before_step) {
  std::error_code error;
  if (std::filesystem::create_directories(folder, error)) files::sync_folder_of(folder);
  if (error) return Error{Code::kIo, folder + ": cannot be created: " + error.message()};
  RAFT_TRY_ASSIGN(storage::FolderLock lock, storage::FolderLock::hold(folder));
  return FolderWriter(folder, std::move(lock), std::move(before_step));
}

int FolderWriter::step(const std::function<int()>& change) const {
  const int failure = before_step_ ? before_step_() : 0;
  return failure != 0 ? failure : change();
}

// The temporary file always has the same name, so kills do not fill the folder.
int FolderWriter::put_whole(const std::string& path,
                            const std::vector<std::string_view>& parts) const {
  const std::string place = next_set_path(folder_) + ".tmp";
  os::remove_file(place);
  files::Descriptor file(os::open_file(place, os::Opening::kNew));
  int failure = file ? 0 : errno;
  for (const std::string_view part : parts) {
    if (failure == 0) failure = step([&] { return files::write_all(file.get(), part); });
  }
  if (failure == 0) failure = step([&] { return os::sync_file(file.get()); });
  file = {};
  if (failure == 0) failure = step([&] { return os::rename_file(place, path); });
  if (failure != 0) os::remove_file(place);
  return failure;
}

int FolderWriter::patch(int file, std::string_view old, std::string_view image) const {
  const auto put = [&](std::size_t at, std::string_view bytes) {
    const int failure = os::seek_to(file, at);
    return failure != 0 ? failure : step([&] { return files::write_all(file, bytes); });
  };
  // Grow first. If the disk is full, the old database is then still whole.
  int failure = image.size() > old.size() ? put(old.size(), image.substr(old.size())) : 0;
  constexpr std::size_t kPage = storage::kChunkBytes;
  for (std::size_t at = 0; failure == 0 && at < std::min(old.size(), image.size()); at += kPage) {
    if (old.substr(at, kPage) != image.substr(at, kPage))
      failure = put(at, image.substr(at, kPage));
  }
  if (failure != 0 || image.size() >= old.size()) return failure;
  return step([&] { return os::cut_to(file, image.size()); });
}

int FolderWriter::remove_all(const std::vector<std::string>& paths) const {
  for (const std::string& path : paths) {
    const int failure = step([&] { return os::remove_file(path); });
    if (failure != 0 && failure != ENOENT) return failure;
  }
  return 0;
}

FolderWriter::Problem FolderWriter::check_unchanged(std::size_t node, std::uint64_t hash) const {
  if (hash == 0 || hash == contents_[node]) return std::nullopt;
  return words::phrase("Another program has changed {1}. Move it out of the folder.",
                       last_name_in(database_path(folder_, node)));
}

// An empty image removes the file.
FolderWriter::Problem FolderWriter::replace(std::size_t node, std::string_view image) {
  const std::string path = database_path(folder_, node);
  int failure = remove_all(journals_beside(path));
  if (failure == 0) failure = image.empty() ? remove_all({path}) : put_whole(path, {image});
  if (failure == 0) contents_[node] = image.empty() ? 0 : hash_of_database(image);
  return problem_of_writing(path, failure);
}

// Writes in place. A tool that has the file open would not see a new file of the same name, and on
// Windows it would prevent the renaming.
FolderWriter::Problem FolderWriter::update(std::size_t node, std::string image) {
  const std::string path = database_path(folder_, node);
  const std::optional<os::FileFacts> facts = os::facts_of(path);
  // Writing through a link would change a database elsewhere.
  if (!std::filesystem::is_regular_file(status_of_name(path)) || !facts || facts->names > 1 ||
      facts->size > storage::kMaxDatabaseBytes)
    return replace(node, image);
  const files::Descriptor file(os::open_file(path, os::Opening::kAnyPrivate));
  if (!file) return problem_of_writing(path, errno);
  storage::UpdateLock lock(file.get());
  if (!lock.keep_out_writers()) return problem_of_writing(path, EBUSY);
  std::string old;
  if (const int unread = files::read_all(file.get(), old, storage::kMaxDatabaseBytes))
    return problem_of_writing(path, unread);
  if (Problem changed = check_unchanged(node, hash_of_database(old))) return changed;
  storage::continue_change_counter(old, image);
  const std::vector<std::string> journals = journals_beside(path);
  if ((image != old || !journals.empty()) && !lock.keep_out_readers())
    return problem_of_writing(path, EBUSY);
  int failure = remove_all(journals);
  if (failure == 0) failure = patch(file.get(), old, image);
  lock.release();  // readers need not wait for the disk
  if (failure == 0) failure = step([&] { return os::sync_data(file.get()); });
  contents_[node] = failure == 0 ? hash_of_database(image) : hash_of_database_file(path);
  return problem_of_writing(path, failure);
}

FolderWriter::Problem FolderWriter::write(const DiskImages& images) {
  const FolderContents found = contents_of_folder(folder_);
  for (std::size_t node = 1; node <= sim::kMaxNodes; ++node) {
    if (Problem changed = check_unchanged(node, found[node])) return changed;
  }
  const std::string set = next_set_path(folder_), head = next_set_head(images);
  std::vector<std::string_view> parts{head};
  parts.insert(parts.end(), images.begin(), images.end());
  if (const int failure = put_whole(set, parts)) return problem_of_writing(folder_, failure);
  os::sync_folder(folder_);
  // From here on, the folder opens as the new set.
  Problem problem;
  for (std::size_t node = 1; node <= sim::kMaxNodes && !problem; ++node) {
    if (node <= images.size()) {
      problem = update(node, images[node - 1]);
    } else if (found[node] != 0) {
      problem = replace(node, {});
    }
  }
  os::sync_folder(folder_);
  if (!problem) problem = problem_of_writing(set, remove_all({set}));
  os::sync_folder(folder_);
  contents_.front() = hash_of_database_file(set);
  return problem;
}

Status finish_next_set(const std::string& folder) {
  if (!std::filesystem::exists(status_of_name(next_set_path(folder)))) return ok();
  RAFT_TRY_ASSIGN(FolderWriter writer, FolderWriter::open(folder));
  RAFT_TRY_ASSIGN(const std::optional<DiskImages> images, read_next_set(folder));
  if (!images) return ok();
  if (const auto problem = writer.write(*images))
    return Error{Code::kIo, folder + ": " + problem->english()};
  return ok();
}

}  // namespace session
