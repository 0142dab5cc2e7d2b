#include "app/simulation/session/journal.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>

#include "app/support/files/new_file.h"
#include "app/support/os/files.h"
#include "app/support/os/paths.h"
#include "app/support/os/system.h"

namespace session {
namespace {

constexpr double kSyncSeconds = 1;
constexpr double kFullSeconds = 60;  // the delay before we retry a run that was too large to store
constexpr const char* kEnding = ".raftrec";

bool is_at(int file, const std::string& path) {
  const std::optional<os::FileFacts> opened = os::facts_of(file), there = os::facts_of(path);
  return opened && there && opened->node == there->node && opened->device == there->device;
}

// Calls `make`, which opens a file and sets `path`, and locks that file. Retries if another program
// has deleted the file as an abandoned session. After a failure, errno is set.
files::Descriptor open_locked(const std::string& path, const std::function<int()>& make) {
  for (int tries = 0; tries < 100; ++tries) {
    files::Descriptor file(make());
    if (!file) return {};
    if (const int why = os::lock_file(file.get(), os::Locking::kAlone)) {
      // Without a lock, a second program would offer to recover this running session.
      os::remove_file(path);
      errno = why;
      return {};
    }
    if (is_at(file.get(), path)) return file;
  }
  errno = EBUSY;
  return {};
}

// Locks a journal if no running program holds it. Otherwise returns an empty descriptor.
files::Descriptor lock_abandoned(const std::string& path) {
  // A rewrite replaces the file and unlocks the old one. If we opened the old one, try again.
  for (int tries = 0; tries < 100; ++tries) {
    files::Descriptor file(os::open_file(path, os::Opening::kReadNoLink));
    if (!file || os::lock_file(file.get(), os::Locking::kSharedOrFail) != 0) break;
    if (is_at(file.get(), path)) return file;
  }
  return {};
}

}  // namespace

std::string journal_folder() {
  return os::state_folder().empty() ? "" : os::state_folder() + "/raftarium/sessions";
}

Journal::Journal(std::string path, files::Descriptor file, std::function<double()> seconds)
    : path_(std::move(path)), file_(std::move(file), 0, 0), seconds_(std::move(seconds)) {}

Journal::~Journal() { flush(true); }

Result<std::unique_ptr<Journal>> Journal::create(const std::string& folder,
                                                 std::function<double()> seconds) {
  if (folder.empty()) {
    return Error{Code::kIo,
                 "there is no home folder, so runs are not kept; a crash of "
                 "the program would lose them"};
  }
  RAFT_TRY(files::make_private_folder(folder));
  std::string path;
  files::Descriptor file = open_locked(path, [&] {
    path = folder + "/session-" + std::to_string(os::secret_number()) + kEnding;
    return os::open_file(path, os::Opening::kNewPrivate);
  });
  if (!file) {
    constexpr const char* kWhat = "no file can be made and locked in it, so runs are not kept";
    return Error{Code::kIo, files::io_error(folder, kWhat, errno).message};
  }
  files::sync_folder_of(path);
  return std::unique_ptr<Journal>(
      new Journal(std::move(path), std::move(file), std::move(seconds)));
}

bool Journal::append(std::string_view record, bool urgent) {
  if (!file_.is_open()) return true;
  if (!file_.add(record)) return false;
  flush(urgent);
  return true;
}

void Journal::pulse() { flush(false); }

void Journal::note_unwritten(int number) {
  problem_ = files::io_error(path_, "cannot be written", number).message +
             "; a crash of the program would lose what was done since";
}

void Journal::flush(bool sync) {
  if (!file_.is_open() || stale_) return;
  if (file_.waiting_bytes() > 0) {
    if (const int why = file_.write(); why != 0) return note_unwritten(why);
    unsynced_ = true;
  }
  const double now = seconds_();
  if (unsynced_ && (sync || now - synced_at_ >= kSyncSeconds)) {
    synced_at_ = now;
    if (const int why = os::sync_data(file_.descriptor())) {
      problem_ = files::io_error(path_, "cannot be stored", why).message;
      return;
    }
    unsynced_ = false;
  }
  problem_.clear();
}

bool Journal::rewrite(const Recording& recording) {
  if (!file_.is_open()) return true;
  if (full_since_ && seconds_() - *full_since_ < kFullSeconds) return false;
  full_since_.reset();
  const std::string bytes = encode_unfinished(recording);
  const auto records = count_records(bytes);
  if (!records) {
    full_since_ = seconds_();
    problem_ =
        "a crash of the program would lose what is done from now on: " + records.error().message;
    stale_ = true;
    return false;
  }
  const std::string temporary = path_ + ".new";
  files::Descriptor file = open_locked(
      temporary, [&temporary] { return os::open_file(temporary, os::Opening::kEmptyPrivate); });
  int failure = file ? files::write_all(file.get(), bytes) : errno;
  if (failure == 0) failure = os::sync_file(file.get());
  if (failure == 0) failure = os::rename_file(temporary, path_);
  if (failure != 0) {
    note_unwritten(failure);
    os::remove_file(temporary);
    stale_ = true;
    return false;
  }
  file_ = RecordFile(std::move(file), bytes.size(), *records);
  files::sync_folder_of(path_);
  unsynced_ = false;
  stale_ = false;
  problem_.clear();
  return true;
}

void Journal::remove() {
  if (!file_.is_open()) return;
  os::remove_file(path_);
  file_.close();
}

bool is_worth_offering(const LeftBehind& session) {
  return session.problem.empty() && session.commands + session.marks > 0;
}

std::vector<LeftBehind> left_behind(const std::string& folder) {
  namespace fs = std::filesystem;
  std::vector<std::pair<fs::file_time_type, LeftBehind>> found;
  std::error_code ignored;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, ignored)) {
    const std::string path = os::text_of(entry.path());
    const std::string name = entry.path().filename().string();
    if (!name.starts_with("session-")) continue;
    const files::Descriptor journal = lock_abandoned(path);
    if (!journal) continue;
    if (entry.path().extension() != kEnding || entry.file_size(ignored) == 0) {
      // The file is empty, or is the temporary file of an interrupted rewrite. Nothing is lost.
      fs::remove(entry.path(), ignored);
      continue;
    }
    LeftBehind session;
    session.path = path;
    const auto loaded = read_recording(path);
    if (loaded) {
      const Recording& recording = loaded->recording;
      session.title = recording.title;
      session.branches = recording.branches();
      session.at = end_position(recording.branch(recording.active));
      for (std::size_t i = 0; i < recording.branches(); ++i) {
        session.commands += recording.branch(i).commands.size();
        session.marks += recording.branch(i).marks.size();
      }
    } else {
      session.problem = loaded.error().message;
    }
    found.emplace_back(entry.last_write_time(ignored), std::move(session));
  }
  std::stable_sort(found.begin(), found.end(),
                   [](const auto& a, const auto& b) { return a.first > b.first; });
  std::vector<LeftBehind> out;
  for (auto& [time, session] : found) out.push_back(std::move(session));
  return out;
}

}  // namespace session
