// The recording of a session while it grows; what is added goes to the journal as well.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "app/simulation/session/recording.h"

namespace session {

// Where a session leaves what must survive the program (journal.h).
class JournalSink {
 public:
  virtual ~JournalSink() = default;
  // One record goes behind what is there. `urgent`: somebody acted. False: there is no room for it;
  // rewrite() may make some.
  virtual bool append(std::string_view record, bool urgent) = 0;
  // Replaces all. False: it could not; what is there is of an earlier time, and nothing may go
  // behind it.
  virtual bool rewrite(const Recording& recording) = 0;
  // Asked behind each event: whether something that was told of the run is to leave the program
  // now. Then the position comes as a record, and behind it tell().
  virtual bool is_to_tell() { return false; }
  virtual void tell() {}
};

class RecordLog {
 public:
  const Recording& get() const { return recording_; }
  // For changes that the journal does not see: those behind which rewrite() is called, and ends.
  Recording& edit() { return recording_; }

  void add(std::size_t branch, RecordedCommand command);
  void add(std::size_t branch, DigestMark digest);
  void add(std::size_t branch, Mark mark);  // where it belongs in time
  // A new branch, which becomes the active one.
  void add_branch(Branch branch);
  // How far the active branch has come.
  void reached(const sim::Position& at);
  // Both as JournalSink has them.
  bool is_to_tell() const { return journal_ != nullptr && journal_->is_to_tell(); }
  void tell() { journal_->tell(); }
  void rewrite();

  void set_journal(JournalSink* journal);

  // Counts what somebody did: commands, marks, names and deletions of branches. Time that passes is
  // no work of anybody.
  std::uint64_t work() const { return work_; }
  void count_work() { ++work_; }

 private:
  // A record that is in the recording by now.
  void write(std::size_t branch, std::string_view record, bool urgent);

  Recording recording_;
  JournalSink* journal_ = nullptr;             // not owned
  std::optional<std::size_t> journal_branch_;  // that the last record belongs to
  std::size_t journal_answers_ = 0;            // of the nodes' own program, that it has
  bool stale_ = false;                         // the journal could not be rewritten
  std::uint64_t work_ = 0;
};

}  // namespace session
