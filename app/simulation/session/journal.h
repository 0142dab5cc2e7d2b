// The journal lets a session survive a crash of the program. Each running session is written to its
// own file in the user's state folder. The file is a recording without an end record
// (docs/formats.md). It is locked while the program runs, and removed when the session closes
// normally.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/simulation/session/record_file.h"
#include "app/simulation/session/record_log.h"
#include "raft/result.h"

namespace session {

// Returns raftarium/sessions in os::state_folder(). Empty if there is no home folder.
std::string journal_folder();

class Journal : public JournalSink {
 public:
  // Creates a new file in the folder, and the folder if needed. `seconds` is a monotonic clock.
  // Errors: kIo, naming the folder or file. The program can run without a journal.
  static Result<std::unique_ptr<Journal>> create(const std::string& folder,
                                                 std::function<double()> seconds);
  // Closes the file and keeps it.
  ~Journal() override;
  Journal(const Journal&) = delete;
  Journal& operator=(const Journal&) = delete;

  // An urgent record is on the disk when this returns. Other records are synced about once a
  // second. Returns false if the file would become too large for read_recording().
  bool append(std::string_view record, bool urgent) override;
  // Replaces the file atomically. Returns false if that fails or the new file would be too long. In
  // the latter case the old file stays readable, and no rewrite is tried for a minute.
  bool rewrite(const Recording& recording) override;
  // Retries failed writes, and syncs if a sync is due.
  void pulse();
  // Deletes the file when the session closes normally.
  void remove();

  const std::string& path() const { return path_; }
  // Why some data is not on the disk. Empty if all of it is.
  const std::string& problem() const { return problem_; }

 private:
  Journal(std::string path, files::Descriptor file, std::function<double()> seconds);
  void flush(bool sync);
  void note_unwritten(int number);  // `number` is the errno

  std::string path_;
  RecordFile file_;
  std::function<double()> seconds_;
  std::optional<double> full_since_;  // when the run was found too long for a file
  double synced_at_ = 0;
  bool unsynced_ = false;
  bool stale_ = false;  // the last rewrite failed
  std::string problem_;
};

// A session whose program ended without closing it.
struct LeftBehind {
  std::string path;
  std::uint64_t commands = 0;
  std::uint64_t marks = 0;
  sim::Position at;
  std::size_t branches = 1;
  std::string title;
  std::string problem;  // why it cannot be read; empty if it can
};

// True if the session can be read, and the user did something in it.
bool is_worth_offering(const LeftBehind& session);

// Lists the sessions whose program is not running, newest first. Deletes empty files.
std::vector<LeftBehind> left_behind(const std::string& folder);

}  // namespace session
