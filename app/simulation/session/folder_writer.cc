#include "app/simulation/session/folder_writer.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <utility>

#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/set_aside.h"
#include "app/support/files/descriptor.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/files.h"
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

struct FoundFile {
  std::uint64_t hash = 0;  // see FolderContents
  std::string bytes{};
};

FoundFile find_file_at(const std::string& path) {
  constexpr std::uint64_t kUnreadable = 1;
  if (!std::filesystem::exists(status_of_name(path))) return {};
  Result<std::string> bytes = files::read_file(path, storage::kMaxDatabaseBytes);
  if (!bytes) return {kUnreadable};
  return {hash_of_database(*bytes), *std::move(bytes)};
}

// A link does not count: writing through it would change a database elsewhere.
bool can_be_patched(const std::string& path) {
  const std::optional<os::FileFacts> facts = os::facts_of(path);
  return std::filesystem::is_regular_file(status_of_name(path)) && facts && facts->names <= 1 &&
         facts->size <= storage::kMaxDatabaseBytes;
}

// Returns the errno with which patching the file would fail now, or 0. It releases the locks again,
// so that readers need not wait while `next-set` is written.
int obstacle_to_patching(const std::string& path) {
  if (!can_be_patched(path)) return 0;
  const files::Descriptor file(os::open_file(path, os::Opening::kWrite));
  if (!file) return errno;
  storage::UpdateLock lock(file.get());
  return lock.keep_out_writers() && lock.keep_out_readers() ? 0 : EBUSY;
}

bool has_image(const std::string& path, std::string_view bytes, std::string image) {
  storage::continue_change_counter(bytes, image);
  return bytes == image && std::filesystem::is_regular_file(status_of_name(path)) &&
         journals_beside(path).empty();
}

FolderWriter::Problem problem_of_writing(const std::string& path, int failure) {
  if (failure == 0) return std::nullopt;
  if (os::means_no_room(failure))
    return words::phrase("The folder's disk is full. Free some space.");
  if (failure == EBUSY)
    return words::phrase("Another program has locked {1}. Close it there.", file_names({path}));
  return words::phrase("Cannot write {1}: {2}.", path, os::error_text(failure));
}

}  // namespace

std::string path_in_folder(const std::string& folder, std::size_t place) {
  return place == 0 ? next_set_path(folder) : database_path(folder, place);
}

FolderContents contents_of_folder(const std::string& folder) {
  FolderContents contents{};
  for (std::size_t place = 0; place < contents.size(); ++place)
    contents[place] = find_file_at(path_in_folder(folder, place)).hash;
  return contents;
}

struct FolderWriter::Plan {
  ReplacedFiles replaced;
  std::vector<std::size_t> due;  // the nodes whose files differ, and can be written
  Problem obstacle;              // why another file cannot be written
  bool has_next_set = false;
};

FolderWriter::FolderWriter(std::string folder, storage::FolderLock lock, BeforeStep before_step)
    : folder_(std::move(folder)),
      lock_(std::move(lock)),
      before_step_(std::move(before_step)),
      contents_(contents_of_folder(folder_)),
      inherits_set_(contents_.front() != 0) {}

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
                       file_names({path_in_folder(folder_, node)}));
}

FolderWriter::Problem FolderWriter::make_plan(const DiskImages& images, Plan& plan) const {
  const std::uint64_t next_set = find_file_at(next_set_path(folder_)).hash;
  if (Problem changed = check_unchanged(0, next_set)) return changed;
  plan.has_next_set = next_set != 0;
  for (std::size_t node = 1; node <= sim::kMaxNodes; ++node) {
    const std::string path = database_path(folder_, node);
    const FoundFile file = find_file_at(path);
    if (Problem changed = check_unchanged(node, file.hash)) return changed;
    plan.replaced[node - 1] = page_sums(file.bytes);
    if (node > images.size() ? file.hash == 0 : has_image(path, file.bytes, images[node - 1]))
      continue;
    const Problem obstacle = problem_of_writing(path, obstacle_to_patching(path));
    if (!obstacle) plan.due.push_back(node);
    if (!plan.obstacle) plan.obstacle = obstacle;
  }
  return std::nullopt;
}

FolderWriter::Problem FolderWriter::save_doubtful_files() {
  if (!inherits_set_) return std::nullopt;
  if (const auto set = read_next_set(folder_); set && *set) {
    const Result<std::string> saved = copy_aside(folder_, (*set)->doubtful);
    if (!saved) return words::Phrase::as_is(saved.error().message + ".");
  }
  inherits_set_ = false;
  return std::nullopt;
}

FolderWriter::Problem FolderWriter::put_next_set(const DiskImages& images,
                                                 const ReplacedFiles& replaced) {
  const std::string set = next_set_path(folder_), head = next_set_head(images, replaced);
  std::vector<std::string_view> parts{head};
  parts.insert(parts.end(), images.begin(), images.end());
  if (const int failure = put_whole(set, parts)) return problem_of_writing(folder_, failure);
  os::sync_folder(folder_);
  return std::nullopt;
}

// An empty image removes the file.
FolderWriter::Problem FolderWriter::replace(std::size_t node, std::string_view image) {
  const std::string path = database_path(folder_, node);
  const bool was_removed = contents_[node] != 0 && !std::filesystem::exists(status_of_name(path));
  int failure = remove_all(journals_beside(path));
  if (failure == 0) failure = image.empty() ? remove_all({path}) : put_whole(path, {image});
  if (failure == 0) contents_[node] = image.empty() ? 0 : hash_of_database(image);
  if (failure == 0 && was_removed) ++restored_;
  return problem_of_writing(path, failure);
}

// Writes in place. A tool that has the file open would not see a new file of the same name, and on
// Windows it would prevent the renaming.
FolderWriter::Problem FolderWriter::update(std::size_t node, std::string image) {
  const std::string path = database_path(folder_, node);
  if (!can_be_patched(path)) return replace(node, image);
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
  contents_[node] = failure == 0 ? hash_of_database(image) : find_file_at(path).hash;
  return problem_of_writing(path, failure);
}

FolderWriter::Problem FolderWriter::write(const DiskImages& images, bool last) {
  Plan plan;
  if (Problem changed = make_plan(images, plan)) return changed;
  if (plan.obstacle && !last) return plan.obstacle;
  if (!plan.obstacle && plan.due.empty() && !plan.has_next_set) return std::nullopt;
  if (Problem unsaved = save_doubtful_files()) return unsaved;
  if (Problem unwritten = put_next_set(images, plan.replaced)) return unwritten;
  // From here on, the folder opens as the new set.
  Problem problem;
  for (const std::size_t node : plan.due) {
    problem = node <= images.size() ? update(node, images[node - 1]) : replace(node, {});
    if (problem) break;
    plan.replaced[node - 1] = kAlreadyReplaced;
  }
  os::sync_folder(folder_);
  if (!problem) problem = plan.obstacle;
  const std::string set = next_set_path(folder_);
  if (!problem) {
    problem = problem_of_writing(set, remove_all({set}));
    os::sync_folder(folder_);
  } else if (last) {
    // Note which files are done, or a backup of them would pass for the files to be replaced. If
    // that fails, the earlier `next-set` stays.
    put_next_set(images, plan.replaced);
  }
  contents_.front() = find_file_at(set).hash;
  return problem;
}

Status finish_next_set(const std::string& folder) {
  if (!std::filesystem::exists(status_of_name(next_set_path(folder)))) return ok();
  RAFT_TRY_ASSIGN(FolderWriter writer, FolderWriter::open(folder));
  RAFT_TRY_ASSIGN(const std::optional<NextSet> set, read_next_set(folder));
  if (!set) return ok();
  if (!set->foreign.empty()) return trouble_of(*set).error_in(folder);
  if (const auto problem = writer.write(set->images))
    return Error{Code::kIo, folder + ": " + problem->english()};
  return ok();
}

}  // namespace session
