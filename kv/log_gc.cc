// Log compaction (paper section 7): when the leader proposes it, and how a node carries it out in
// small steps.
#include <algorithm>

#include "kv/server.h"

namespace kv {
namespace {

// How many rows one transaction deletes: few enough that other writes do not wait long.
constexpr std::uint64_t kRowsPerPiece = 256;
// A deletion needs room for its journal, so on a full disk it takes few rows.
constexpr std::uint64_t kRowsOnFullDisk = 4;

}  // namespace

Result<ErrorKind> Server::compact(raft::Index last) {
  const bool leads = node_->role() == raft::Role::kLeader;
  if (etcd() && asks(Rule::kCompactionAtFollower, !leads)) return ErrorKind::kNotLeader;
  if (last > applied_) {
    return Error{Code::kInvalidArgument, "the log cannot be compacted through entry " +
                                             std::to_string(last.value) + ": only entries up to " +
                                             std::to_string(applied_.value) + " are applied"};
  }
  const bool names_none = last.value == 0;
  if (etcd() && names_none && applied_.value > 0) last = raft::previous_index(applied_);
  if (figure_2()) last = applied_;
  const bool gone = last < store_->first_index();
  if (asks(Rule::kCompactedAlready, gone, last.value)) return ErrorKind::kNone;
  does(Rule::kCompactsOnOrder, names_none ? 1 : 0, last.value);
  return propose_compaction(last);
}

ErrorKind Server::propose_compaction(raft::Index last) {
  if (etcd()) {
    Command command;
    command.op = Op::kCompact;
    command.compact_index = last;
    if (!node_->propose(encode(command))) return ErrorKind::kDropped;
  }
  // The node asks nobody (section 7).
  if (figure_2()) {
    compact_goal_ = last;
    maintenance_due_ = true;
  }
  compact_proposed_ = last;
  return ErrorKind::kNone;
}

// Updates log_bytes_, the size of the applied entries that are still in the log.
void Server::count_log_bytes() {
  const raft::Index through = raft::previous_index(store_->first_index());
  if (counted_from_ < through) {
    // The compacted entries are gone, so count the rest again. That happens once per compaction.
    log_bytes_ = 0;
    counted_from_ = counted_to_ = through;
  }
  for (; counted_to_ < applied_; counted_to_ = raft::next_index(counted_to_)) {
    const raft::Index next = raft::next_index(counted_to_);
    if (next < node_->first_index()) continue;
    log_bytes_ += raft::encoded_size(*node_->entry(next));
  }
}

// A user's program may drop a proposal that had to wait for it, and nobody is told.
void Server::forget_dropped_compaction() {
  if (wrong(Mistake::kDroppedCompactionIsPending)) return;
  if (compact_proposed_ > compact_goal_ && applied_ == node_->last_index() && node_->takes_calls())
    compact_proposed_ = {};
}

// Starts a compaction when the log has too many applied entries or bytes.
void Server::collect_log() {
  // Only the leader can propose one.
  if (etcd() && node_->role() != raft::Role::kLeader) {
    compact_proposed_ = {};
    return;
  }
  if (options_.log_gc_count == 0 && options_.log_gc_bytes == 0) return;
  const raft::Index start =
      std::max(raft::previous_index(store_->first_index()), compact_proposed_);
  if (applied_ <= start) return;
  const std::uint64_t count = applied_.value - start.value;
  const bool too_many = options_.log_gc_count > 0 && count >= options_.log_gc_count;
  bool too_large = false;
  if (options_.log_gc_bytes > 0) {
    count_log_bytes();
    too_large = log_bytes_ >= options_.log_gc_bytes && compact_proposed_ < store_->first_index();
  }
  if (count < 2 || (!too_many && !too_large)) return;
  raft::Index through = applied_;
  if (etcd()) through = index_to_propose(count);
  // Each compaction is an entry itself. To compact only those would go on for ever.
  if (etcd() && only_compactions(start, through)) return;
  does(Rule::kLogTooLong, count, through.value);
  propose_compaction(through);
}

// The leader keeps up to half of its `count` applied entries if a follower still lacks them, since
// entries are cheaper to send than a snapshot.
raft::Index Server::index_to_propose(std::uint64_t count) const {
  raft::Index slowest = raft::previous_index(applied_);
  for (const auto& [id, progress] : node_->status().progress) {
    if (id != node_->id() && progress.recently_active) slowest = std::min(slowest, progress.match);
  }
  return std::max(slowest, {applied_.value - (count + 1) / 2});
}

bool Server::only_compactions(raft::Index after, raft::Index through) const {
  if (wrong(Mistake::kIdleLogIsCompacted)) return false;
  const raft::Index first = std::max(raft::next_index(after), node_->first_index());
  for (raft::Index index = first; index <= through; index = raft::next_index(index)) {
    const raft::EntryPtr entry = node_->entry(index);
    if (entry->type != raft::EntryType::kNormal || entry->data.empty()) return false;
    const Result<Command> command = decode(entry->data);
    if (!command || command->op != Op::kCompact) return false;
  }
  return true;
}

void Server::log_compacted(raft::Index through, raft::Term term) {
  if (node_->built_in() != nullptr) return;
  if (past_) earlier_pasts_.push_back(std::exchange(past_, past_->at(*node_, through)));
  node_->compacted(through, term);
}

void Server::remember_past(std::shared_ptr<const PastState> past) {
  if (past && raft::next_index(past->index()) == store_->first_index()) past_ = std::move(past);
}

// Returns how far the log may be compacted now, at most to `wanted`.
raft::Index Server::compactable(raft::Index wanted, raft::Index applied) const {
  // Only save_snapshot() drops entries.
  if (figure_2()) return {};
  const raft::Index most = std::min(wanted, applied);
  return std::min(most, sender_.needed_from().value_or(most));
}

Result<bool> Server::maintain() {
  if (!maintenance_due_ || !halted_.empty()) return false;
  maintenance_due_ = false;
  // On a full disk the waiting writes come first. Only deleting rows or chunks may make room for
  // them.
  const bool deletes = store_->compacted_rows() > 0 && !receiver_.has_bad_chunks();
  if (wrong(Mistake::kFullDiskKeepsRows) && disk_is_full_) return false;
  if (wrong(Mistake::kFullDiskKeepsChunks) && disk_is_full_ && !deletes) return false;
  const auto written = [this](const Status& done) -> Result<bool> {
    if (done) return true;
    if (done.error().code == Code::kUnavailable)
      return false;  // no room; the next tick tries again
    halt("its disk did not take a piece of its housekeeping");
    return done.error();
  };
  if (figure_2() && snapshot_is_due()) {
    const Result<bool> saved = written(save_snapshot());
    if (!saved || *saved) return saved;
  }
  // Drop the entries that were kept for a snapshot transfer, once it no longer needs them.
  if (const raft::Index through = compactable(compact_goal_, applied_);
      through >= store_->first_index() && !disk_is_full_) {
    does(Rule::kDropsKeptEntries, through.value, compact_goal_.value);
    ApplyWrite write;
    write.applied = applied_;
    RAFT_TRY_ASSIGN(write.applied_term, node_->term_at(applied_));
    write.compact_to = through;
    RAFT_TRY_ASSIGN(const raft::Term term, store_->term(through));
    const Result<bool> wrote = written(store_->write_apply(write));
    if (wrote && *wrote) {
      log_compacted(through, term);
      notes_.push_back({.kind = NoteKind::kCompacted, .entry = through});
    }
    return wrote;
  }
  if (deletes) {
    does(Rule::kDeletesRows, store_->compacted_rows());
    if (!disk_is_full_) {
      const Result<bool> deleted = written(store_->delete_compacted(kRowsPerPiece));
      if (wrong(Mistake::kFullDiskKeepsRows)) return deleted;
      if (!deleted || *deleted) return deleted;
    }
    return written(store_->delete_compacted(kRowsOnFullDisk));
  }
  if (receiver_.gives_up_chunks(as_receiver(), unwritten_install_ != nullptr)) {
    does(Rule::kDropsChunks);
    return written(store_->discard_staged());
  }
  return false;
}

}  // namespace kv
