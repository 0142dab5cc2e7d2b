#include "app/teaching/progress/file_store.h"

#include <cerrno>
#include <chrono>
#include <filesystem>
#include <thread>

#include "app/simulation/session/journal.h"
#include "app/support/files/new_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/files.h"
#include "app/support/os/paths.h"
#include "app/teaching/progress/text.h"

namespace progress {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMostAside = 20;

// An exclusive lock, held from wait() until this object is destroyed. It uses a separate lock file,
// because each write replaces the data file.
class Turn {
 public:
  explicit Turn(const std::string& path) : file_(os::open_file(path, os::Opening::kAnyPrivate)) {}

  // Takes the lock. Returns false if another program holds it for much longer than a write takes.
  bool wait() const {
    constexpr int kTries = 300;
    constexpr std::chrono::milliseconds kBetween{10};
    for (int i = 0; i < kTries; ++i) {
      // If the file system has no locks, continue and assume that only one window is open.
      if (!file_ || os::lock_file(file_.get(), os::Locking::kAloneOrFail) != EWOULDBLOCK)
        return true;
      std::this_thread::sleep_for(kBetween);
    }
    return false;
  }

 private:
  files::Descriptor file_;
};

Status write_private(const std::string& path, const std::string& text) {
  RAFT_TRY_ASSIGN(files::NewFile file, files::NewFile::begin(path));
  if (const int failure = os::keep_from_others(file.descriptor()))
    return files::io_error(path, "cannot be kept from others", failure);
  RAFT_TRY(file.write(text));
  return file.finish();
}

Status remove(const std::string& path) {
  std::error_code error;
  fs::remove(path, error);
  if (!error) return ok();
  return Error{Code::kIo, path + ": cannot be deleted: " + error.message()};
}

}  // namespace

std::string learning_path() {
  const std::string sessions = session::journal_folder();
  if (sessions.empty()) return "";
  return os::text_of(fs::path(sessions).parent_path() / "learning.jsonl");
}

Result<std::string> FileStore::read() {
  std::error_code error;
  if (!fs::exists(path_, error)) return std::string();
  return files::read_file(path_, kMostBytes);
}

Status FileStore::change(const Make& make) {
  RAFT_TRY(files::make_private_folder(os::text_of(fs::path(path_).parent_path())));
  const Turn turn(files::with_tail(path_, ".lock"));
  if (!turn.wait()) {
    return Error{
        Code::kUnavailable,
        path_ +
            ": another program is writing it; your progress will be saved with the next change"};
  }
  RAFT_TRY_ASSIGN(const std::string before, read());
  RAFT_TRY_ASSIGN(const std::string text, make(before));
  if (text == before) return ok();
  return text.empty() ? remove(path_) : write_private(path_, text);
}

std::string FileStore::aside(std::size_t number) const {
  return files::with_mark(path_, number < 2 ? ".damaged" : ".damaged-" + std::to_string(number));
}

Status FileStore::set_aside(const std::string& damaged) {
  std::error_code error;
  for (std::size_t i = 1; i <= kMostAside; ++i) {
    if (!fs::exists(aside(i), error)) return write_private(aside(i), damaged);
    const auto there = files::read_file(aside(i), kMostBytes);
    if (there && *there == damaged) return ok();
  }
  return Error{
      Code::kIo,
      path_ + ": is damaged, and " + std::to_string(kMostAside) +
          " damaged copies are in its folder; delete those, so that progress can be saved"};
}

Status FileStore::forget_set_aside() {
  for (std::size_t i = 1; i <= kMostAside; ++i) RAFT_TRY(remove(aside(i)));
  return ok();
}

std::string FileStore::stamp() {
  const std::optional<os::FileFacts> now = os::facts_of(path_);
  if (!now) return "";
  return std::to_string(now->node) + " " + std::to_string(now->size) + " " +
         std::to_string(now->written);
}

}  // namespace progress
