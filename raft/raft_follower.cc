// How a follower handles its leader's messages (paper figure 2, AppendEntries; section 5.3).
#include <algorithm>
#include <span>
#include <tuple>
#include <utility>

#include "raft/raft.h"
#include "raft/reports.h"

namespace raft {
namespace {

// The logs are known to match up to here, once the append is accepted.
Index last_index_of(const Message& append) { return {append.index.value + append.entries.size()}; }

// Returns a copy of the snapshot whose term is that of the log's entry at the same index.
SnapshotPtr with_term_of(const RaftLog& log, Snapshot snapshot) {
  if (snapshot.index <= log.last_index()) snapshot.term = log.term_or_zero(snapshot.index);
  return std::make_shared<const Snapshot>(std::move(snapshot));
}

}  // namespace

// Handles an append, a heartbeat or a snapshot of the current term.
void Raft::handle_leaders_request(const Message& request) {
  if (asks(Rule::kLeadsItself, role_ == Role::kLeader, request)) {
    // A follower may send its snapshot to the leader, which never needs one.
    bool harmless = request.type == MessageType::kSnapshot;
    if (wrong(Mistake::kSnapshotHaltsLeader)) harmless = false;
    if (harmless) return report().snapshot_ignored(request, Reason::kAlreadyCommitted);
    // Only a broken disk or a mistake can cause two leaders in one term.
    return halt("another member claims to lead the same term");
  }
  follow(request);
  if (request.type == MessageType::kAppend) return handle_append(request);
  // A heartbeat is an AppendEntries without entries.
  if (figure_2() && request.type == MessageType::kHeartbeat) return handle_append(request);
  if (etcd() && request.type == MessageType::kHeartbeat) return handle_heartbeat(request);
  // Each chunk of a snapshot is a sign of life (section 7).
  if (figure_2() && request.context == kNotDone) return;
  handle_snapshot(request);
}

// A candidate steps down, a follower records the leader, and the election timer is reset.
void Raft::follow(const Message& message) {
  stalls_ = 0;
  if (asks(Rule::kCandidateYields, role_ != Role::kFollower, message)) {
    become_follower(term_, message.from, Reason::kLeaderHeard, message.from);
  } else if (leader_ != message.from) {
    does(Rule::kNotesLeader, message);
    leader_ = message.from;
    // Draw a new timeout for a new leader, so that followers whose timers fired together do not
    // collide again. With hand_out_own_messages the core imitates etcd, which keeps the old
    // timeout.
    if (!config_.hand_out_own_messages) reset_timer();
    set_role(Role::kFollower, Reason::kLeaderHeard, message.from);
  }
  rewind_timer();
}

// The receiver of figure 2's AppendEntries. `append.index` and `append.log_term` are prevLogIndex
// and prevLogTerm.
void Raft::handle_append(const Message& append) {
  // 1. check_term() has turned away an append of an older term.
  // A compacted entry is committed, so it matches.
  bool below_commit = next_index(append.index) < log_.first_index();
  // As in etcd: compare no committed entry at all.
  if (etcd()) below_commit = append.index < log_.held_commit();
  if (asks(Rule::kBelowCommit, below_commit, append)) return accept_committed(append);
  // 2. Refuse if the log has no entry at prevLogIndex whose term is prevLogTerm.
  const bool differs = !log_.matches(append.index, append.log_term);
  if (asks(Rule::kPreviousDiffers, differs, append)) return refuse_append(append);
  // 3. If an entry conflicts with a new one, remove it and all that follow. Remove no others.
  const std::span<const EntryPtr> fresh = new_entries(append);
  const bool conflict = !fresh.empty() && fresh.front()->index <= log_.last_index();
  if (asks(Rule::kConflict, conflict, append)) {
    if (wrong(Mistake::kRollbackToCommit)) return roll_back_and_retry(append);
    remove_conflict(*fresh.front(), append.from);
  }
  if (wrong(Mistake::kAppendAlwaysTruncates) && fresh.empty()) cut_after(last_index_of(append));
  if (halted_ != nullptr) return;
  // 4. Append the entries that are not in the log yet.
  if (asks(Rule::kNewEntries, !fresh.empty(), append)) append_from_leader(fresh, append.from);
  // 5. Raise commitIndex to min(leaderCommit, index of the last new entry).
  Index commit = std::min(append.commit, last_index_of(append));
  if (wrong(Mistake::kCommitByOwnLast)) commit = std::min(append.commit, log_.last_index());
  if (wrong(Mistake::kApplyOnAppend)) commit = last_index_of(append);
  commit_from_leader(commit, append.from);
  does(Rule::kAcknowledges, append);
  acknowledge(append, last_index_of(append));
}

// Returns the append's entries from the first one that this log does not have. A late or duplicated
// append has none.
std::span<const EntryPtr> Raft::new_entries(const Message& append) const {
  std::span<const EntryPtr> rest = append.entries;
  while (!rest.empty() && log_.matches(rest[0]->index, rest[0]->term)) rest = rest.subspan(1);
  return rest;
}

// `theirs` is the leader's entry, whose term differs from that of this log's entry.
void Raft::remove_conflict(const Entry& theirs, NodeId leader) {
  if (theirs.index <= log_.held_commit()) {
    return halt("the leader's log contradicts an entry that is committed here");
  }
  const Term own = log_.term_or_zero(theirs.index);
  log_.truncate_from(theirs.index);
  report().conflict_removed(theirs, own, leader);
}

void Raft::append_from_leader(std::span<const EntryPtr> entries, NodeId leader) {
  for (const EntryPtr& entry : entries) log_.push_back(entry);
  report().appended_from(leader, entries.front()->index);
}

void Raft::commit_from_leader(Index commit, NodeId leader) {
  const Index before = log_.committed();
  const bool higher = asks(Rule::kLeaderCommit, commit > before, commit);
  // Mistake: let the commit index fall when a new leader sends a lower one.
  if (wrong(Mistake::kCommitWithoutFloor) && commit < before) return log_.lower_commit(commit);
  if (!higher) return;
  log_.commit_to(commit);
  report().committed_by(leader, Reason::kLeaderSaid, before);
}

// Says that this log matches the leader's up to `index`. The reply leaves once that is durable.
void Raft::acknowledge(NodeId leader, Index index) {
  send({.type = MessageType::kAppendReply, .to = leader, .index = index});
}

void Raft::acknowledge(const Message& append, Index index) {
  if (figure_2() && append.type == MessageType::kHeartbeat)
    return send({.type = MessageType::kHeartbeatReply, .to = append.from, .index = index});
  if (append.commit < log_.committed() && leader_may_miss_change(append)) [[unlikely]]
    return send(
        with_commit({.type = MessageType::kAppendReply, .to = append.from, .index = index}));
  acknowledge(append.from, index);
}

void Raft::accept_committed(const Message& append) {
  report().append_below_commit(append);
  acknowledge(append, log_.held_commit());
}

void Raft::refuse_append(const Message& append) {
  report().append_refused(append);
  Message reply{
      .type = MessageType::kAppendReply, .to = append.from, .index = append.index, .reject = true};
  if (log_.damaged() && append.index > log_.last_index()) {
    // The leader may still count the lost entries as stored here, so report the loss.
    reply.context = kLostEntries;
    reply.reject_hint = log_.last_index();
  } else if (config_.fast_backtracking) {
    // Hint at the highest index where the logs may match. The leader then probes once per term, not
    // once per entry.
    const auto [hint, hint_term] =
        log_.find_conflict_by_term(std::min(append.index, log_.last_index()), append.log_term);
    reply.reject_hint = hint;
    reply.log_term = hint_term;
  } else {
    reply.reject_hint = previous_index(append.index);
  }
  send(std::move(reply));
}

// A mistake: on a conflict, drop all entries after the commit index, even those that match.
void Raft::roll_back_and_retry(const Message& append) {
  cut_after(log_.committed());
  handle_append(append);
}

// Removes all entries after `kept`, whether they conflict or not. Only mistakes call this.
void Raft::cut_after(Index kept) {
  const Index first = next_index(kept);
  if (first > log_.last_index()) return;
  if (first <= log_.committed()) {
    return halt("it was about to cut entries that are committed here");
  }
  const Term own = log_.term_or_zero(first);
  log_.truncate_from(first);
  report().cut_by_mistake(first, own);
}

void Raft::handle_heartbeat(const Message& heartbeat) {
  if (asks(Rule::kCommitBeyondLog, heartbeat.commit > log_.last_index(), heartbeat)) {
    if (!log_.damaged()) return halt("the leader has counted entries that this node does not hold");
    Message lost = heartbeat;
    lost.index = heartbeat.commit;
    refuse_append(lost);
  }
  commit_from_leader(std::min(heartbeat.commit, log_.last_index()), heartbeat.from);
  does(Rule::kAnswersHeartbeat, heartbeat);
  answered_at_ = ticks_;
  send({.type = MessageType::kHeartbeatReply, .to = heartbeat.from, .context = heartbeat.context});
}

// Handles InstallSnapshot (paper section 7). The node replies even if it does not install it.
void Raft::handle_snapshot(const Message& message) {
  const bool restored = restore(message);
  report().snapshot_handled(message, restored);
  if (restored || !log_.damaged())
    return acknowledge(message.from, restored ? log_.last_index() : log_.held_commit());
  // The snapshot may be too old because the leader has missed a commit (learn_from_damaged).
  send(with_commit(
      {.type = MessageType::kAppendReply, .to = message.from, .index = log_.held_commit()}));
}

// Installs the snapshot. Returns false if the node does not need it, or is not a member of the
// snapshot's configuration.
bool Raft::restore(const Message& message) {
  const Snapshot& snapshot = *message.snapshot;
  const auto ignore = [&](Reason reason) {
    report().snapshot_ignored(message, reason);
    return false;
  };
  // A damaged log may lack committed entries and need a snapshot for them. Even then, refuse a
  // snapshot that is older than the state machine.
  const Index needed =
      log_.damaged() ? previous_index(std::max(log_.applied(), Index{1})) : Index{};
  bool old = snapshot.index <= std::max(log_.held_commit(), needed);
  bool in_log = log_.matches(snapshot.index, snapshot.term);
  // Mistake: always replace the whole log, and so lose the entries after the snapshot.
  if (wrong(Mistake::kSnapshotReplacesLog) && snapshot.index >= log_.applied())
    old = in_log = false;
  if (asks(Rule::kSnapshotOld, old, message)) return ignore(Reason::kAlreadyCommitted);
  const bool member = is_member(snapshot.config, config_.id);
  if (asks(Rule::kSnapshotForOthers, !member)) return ignore(Reason::kNotMember);
  if (asks(Rule::kSnapshotInLog, in_log, message)) {
    // The log already has the snapshot's last entry, so keep it and only raise the commit index
    // (paper section 7, figure 13, step 6: "retain log entries following it").
    commit_from_leader(snapshot.index, message.from);
    return ignore(Reason::kAlreadyCommitted);
  }
  does(Rule::kInstallsSnapshot, message);
  report().about_to_restore(message);
  SnapshotPtr taken = message.snapshot;
  // Mistake: keep the term of an entry that conflicts with the snapshot's last entry.
  if (wrong(Mistake::kSnapshotKeepsConflict)) taken = with_term_of(log_, snapshot);
  log_.restore(std::move(taken));
  // Mistake: take the term from the snapshot's last entry. The message's term is the right one.
  if (wrong(Mistake::kSnapshotSetsTerm)) std::tie(term_, vote_) = std::pair(snapshot.term, kNoNode);
  load_members(snapshot.config);
  report().restored(message);
  return true;
}

}  // namespace raft
