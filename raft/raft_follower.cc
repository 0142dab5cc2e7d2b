// How a follower handles its leader's messages (paper figure 2, AppendEntries; section 5.3).
#include <algorithm>

#include "raft/raft.h"

namespace raft {
namespace {

// Returns a copy of the snapshot whose term is that of the log's entry at the same index.
SnapshotPtr with_term_of(const RaftLog& log, Snapshot snapshot) {
  if (snapshot.index <= log.last_index()) snapshot.term = log.term_or_zero(snapshot.index);
  return std::make_shared<const Snapshot>(std::move(snapshot));
}

}  // namespace

// Handles any message from the leader of the current term. A candidate steps down, a follower
// records the leader, and the election timer is reset.
void Raft::follow(const Message& message) {
  if (role_ != Role::kFollower) {
    become_follower(term_, message.from, Reason::kLeaderHeard, message.from);
  } else if (leader_ != message.from) {
    leader_ = message.from;
    // Draw a new timeout for a new leader, so that followers whose timers fired together do not
    // collide again. With hand_out_own_messages the core imitates etcd, which keeps the old
    // timeout.
    if (!config_.hand_out_own_messages) reset_timer();
    set_role(Role::kFollower, Reason::kLeaderHeard, message.from);
  }
  timer_.elapsed = 0;
}

void Raft::handle_append(const Message& message) {
  if (message.index < log_.held_commit()) {
    // The append starts below the commit index. Committed entries always match, so acknowledge
    // those.
    tell({.kind = EventKind::kMessageIgnored,
          .reason = Reason::kAlreadyCommitted,
          .peer = message.from,
          .term = message.term,
          .index = message.index,
          .other_term = term_,
          .other_index = log_.committed()});
    post(MessageType::kAppendReply, message.from).index = log_.held_commit();
    return;
  }
  if (!log_.matches(message.index, message.log_term)) return refuse_append(message);

  // Find the first entry that this log does not have. A late or duplicated append must not remove
  // entries after its last one (paper section 5.3; figure 2, step 3: "if an existing entry
  // conflicts").
  auto next = message.entries.begin();
  while (next != message.entries.end() && log_.matches((*next)->index, (*next)->term)) ++next;
  // Mistake: on a conflict, drop all entries after the commit index, even those that match.
  if (wrong(Mistake::kRollbackToCommit) && next != message.entries.end() &&
      (*next)->index <= log_.last_index() && (*next)->index > log_.committed()) {
    truncate_after(log_.committed());
    if (!log_.matches(message.index, message.log_term)) return refuse_append(message);
    next = message.entries.begin();
  }
  if (next != message.entries.end()) {
    const Index first = (*next)->index;
    if (first <= log_.held_commit()) {
      return halt("the leader's log contradicts an entry that is committed here");
    }
    if (first <= log_.last_index()) {
      const Term own = log_.term_or_zero(first);
      note({.kind = StepKind::kConflictFound,
            .term = own,
            .other_term = (*next)->term,
            .number = first.value});
      if (first <= next_index(log_.durable())) {
        note({.kind = StepKind::kUnstableReplaced, .number = first.value});
      }
      log_.truncate_from(first);
      tell({.kind = EventKind::kTruncated,
            .reason = Reason::kConflict,
            .peer = message.from,
            .term = own,
            .index = first,
            .other_term = (*next)->term});
    }
    for (; next != message.entries.end(); ++next) log_.push_back(*next);
    if (observed()) {
      tell({.kind = EventKind::kAppended,
            .reason = Reason::kLeaderSaid,
            .peer = message.from,
            .term = log_.last_term(),
            .index = first,
            .other_index = log_.last_index()});
    }
  } else if (wrong(Mistake::kAppendAlwaysTruncates)) {
    // Mistake: drop the entries after the message's last one, although they do not conflict.
    truncate_after({message.index.value + message.entries.size()});
    if (halted_ != nullptr) return;
  }
  // The logs are known to match only up to the message's last entry. So commit no further than that
  // (paper figure 2: "min(leaderCommit, index of last new entry)").
  const Index vouched{message.index.value + message.entries.size()};
  Index commit = std::min(message.commit, vouched);
  // Mistakes: commit up to this log's last entry, which the leader may not have; or commit every
  // entry as soon as it is appended.
  if (wrong(Mistake::kCommitByOwnLast)) commit = std::min(message.commit, log_.last_index());
  if (wrong(Mistake::kApplyOnAppend)) commit = vouched;
  commit_from_leader(commit, message.from);
  post(MessageType::kAppendReply, message.from).index = vouched;
}

// Removes all entries after `kept`, whether they conflict or not. Only mistakes call this.
void Raft::truncate_after(Index kept) {
  const Index first = next_index(kept);
  if (first > log_.last_index()) return;
  if (first <= log_.committed()) {
    return halt("it was about to cut entries that are committed here");
  }
  const Term own = log_.term_or_zero(first);
  log_.truncate_from(first);
  tell({.kind = EventKind::kTruncated, .reason = Reason::kConflict, .term = own, .index = first});
}

void Raft::refuse_append(const Message& message) {
  const bool missing = message.index > log_.last_index();
  note({.kind = StepKind::kAppendRejected, .message = &message});
  tell({.kind = EventKind::kAppendRefused,
        .reason = missing ? Reason::kPreviousMissing : Reason::kPreviousDiffers,
        .peer = message.from,
        .term = message.log_term,
        .index = message.index,
        .other_term = log_.term_or_zero(message.index),
        .other_index = log_.last_index()});
  Message reply{.type = MessageType::kAppendReply,
                .to = message.from,
                .index = message.index,
                .reject = true};
  if (log_.damaged() && missing) {
    // The leader may still count the lost entries as stored here, so report the loss.
    reply.context = kLostEntries;
    reply.reject_hint = log_.last_index();
  } else if (config_.fast_backtracking) {
    // Hint at the highest index where the logs may match. The leader then probes once per term, not
    // once per entry.
    const auto [hint, hint_term] =
        log_.find_conflict_by_term(std::min(message.index, log_.last_index()), message.log_term);
    reply.reject_hint = hint;
    reply.log_term = hint_term;
  } else {
    reply.reject_hint = previous_index(message.index);
  }
  send(std::move(reply));
}

void Raft::handle_heartbeat(const Message& message) {
  if (message.commit > log_.last_index() && log_.damaged()) {
    Message lost = message;
    lost.index = message.commit;
    refuse_append(lost);
  } else if (message.commit > log_.last_index()) {
    return halt("the leader has counted entries that this node does not hold");
  }
  commit_from_leader(std::min(message.commit, log_.last_index()), message.from);
  answered_at_ = ticks_;
  post(MessageType::kHeartbeatReply, message.from).context = message.context;
}

void Raft::commit_from_leader(Index commit, NodeId leader) {
  const Index before = log_.committed();
  // Mistake: let the commit index fall when a new leader sends a lower one.
  if (wrong(Mistake::kCommitWithoutFloor) && commit < before) return log_.lower_commit(commit);
  if (commit <= before) return;
  log_.commit_to(commit);
  if (!observed()) return;
  tell({.kind = EventKind::kCommitAdvanced,
        .reason = Reason::kLeaderSaid,
        .peer = leader,
        .term = term_,
        .index = commit,
        .other_index = before});
}

// Handles InstallSnapshot (paper section 7). The node replies even if it does not install it.
void Raft::handle_snapshot(const Message& message) {
  const bool restored = restore(message);
  note({.kind = StepKind::kSnapshotHandled, .message = &message, .flag = restored});
  send({.type = MessageType::kAppendReply,
        .to = message.from,
        .index = restored ? log_.last_index() : log_.held_commit()});
}

// Installs the snapshot. Returns false if the node does not need it, or is not a member of the
// snapshot's configuration.
bool Raft::restore(const Message& message) {
  const SnapshotPtr& snapshot = message.snapshot;
  const NodeId from = message.from;
  const auto ignored = [&](Reason reason) {
    tell({.kind = EventKind::kMessageIgnored,
          .reason = reason,
          .peer = from,
          .term = snapshot->term,
          .index = snapshot->index,
          .other_term = term_,
          .other_index = log_.committed()});
    return false;
  };
  // Mistake: always replace the whole log, and so lose the entries after the snapshot.
  const bool replaces = wrong(Mistake::kSnapshotReplacesLog) && snapshot->index >= log_.applied();
  // A damaged log may lack committed entries and need a snapshot for them. Even then, refuse a
  // snapshot that is older than the state machine.
  const Index needed =
      log_.damaged() ? previous_index(std::max(log_.applied(), Index{1})) : Index{};
  if (snapshot->index <= std::max(log_.held_commit(), needed) && !replaces) {
    return ignored(Reason::kAlreadyCommitted);
  }
  if (!is_member(snapshot->config, config_.id)) return ignored(Reason::kNotMember);
  if (log_.matches(snapshot->index, snapshot->term) && !replaces) {
    // The log already has the snapshot's last entry, so keep it and only raise the commit index
    // (paper section 7, figure 13, step 6: "retain log entries following it").
    commit_from_leader(snapshot->index, from);
    return ignored(Reason::kAlreadyCommitted);
  }
  note({.kind = StepKind::kRestoreStarts, .message = &message});
  SnapshotPtr taken = snapshot;
  // Mistake: keep the term of an entry that conflicts with the snapshot's last entry.
  if (wrong(Mistake::kSnapshotKeepsConflict)) taken = with_term_of(log_, *snapshot);
  log_.restore(std::move(taken));
  // Mistake: take the term from the snapshot's last entry. The message's term is the right one.
  if (wrong(Mistake::kSnapshotSetsTerm)) {
    term_ = snapshot->term;
    vote_ = kNoNode;
  }
  load_members(snapshot->config);
  note({.kind = StepKind::kConfigSwitched});
  note({.kind = StepKind::kRestored, .message = &message});
  tell({.kind = EventKind::kSnapshotRestored,
        .peer = from,
        .term = snapshot->term,
        .index = snapshot->index});
  tell({.kind = EventKind::kConfigChanged, .index = snapshot->index, .members = members_.voters});
  return true;
}

}  // namespace raft
