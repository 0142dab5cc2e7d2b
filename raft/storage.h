// The interface through which the core reads its stored state. The core never writes to storage;
// the server does (kv/server.h).
#pragma once

#include <compare>
#include <optional>
#include <vector>

#include "raft/message.h"
#include "raft/mistakes.h"
#include "raft/result.h"

namespace raft {

// Where a log ends.
struct LogEnd {
  Index index;
  Term term;
  // The more up-to-date log compares as greater (paper section 5.4.1).
  friend constexpr auto operator<=>(const LogEnd& a, const LogEnd& b) {
    return a.term != b.term ? a.term <=> b.term : a.index <=> b.index;
  }
  bool operator==(const LogEnd&) const = default;
};

// Decides when a damaged log is whole again, for the core and for the store. The log ended at
// `lost`, and a leader has now sent the entry or snapshot `reached`. The log is whole at the lost
// index, or with an entry of a higher term: then that leader's log lacks the other lost entries.
inline bool ends_damage(LogEnd lost, LogEnd reached, const MistakeSet& mistakes = {}) {
  if (mistakes.has(Mistake::kDamageEndsAtLostTerm)) return reached >= lost;
  return reached.index >= lost.index || reached.term > lost.term;
}

struct InitialState {
  HardState hard_state;  // commit: max(stored commit, applied, snapshot index)
  ConfState config;
  // Set if disk damage has destroyed entries: the log used to end here. Storage then offers only
  // the entries before the first damaged one, and the commit and applied indexes may lie beyond
  // them.
  std::optional<LogEnd> lost_end = {};
  LogEnd applied = {};  // with lost_end: the last applied entry, if the storage knows it
};

// Holds the entries [first_index, last_index], and knows the term of first_index - 1 from the
// snapshot. After a disk failure, reads may return kCorruption or kIo; the core then halts.
class Storage {
 public:
  virtual ~Storage() = default;
  virtual Result<InitialState> initial_state() const = 0;
  // Returns the entries in [first, end) that fit in `max_bytes` when encoded, but at least one.
  // Errors: kNotFound if `first` was compacted, kUnavailable if end > last_index + 1.
  virtual Result<std::vector<EntryPtr>> entries(Index first, Index end,
                                                std::uint64_t max_bytes) const = 0;
  // Errors: the same as for entries().
  virtual Result<Term> term(Index index) const = 0;
  virtual Index first_index() const = 0;
  virtual Index last_index() const = 0;  // first_index() - 1 if there is no entry
  // Errors: kUnavailable if no snapshot is ready yet; the core asks again later.
  virtual Result<SnapshotPtr> snapshot() const = 0;
};

}  // namespace raft
