// The log as the core sees it. All entries stay in memory, shared with storage and messages, so
// reading the log cannot fail. The core reads the stored log only at the start. Later it asks
// storage only for snapshots and for the first index after compaction.
//
// The log has up to four parts, in this order:
//
//   compacted       before first_index(); a snapshot has replaced these entries
//   durable         up to durable()
//   being written   up to handed_out(); a Ready has "handed them out" to the caller
//   new             up to last_index()
//
// A Ready also hands out entries for applying, up to applying(). They are committed and durable:
// applied() <= applying() <= committed() <= last_index(). Only a damaged log ends earlier.
#pragma once

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "raft/config.h"
#include "raft/entry_list.h"
#include "raft/storage.h"

namespace raft {

class RaftLog {
 public:
  // Reads the stored log. `applied` is the last entry that the state machine has applied. Errors:
  // kCorruption if the stored state contradicts itself, and any error of storage.
  static Result<RaftLog> load(const Storage& storage, const HardState& hard_state, Index applied,
                              std::optional<LogEnd> lost_end = {});
  // Switches to another storage with the same content.
  void rebind(const Storage& storage) { storage_ = &storage; }
  const Storage& storage() const { return *storage_; }

  // Returns the first index in memory or the first index in storage, whichever is higher. Storage
  // may have compacted more than the log in memory, and the log in memory may start at a snapshot
  // that is not durable yet.
  Index first_index() const { return std::max(entries_.first_index(), storage_->first_index()); }
  Index last_index() const { return entries_.last_index(); }
  Term last_term() const { return term_or_zero(last_index()); }
  Index committed() const { return committed_; }
  Index applying() const { return applying_; }
  Index applied() const { return applied_; }
  Index durable() const { return durable_; }
  const SnapshotPtr& pending_snapshot() const { return pending_snapshot_; }

  // REQUIRES: first_index() <= index <= last_index().
  const EntryPtr& entry(Index index) const { return entries_.at(index); }
  // True if the log knows the entry's term: from first_index() - 1 to last_index().
  bool knows_term(Index index) const {
    return index <= last_index() && next_index(index) >= entries_.first_index();
  }
  // Returns the entry's term, or 0 if the log does not know it.
  Term term_or_zero(Index index) const {
    if (entries_.contains(index))
      return index >= tail_first_ ? tail_term_ : entries_.at(index)->term;
    return next_index(index) == entries_.first_index() ? truncated_term_ : Term{0};
  }
  bool matches(Index index, Term term) const {
    return knows_term(index) && term_or_zero(index) == term;
  }
  std::vector<EntryPtr> entries(Index first, std::uint64_t max_bytes) const {
    return entries_.range(first, entries_.end_index(), max_bytes);
  }
  // True if a log that ends in this entry is at least as up-to-date as this one (paper
  // section 5.4.1).
  bool is_up_to_date(Index index, Term term) const;
  // Returns the highest index at or below `index` whose term is at most `term`, and that term. Two
  // logs may still match there (thesis section 3.5). An unknown term counts as 0.
  std::pair<Index, Term> find_conflict_by_term(Index index, Term term) const;
  // True if disk damage has destroyed entries that this member may have acknowledged. Until a
  // leader sends them again, the member must not lead. It also must not vote for a log that is
  // older than its own was before the damage ("protocol-aware recovery", FAST'18).
  bool damaged() const { return lost_end_.has_value(); }
  // The last entry, counting those that a damaged log has lost.
  LogEnd end_for_votes() const;
  // The last committed entry that the log has. It is below committed() only if the log is damaged.
  Index held_commit() const { return std::min(committed_, last_index()); }
  // True if a membership change is committed but not yet applied.
  bool has_unapplied_config_change() const {
    return last_change_in(applied_, committed_).value > 0;
  }
  // Returns the index of the last membership change in (after, through], or 0 if there is none.
  Index last_change_in(Index after, Index through) const;

  // REQUIRES: entry->index == last_index() + 1.
  void push_back(EntryPtr entry);
  // Removes the entries from `index` on, even if they are being written. REQUIRES: committed() <
  // index.
  void truncate_from(Index index);
  // REQUIRES: committed() <= index <= last_index().
  void commit_to(Index index);
  // Only the mistake commit-without-floor calls this.
  void lower_commit(Index index);
  // Replaces the whole log with the snapshot.
  void restore(SnapshotPtr snapshot);

  // True if there are entries or a snapshot that no Ready has handed out yet.
  bool has_next_write() const { return handed_out_ < last_index() || has_next_snapshot(); }
  bool has_next_snapshot() const { return pending_snapshot_ != nullptr && !snapshot_handed_out_; }
  // Appends the entries that are not handed out yet to `out`.
  void take_next_entries(std::vector<EntryPtr>& out);
  SnapshotPtr take_next_snapshot();
  // True if some entry is not durable yet.
  bool has_unstable() const { return durable_ < last_index(); }
  enum class Stable { kAdvanced, kMissing, kReplaced };
  // Records that the disk holds the log up to this entry. It does nothing if the log no
  // longer has the entry: a later leader may have replaced it during the write.
  Stable stable_to(Index index, Term term);
  void snapshot_stable(Index index);

  // The next entries to apply are those that are committed, durable and not yet in a Ready. There
  // are none while a snapshot is being written. `max_bytes` limits the entries that the caller has
  // received but not yet applied.
  bool has_next_committed(std::uint64_t max_bytes) const {
    if (next_index(applying_) >= end_of_applicable()) return false;
    if (pending_snapshot_ != nullptr || applying_paused_) return false;
    return max_bytes == UINT64_MAX || applying_bytes_ == 0 || applying_bytes_ < max_bytes;
  }
  void take_next_committed(std::uint64_t max_bytes, std::vector<EntryPtr>& out);
  // Skips the committed entries that no Ready has carried yet. Only a mistake calls this.
  void skip_committed();
  Index handed_out() const { return handed_out_; }
  // REQUIRES: index <= committed().
  void applied_to(Index index);

  // Lets the core hand out committed entries before they are durable. This is safe only if the
  // caller writes each Ready before it applies it (Config::apply_unstable).
  void set_apply_unstable(bool apply_unstable) { apply_unstable_ = apply_unstable; }
  void set_mistakes(const MistakeSet& mistakes) { mistakes_ = mistakes; }
  // Drops the entries that storage has compacted.
  void follow_compaction() {
    if (storage_->first_index() > entries_.first_index()) drop_compacted();
  }

 private:
  explicit RaftLog(const Storage& storage) : storage_(&storage) {}
  void drop_compacted();
  Index end_of_applicable() const {
    return next_index(apply_unstable_ ? committed_ : std::min(committed_, durable_));
  }

  const Storage* storage_;
  EntryList entries_;
  Term truncated_term_;  // the term of the entry just before entries_
  // All entries from tail_first_ on have this term. That saves most lookups in entries_.
  Index tail_first_{UINT64_MAX};
  Term tail_term_;
  Index durable_;
  Index handed_out_;
  Index committed_;
  Index applying_;  // the last entry that a Ready has handed out for applying
  Index applied_;
  std::uint64_t applying_bytes_ = 0;  // the encoded size of the entries (applied_, applying_]
  // True if the size limit shortened the last batch of committed entries. The next batch then waits
  // for applied_to().
  bool applying_paused_ = false;
  SnapshotPtr pending_snapshot_;  // not yet durable
  bool snapshot_handed_out_ = false;
  bool apply_unstable_ = false;
  std::optional<LogEnd> lost_end_;  // where the log ended before the disk was damaged
  MistakeSet mistakes_;
};

}  // namespace raft
