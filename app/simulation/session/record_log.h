// Holds the recording of a running session, and copies each new record to the journal.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "app/simulation/session/recording.h"

namespace session {

// Receives the records that must survive a crash of the program (journal.h).
class JournalSink {
 public:
  virtual ~JournalSink() = default;
  // Appends one record. `urgent` marks an action of the user. Returns false if there is no room;
  // rewrite() may make some.
  virtual bool append(std::string_view record, bool urgent) = 0;
  // Replaces all records. If it returns false, the content is outdated and nothing may be appended.
  virtual bool rewrite(const Recording& recording) = 0;
  // A sink may delay printing until it has stored the events that the output describes. The session
  // calls output_is_due() after each event. If that returns true, the session appends its position
  // and then calls tell(), which prints the output.
  virtual bool output_is_due() { return false; }
  virtual void tell() {}
};

class RecordLog {
 public:
  const Recording& get() const { return recording_; }
  // Changes made through edit() do not reach the journal. Call rewrite() afterwards, unless you
  // changed only the end of a branch, which journals do not store.
  Recording& edit() { return recording_; }

  void add(std::size_t branch, RecordedCommand command);
  void add(std::size_t branch, DigestMark digest);
  void add(std::size_t branch, Mark mark);  // inserts it in the order of time
  // Adds a branch and makes it the active one.
  void add_branch(Branch branch);
  // Records how far the active branch has run.
  void reached(const sim::Position& at);
  // Replaces the journal's content with the whole recording.
  void rewrite();

  JournalSink* journal() const { return journal_; }
  void set_journal(JournalSink* journal);

  // Counts the user's changes: commands, marks, and renamed or deleted branches. Passing time does
  // not count.
  std::uint64_t work() const { return work_; }
  void count_work() { ++work_; }

 private:
  // Sends a record to the journal. The recording must already contain it.
  void write(std::size_t branch, std::string_view record, bool urgent);

  Recording recording_;
  JournalSink* journal_ = nullptr;             // not owned
  std::optional<std::size_t> journal_branch_;  // the branch of the journal's last record
  std::size_t journal_answers_ = 0;            // how many calls to the user's program are stored
  bool stale_ = false;                         // the journal could not be rewritten
  std::uint64_t work_ = 0;
};

}  // namespace session
