#include "app/simulation/session/journal.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>

#include "app/support/files/new_file.h"
#include "os/files.h"

namespace session {
namespace {

constexpr double kSyncSeconds = 1;
constexpr double kFullSeconds = 60;  // the wait before retrying a run that was too long
constexpr const char* kEnding = ".raftrec";

Error failed(const std::string& path, const std::string& what) {
  return {Code::kIo, path + ": " + what + ": " + std::strerror(errno)};
}

bool is_at(int file, const std::string& path) {
  struct stat opened = {};
  struct stat there = {};
  return ::fstat(file, &opened) == 0 && ::stat(path.c_str(), &there) == 0 &&
         opened.st_ino == there.st_ino && opened.st_dev == there.st_dev;
}

// Opens and locks a file. `make` opens it and sets `path`. Another program that looks for abandoned
// sessions may lock and delete it first, so this retries. Returns -1 and sets errno on failure.
int open_locked(const std::string& path, const std::function<int()>& make) {
  for (int tries = 0; tries < 100; ++tries) {
    const int file = make();
    if (file < 0) return -1;
    int locked = -1;
    while ((locked = ::flock(file, LOCK_EX)) != 0 && errno == EINTR) {
    }
    if (locked == 0 && is_at(file, path)) return file;
    const int why = errno;
    ::close(file);
    if (locked != 0) {
      // Without a lock, a second program would offer to recover this running session.
      ::unlink(path.c_str());
      errno = why;
      return -1;
    }
  }
  errno = EBUSY;
  return -1;
}

// Locks a journal that no program holds. A program that is just creating it has to wait.
class Abandoned {
 public:
  explicit Abandoned(const std::string& path) {
    // A rewrite replaces the file and unlocks the old one. If we opened the old one, try again.
    for (int tries = 0; tries < 100; ++tries) {
      const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
      if (file < 0) return;
      const bool held = ::flock(file, LOCK_SH | LOCK_NB) != 0;
      if (!held && is_at(file, path)) {
        file_ = file;
        return;
      }
      ::close(file);
      if (held) return;
    }
  }
  ~Abandoned() {
    if (file_ >= 0) ::close(file_);
  }
  Abandoned(const Abandoned&) = delete;
  Abandoned& operator=(const Abandoned&) = delete;
  explicit operator bool() const { return file_ >= 0; }

 private:
  int file_ = -1;
};

void sync_folder(const std::string& path) {
  const std::string folder = std::filesystem::path(path).parent_path().string();
  const int descriptor = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (descriptor < 0) return;
  (void)::fsync(descriptor);
  ::close(descriptor);
}

}  // namespace

std::string journal_folder() {
  const char* state = std::getenv("XDG_STATE_HOME");
  // The XDG specification says to ignore relative paths.
  if (state != nullptr && state[0] == '/') return std::string(state) + "/raftarium/sessions";
  const char* home = std::getenv("HOME");
  if (home == nullptr || home[0] != '/') return "";
  return std::string(home) + "/.local/state/raftarium/sessions";
}

Journal::Journal(std::string path, int file, std::function<double()> seconds)
    : path_(std::move(path)), file_(file, 0, 0), seconds_(std::move(seconds)) {}

Journal::~Journal() { flush(true); }

Result<std::unique_ptr<Journal>> Journal::create(const std::string& folder,
                                                 std::function<double()> seconds) {
  if (folder.empty()) {
    return Error{Code::kIo,
                 "there is no home folder, so that sessions are not kept; a crash of "
                 "the program would lose them"};
  }
  RAFT_TRY(files::make_private_folder(folder));
  std::string path;
  const int file = open_locked(path, [&] {
    path = folder + "/session-XXXXXX" + kEnding;
    return ::mkostemps(path.data(), static_cast<int>(std::strlen(kEnding)), O_CLOEXEC);
  });
  if (file < 0)
    return failed(folder, "no file can be made and locked in it, so that sessions are not kept");
  sync_folder(path);
  return std::unique_ptr<Journal>(new Journal(std::move(path), file, std::move(seconds)));
}

bool Journal::append(std::string_view record, bool urgent) {
  if (!file_.is_open()) return true;
  if (!file_.add(record)) return false;
  flush(urgent);
  return true;
}

void Journal::pulse() { flush(false); }

void Journal::flush(bool sync) {
  if (!file_.is_open() || stale_) return;
  if (file_.waits()) {
    if (const int why = file_.write(); why != 0) {
      errno = why;
      problem_ = failed(path_, "cannot be written").message +
                 "; a crash of the program would lose what was done since";
      return;
    }
    unsynced_ = true;
  }
  const double now = seconds_();
  if (unsynced_ && (sync || now - synced_at_ >= kSyncSeconds)) {
    synced_at_ = now;
    if (os::sync_data(file_.descriptor()) != 0) {
      problem_ = failed(path_, "cannot be stored").message;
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
  const int file = open_locked(temporary, [&temporary] {
    return ::open(temporary.c_str(), O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  });
  const bool stored = file >= 0 && write_at(file, bytes, 0) == 0 && ::fsync(file) == 0 &&
                      ::rename(temporary.c_str(), path_.c_str()) == 0;
  if (!stored) {
    problem_ = failed(path_, "cannot be written").message +
               "; a crash of the program would lose what was done since";
    if (file >= 0) ::close(file);
    ::unlink(temporary.c_str());
    stale_ = true;
    return false;
  }
  file_ = RecordFile(file, bytes.size(), *records);
  sync_folder(path_);
  unsynced_ = false;
  stale_ = false;
  problem_.clear();
  return true;
}

void Journal::remove() {
  if (!file_.is_open()) return;
  ::unlink(path_.c_str());
  file_.close();
}

const LeftBehind* worth_offering(const std::vector<LeftBehind>& sessions) {
  const auto found = std::find_if(sessions.begin(), sessions.end(), [](const LeftBehind& session) {
    return session.problem.empty() && session.commands + session.marks > 0;
  });
  return found == sessions.end() ? nullptr : &*found;
}

std::vector<LeftBehind> left_behind(const std::string& folder) {
  namespace fs = std::filesystem;
  std::vector<std::pair<fs::file_time_type, LeftBehind>> found;
  std::error_code ignored;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, ignored)) {
    const std::string path = entry.path().string();
    const std::string name = entry.path().filename().string();
    if (name.rfind("session-", 0) != 0) continue;
    const Abandoned journal(path);
    if (!journal) continue;
    if (entry.path().extension() != kEnding || entry.file_size(ignored) == 0) {
      // This is left from an interrupted rewrite. The file that it should have replaced still
      // exists.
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
