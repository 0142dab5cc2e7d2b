// Helpers for databases in plain files. Other programs, such as SQLite's shell, may use these files
// at the same time, so the helpers follow SQLite's locking rules.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "raft/message.h"
#include "raft/result.h"

namespace storage {

// Called when a run has waited a second for another program's lock on `file`. The run continues
// once the lock is released. May be null.
using TellWaiting = void (*)(const std::string& file);
void tell_waiting(TellWaiting told);

// Holds a read lock on the file. Do not use it on a database that this process has open: closing
// the file would release SQLite's own locks.
class DatabaseLook {
 public:
  // Waits up to half a second for a running transaction. Errors: kUnavailable if another program
  // keeps the file locked. Other problems show when the caller reads the file.
  static Result<DatabaseLook> look(const std::string& file);
  ~DatabaseLook();
  DatabaseLook(DatabaseLook&& other) noexcept : file_(std::exchange(other.file_, -1)) {}
  DatabaseLook& operator=(DatabaseLook&&) = delete;

  // True if no program is writing. A journal next to the file is then left from a crash.
  bool nobody_writes() const;

 private:
  explicit DatabaseLook(int file) : file_(file) {}
  int file_;  // -1: no lock
};

// Tells SQLite that no second thread will ever use it, which saves its locks. It has no effect once
// a database has been opened.
void promise_one_thread();
// The same for SQLite's count of its memory. The limit for strangers' files then no longer holds.
void stop_counting_memory();

// Returns the database with the journal's transaction rolled back. Errors: kCorruption.
Result<std::string> rolled_back(std::string_view database, std::string_view journal);

// Finds the members with which a node starts if it has no database, but other nodes have.
class NewestMembers {
 public:
  // Takes the members of one database. In a joint configuration, outgoing voters count as voters.
  void add(std::uint64_t conf_version, const raft::ConfState& config);
  const std::optional<raft::ConfState>& members() const { return members_; }

 private:
  std::uint64_t conf_version_ = 0;
  std::optional<raft::ConfState> members_;
};

// Returns the members in the newest readable database of the folder, or nullopt if none is
// readable.
std::optional<raft::ConfState> members_in(const std::string& folder, std::uint64_t nodes_most);

}  // namespace storage
