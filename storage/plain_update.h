// Lets a program overwrite a database in a plain file without SQLite, while SQLite's tools have the
// file open.
#pragma once

#include <string>
#include <string_view>

#include "storage/database_locks.h"

namespace storage {

// The bytes of a file that SQLite locks (see its "File Locking And Concurrency"). A writer locks
// the reserved byte, then the pending byte while readers finish, and then all shared bytes.
inline constexpr ByteRange kPendingByte{0x40000000}, kReservedByte{kPendingByte.first + 1},
    kSharedBytes{kPendingByte.first + 2, 510};

class UpdateLock {
 public:
  // `file` is open for writing, and must outlive the lock.
  explicit UpdateLock(int file) : file_(file) {}
  ~UpdateLock() { release(); }
  UpdateLock(const UpdateLock&) = delete;
  UpdateLock& operator=(const UpdateLock&) = delete;

  // Each waits a moment for other programs, and returns false if they keep their lock.
  bool keep_out_writers() { return take(kReservedByte); }
  bool keep_out_readers() { return take(kSharedBytes); }
  void release() const;

 private:
  bool take(ByteRange range) const;

  int file_;
};

// A reader trusts its cached pages while the file's change counter stays the same, and another
// branch of a run can have the same counter. So this gives `image` a higher counter than `old`, or
// the same one if nothing else differs.
void continue_change_counter(std::string_view old, std::string& image);

// Returns the database, or its first page, with a counter of 0.
std::string without_change_counter(std::string_view database);

}  // namespace storage
