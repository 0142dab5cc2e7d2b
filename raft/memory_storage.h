// A raft::Storage in memory, for tests, bare cores and benchmarks. Copies are cheap, since they
// share chunks. A write takes effect at once; to simulate a slow disk, delay the call.
#pragma once

#include <vector>

#include "raft/entry_list.h"
#include "raft/storage.h"

namespace raft {

class MemoryStorage : public Storage {
 public:
  MemoryStorage() = default;
  // Returns an empty storage for a cluster with these voters, which must be ascending.
  static MemoryStorage with_voters(std::vector<NodeId> voters);

  Result<InitialState> initial_state() const override;
  Result<std::vector<EntryPtr>> entries(Index first, Index end,
                                        std::uint64_t max_bytes) const override;
  Result<Term> term(Index index) const override;
  Index first_index() const override { return log_.first_index(); }
  Index last_index() const override { return log_.last_index(); }
  Result<SnapshotPtr> snapshot() const override;

  void set_hard_state(const HardState& hard_state) { hard_state_ = hard_state; }
  void set_config(ConfState config) { config_ = std::move(config); }
  // Replaces what is stored from the first entry's index on. Entries that are compacted already are
  // skipped. Errors: kInvalidArgument if it would leave a gap.
  Status append(const std::vector<EntryPtr>& entries);
  // Replaces the whole log. Errors: kInvalidArgument if the snapshot is older than the stored one.
  Status apply_snapshot(SnapshotPtr snapshot);
  // Records a snapshot of the state machine at `index`, and keeps the log. Errors: kNotFound if it
  // is not newer than the last snapshot, kUnavailable if `index` is past the end of the log.
  Status create_snapshot(Index index, ConfState config, std::string data);
  // Drops the entries up to and including `index`. Errors: kNotFound if they are already gone,
  // kUnavailable if `index` is past the end of the log.
  Status compact(Index index);

  const HardState& hard_state() const { return hard_state_; }
  const EntryList& log() const { return log_; }

 private:
  HardState hard_state_;
  ConfState config_;
  SnapshotPtr snapshot_;  // null until there is a snapshot
  Term truncated_term_;   // the term of the entry just before the log
  EntryList log_;
};

}  // namespace raft
