// The leader: proposals, replication, the commit rule (paper sections 5.3 and 5.4.2).
#include <algorithm>
#include <utility>

#include "raft/raft.h"
#include "raft/reports.h"

namespace raft {

Status Raft::propose(EntryType type, std::string data) {
  if (halted_ != nullptr) return Error{Code::kCorruption, halted_};
  log_.follow_compaction();
  if (role_ != Role::kLeader || type != EntryType::kNormal) {
    Entry entry;
    entry.type = type;
    entry.data = std::move(data);
    return handle_proposal({.type = MessageType::kPropose,
                            .from = config_.id,
                            .entries = {std::make_shared<const Entry>(std::move(entry))}});
  }
  RAFT_TRY(may_propose());
  if (exceeds_uncommitted(data.size())) {
    return drop_proposal(Reason::kTooMuchUncommitted,
                         "the proposal was dropped: too much waits to be applied");
  }
  append_own(type, std::move(data));
  broadcast_append();
  return ok();
}

Status Raft::drop_proposal(Reason reason, const char* text) {
  report().proposal_dropped(reason);
  return Error{Code::kUnavailable, text};
}

Status Raft::may_propose() {
  if (asks(Rule::kNoLongerMember, find_progress(progress_, config_.id) == nullptr)) {
    return drop_proposal(Reason::kNotMember,
                         "the proposal was dropped: this leader is no longer a member");
  }
  if (asks(Rule::kTransferRuns, transferee_ != kNoNode)) {
    // A new entry could keep the transfer's target from catching up (thesis section 3.10).
    return drop_proposal(Reason::kTransferring,
                         "the proposal was dropped: leadership is being handed over");
  }
  return ok();
}

// True if a command of this size exceeds Config::max_uncommitted_size. An empty command always
// fits. So does any command while no other is waiting; otherwise a large one could never be
// proposed.
bool Raft::exceeds_uncommitted(std::uint64_t bytes) const {
  if (config_.max_uncommitted_size == 0 || uncommitted_bytes_ == 0 || bytes == 0) return false;
  const std::uint64_t waiting = uncommitted_bytes_ + bytes;
  return asks(Rule::kTooMuchUncommitted, waiting > config_.max_uncommitted_size, waiting);
}

// Handles a proposal from this node, or one that a follower has forwarded.
Status Raft::handle_proposal(const Message& message) {
  if (role_ == Role::kLeader) {
    RAFT_TRY(may_propose());
    std::vector<EntryPtr> entries = message.entries;
    std::uint64_t bytes = 0;
    Index pending = pending_change_;
    for (std::size_t i = 0; i < entries.size(); ++i) {
      if (entries[i]->type != EntryType::kNormal) {
        RAFT_TRY_ASSIGN(const ConfChange change,
                        decode_conf_change(entries[i]->type, entries[i]->data));
        if (refuse_change(change, entries[i]->type, pending)) {
          // Replace the refused change with an empty entry, so that the rest of the proposal goes
          // ahead.
          entries[i] = std::make_shared<const Entry>();
        } else {
          pending = {log_.last_index().value + i + 1};
        }
      }
      bytes += entries[i]->data.size();
    }
    if (exceeds_uncommitted(bytes)) {
      if (wrong(Mistake::kDroppedChangeIsPending)) pending_change_ = pending;
      return drop_proposal(Reason::kTooMuchUncommitted,
                           "the proposal was dropped: too much waits to be applied");
    }
    pending_change_ = pending;
    for (const EntryPtr& entry : entries) append_own(entry->type, entry->data);
    broadcast_append();
    return ok();
  }
  if (asks(Rule::kNoLeaderToForwardTo, leader_ == kNoNode || role_ != Role::kFollower)) {
    report().no_leader_for_proposal();
    return drop_proposal(Reason::kNoLeader, "the proposal was dropped: no leader is known");
  }
  if (asks(Rule::kForwardingOff, config_.disable_proposal_forwarding || message.from == leader_)) {
    return drop_proposal(Reason::kForwardingDisabled,
                         "the proposal was dropped: this node does not lead");
  }
  does(Rule::kForwardsProposal);
  Message forwarded = message;
  forwarded.to = leader_;
  send(std::move(forwarded));
  return ok();
}

// Appends to the leader's own log. It counts its own copy only once that is durable (persisted()).
void Raft::append_own(EntryType type, std::string data) {
  const Index index = next_index(log_.last_index());
  does(Rule::kAppendsOwn, index);
  uncommitted_bytes_ += data.size();
  log_.push_back(std::make_shared<const Entry>(Entry{term_, index, type, std::move(data)}));
  report().appended_own();
  // The leader sends itself one acknowledgement for all entries of the next write.
  if (to_self_.size() > to_self_taken_ && to_self_.back().type == MessageType::kAppendReply) {
    to_self_.back().index = index;
    to_self_.back().term = term_;
  } else {
    acknowledge(config_.id, index);
  }
  // Mistake: count the leader's copy at once, although a crash can still lose it.
  if (wrong(Mistake::kLeaderCountsUnsynced)) count_own_copy(index);
}

void Raft::count_own_copy(Index index) {
  Progress* own = find_progress(progress_, config_.id);
  if (own != nullptr && own->maybe_update(index)) maybe_commit();
}

// Sends each follower a heartbeat. Its commit index is at most the follower's match index, since
// the follower's later entries may conflict. `read` is the number of the read to confirm, or 0.
void Raft::broadcast_heartbeat(std::uint64_t read) {
  if (lease_from_answers()) {
    if (read == 0) read = reads_.next_number();
    lease_.sent(read, ticks_, config_.election_tick);
  }
  const Context context = read_context(read);
  for (auto& [id, peer] : progress_) {
    if (id == config_.id) continue;
    peer.sent_commit = std::min(peer.match, log_.committed());
    send({.type = MessageType::kHeartbeat,
          .to = id,
          .commit = peer.sent_commit,
          .context = context});
  }
}

// Thesis section 6.2: a leader steps down if it has not heard from a majority for an election
// timeout, since it may have been replaced.
void Raft::check_quorum() {
  const bool active = quorum_active(members_, progress_, config_.id);
  if (asks(Rule::kQuorumLost, !active)) report().quorum_inactive();
  for (auto& [id, peer] : progress_) {
    if (id != config_.id) peer.recently_active = false;
  }
  if (!active) become_follower(term_, kNoNode, Reason::kQuorumLost, kNoNode);
}

// Handles a reply of the current term to an append or a heartbeat.
void Raft::handle_reply(const Message& reply) {
  if (asks(Rule::kNoLongerLeader, role_ != Role::kLeader)) return report().reply_ignored(reply);
  Progress* peer = find_progress(progress_, reply.from);
  if (peer == nullptr) return;  // the leader has removed itself
  peer->recently_active = true;
  if (etcd() && reply.type == MessageType::kHeartbeatReply)
    return handle_heartbeat_reply(reply, *peer);
  if (reply.reject) return handle_append_refusal(reply, *peer);
  handle_append_reply(reply, *peer);
}

void Raft::handle_append_reply(const Message& message, Progress& peer) {
  Index acked = message.index;
  // Mistake: treat the reply as acknowledging the leader's whole log, although the log may have
  // grown since the append was sent.
  if (wrong(Mistake::kMatchFromOwnLast) && message.from != config_.id) acked = log_.last_index();
  // Mistake: let a late reply lower the match index.
  if (wrong(Mistake::kMatchMayFall)) peer.match = std::min(peer.match, acked);
  const bool news =
      asks(Rule::kMatchRises, acked > peer.match, message) && peer.maybe_update(acked);
  if (news && message.from != config_.id) report().match_raised(message.from, peer);
  if (figure_2()) {
    if (news) maybe_commit();
    return go_on_with(message.from, peer, acked);
  }
  if (etcd()) return pipeline_after(message, peer, news);
}

// Figure 2: after a success, nextIndex follows the confirmed entries, and the rest are sent.
void Raft::go_on_with(NodeId follower, Progress& peer, Index acked) {
  if (follower == config_.id) return;
  if (peer.state == ProgressState::kSnapshot) {
    if (next_index(peer.match) < log_.first_index()) return;
    report().snapshot_recovered(follower, peer);
    peer.become_probe();
  }
  if (acked >= peer.next) {
    peer.next = next_index(acked);
    peer.paused = false;
  }
  if (!peer.paused) peer.repeats = false;
  owe_append(follower, peer, false);
}

// etcd's flow control after an acknowledgement. `news` is true if that has raised the match index.
void Raft::pipeline_after(const Message& message, Progress& peer, bool news) {
  // Ignore a reply that does not raise the match index, unless it answers a probe.
  if (!news && !(peer.state == ProgressState::kProbe && peer.match == message.index)) {
    if (message.from != config_.id) report().reply_ignored(message);
    return;
  }
  switch (peer.state) {
    case ProgressState::kProbe:
      peer.become_replicate();
      break;
    case ProgressState::kSnapshot:
      // Resume appends once the follower needs no compacted entry, even if the snapshot was lost.
      if (next_index(peer.match) >= log_.first_index()) {
        report().snapshot_recovered(message.from, peer);
        peer.become_probe();
        peer.become_replicate();
      }
      break;
    case ProgressState::kReplicate:
      peer.inflights.free_through(message.index);
      if (peer.window > 0 && ++peer.window >= config_.max_inflight_messages) peer.window = 0;
      break;
  }
  if (maybe_commit()) {
    release_held_reads();
    broadcast_append();
  } else if (message.from != config_.id && peer.can_raise_commit(log_.committed())) {
    owe_append(message.from, peer, true);
  }
  if (message.from == config_.id) return;
  if (config_.coalesce_appends) {
    owe_append(message.from, peer, false);
  } else {
    send_all(message.from, peer);
  }
  if (message.from != transferee_) return;
  if (asks(Rule::kTargetHasCaughtUp, peer.match == log_.last_index(), message.from)) {
    send_timeout_now(message.from);
  }
}

void Raft::handle_append_refusal(const Message& message, Progress& peer) {
  report().refusal_received(message);
  const bool lost = message.context == kLostEntries && message.reject_hint < peer.match;
  if (asks(Rule::kEntriesLost, lost, message)) {
    // The follower's disk has lost entries that it had acknowledged. Stop counting them and send
    // them again. This is the only case in which match falls within a term.
    peer.match = message.reject_hint;
    peer.become_probe();
    if (config_.narrow_on_refusal) peer.window = 1;
    report().progress_lowered(message, peer, Reason::kEntriesLost);
    owe_append(message.from, peer, true);
    return;
  }
  Index probe_at = message.reject_hint;
  if (config_.fast_backtracking && message.log_term.value > 0) {
    // Skip back over the leader's entries whose term is higher than the term in the hint.
    probe_at = log_.find_conflict_by_term(message.reject_hint, message.log_term).first;
  }
  bool lowered = false;
  if (figure_2()) lowered = peer.decrement(message.index, probe_at);
  if (etcd()) lowered = peer.maybe_decrease_to(message.index, probe_at);
  if (asks(Rule::kRefusalOutdated, !lowered, message)) {
    report().refusal_ignored(message);
    return;
  }
  report().next_lowered(message.from, peer);
  if (etcd() && peer.state == ProgressState::kReplicate) {
    peer.become_probe();
    if (config_.narrow_on_refusal) peer.window = 1;
  }
  does(Rule::kLowersNext, message);
  report().progress_lowered(message, peer, Reason::kNone);
  owe_append(message.from, peer, true);
}

void Raft::handle_heartbeat_reply(const Message& message, Progress& peer) {
  peer.paused = false;
  const bool lags = peer.match < log_.last_index() || peer.state == ProgressState::kProbe;
  if (asks(Rule::kFollowerLags, lags, message.from)) owe_append(message.from, peer, true);
  confirm_reads(message.from, read_number(message.context));
}

// Figure 2's last rule for leaders. Returns true if the commit index moved.
bool Raft::maybe_commit() {
  // If there is an N > commitIndex, and a majority of matchIndex[i] >= N,
  const Index majority = committed_index(members_, progress_);
  const Index before = log_.committed();
  if (!asks(Rule::kOnMajority, majority > before && log_.knows_term(majority), majority))
    return false;
  // (beyond figure 2: and the previous leader's lease has run out,)
  if (asks(Rule::kFormerLease, ticks_ < may_commit_at_, may_commit_at_ - ticks_)) {
    return hold_commit(majority, Reason::kFormerLease);
  }
  // and log[N].term == currentTerm, because an older entry can still be replaced (figure 8),
  bool own_term = log_.term_or_zero(majority) == term_;
  if (wrong(Mistake::kCommitOldTermByCount)) own_term = true;
  if (!asks(Rule::kOwnTerm, own_term, majority)) {
    return hold_commit(majority, Reason::kOldTermNotCounted);
  }
  // then set commitIndex = N. That commits all earlier entries, too.
  log_.commit_to(majority);
  report().committed_by_majority(before);
  return true;
}

// Reports, once for each index, why an entry on a majority is not committed. Returns false.
bool Raft::hold_commit(Index majority, Reason reason) {
  if (majority <= held_) return false;
  held_ = majority;
  report().commit_held(majority, reason);
  return false;
}

}  // namespace raft
