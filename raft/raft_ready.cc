// Builds each Ready and handles the caller's reports on it. raw_node.h explains the order.
#include <algorithm>
#include <utility>

#include "raft/raft.h"
#include "raft/reports.h"

namespace raft {

bool Raft::has_ready() const {
  if (halted_ != nullptr) return false;
  if (!messages_.empty() || !messages_after_sync_.empty() || !read_states_.empty() ||
      to_self_.size() > to_self_taken_) {
    return true;
  }
  if (log_.has_next_write() || log_.has_next_committed(config_.max_committed_size_per_ready)) {
    return true;
  }
  if (told_soft_state_ != SoftState{leader_, role_}) return true;
  if (told_hard_state_ != hard_state()) return true;
  return role_ == Role::kLeader && append_due();
}

bool Raft::append_due() const {
  return std::any_of(progress_.begin(), progress_.end(), [this](const auto& member) {
    const Progress& peer = member.second;
    return peer.owed && append_sendable(peer, peer.owed_empty);
  });
}

void Raft::ready(Ready& out) {
  out.id = {};
  out.soft_state.reset();
  out.hard_state.reset();
  out.read_states.clear();
  out.entries.clear();
  out.snapshot.reset();
  out.committed_entries.clear();
  out.messages.clear();
  out.messages_after_sync.clear();
  out.must_sync = false;
  if (halted_ == nullptr && role_ == Role::kLeader) flush_appends();
  if (halted_ != nullptr) return;
  if (const SoftState soft{leader_, role_}; soft != told_soft_state_) {
    out.soft_state = soft;
    told_soft_state_ = soft;
  }
  bool stores_vote = false;
  if (const HardState hard = hard_state(); hard != told_hard_state_) {
    out.hard_state = hard;
    // Mistake: leave the vote out, so that a restart forgets it.
    if (wrong(Mistake::kVoteNotStored)) out.hard_state->vote = kNoNode;
    out.must_sync = hard.term != told_hard_state_.term || hard.vote != told_hard_state_.vote;
    stores_vote = out.must_sync && hard.vote != kNoNode;
    told_hard_state_ = hard;
  }
  out.read_states.swap(read_states_);
  if (log_.has_next_write()) {
    out.snapshot = log_.take_next_snapshot();
    log_.take_next_entries(out.entries);
    out.must_sync = out.must_sync || !out.entries.empty();
  }
  if (log_.has_next_committed(config_.max_committed_size_per_ready)) {
    log_.take_next_committed(config_.max_committed_size_per_ready, out.committed_entries);
    // Mistake: mark the committed entries that did not fit as handed out, too.
    if (wrong(Mistake::kPageLimitSkips)) {
      does(Rule::kSkipsCommitted);
      log_.skip_committed();
    }
  }
  out.messages.swap(messages_);
  out.messages_after_sync.swap(messages_after_sync_);
  // Set the log's end even if this Ready writes nothing. The core ignores reports from an older
  // term, so this Ready may have to cover the entries of an earlier one.
  const bool unstable = log_.has_unstable();
  const ReadyId id{.number = next_ready_++,
                   .term = term_,
                   .last_index = unstable ? log_.last_index() : Index{},
                   .last_term = unstable ? log_.last_term() : Term{},
                   .snapshot_index = out.snapshot != nullptr ? out.snapshot->index : Index{}};
  out.id = id;
  if (config_.hand_out_own_messages) return;
  // Most Readies leave nothing to do in persisted().
  const bool writes = unstable || stores_vote || out.snapshot != nullptr || term_ != durable_term_;
  if (!writes && outstanding_.empty() && to_self_.empty()) return;
  // While the disk is full or hangs, most Readies add nothing to the one before them.
  if (!outstanding_.empty() && !out.must_sync && to_self_.size() == to_self_taken_) {
    const ReadyId& last = outstanding_.back().id;
    if (id == ReadyId{id.number, last.term, last.last_index, last.last_term, {}}) return;
  }
  outstanding_.push_back({id, to_self_.size() - to_self_taken_, stores_vote});
  to_self_taken_ = to_self_.size();
}

// Marks a finished write as durable. Entries written in an older term do not count. Another leader
// may have replaced them since, and the same index and term may now belong to a later write (the
// ABA problem).
void Raft::stable(const ReadyId& id) {
  if (id.last_index.value > 0) {
    bool older = id.term != term_;
    Term last_term = id.last_term;
    // Mistake: ignore the terms.
    if (wrong(Mistake::kStableWithoutTerm)) {
      older = false;
      last_term = log_.term_or_zero(id.last_index);
    }
    if (asks(Rule::kWriteOfOlderTerm, older, id.term.value)) {
      report().write_of_older_term(id);
    } else {
      switch (log_.stable_to(id.last_index, last_term)) {
        case RaftLog::Stable::kAdvanced:
          does(Rule::kStable, id.last_index);
          report().durable();
          break;
        case RaftLog::Stable::kMissing:
          report().write_missing(id);
          break;
        case RaftLog::Stable::kReplaced:
          report().write_replaced(id);
          break;
      }
    }
  }
  // An installed snapshot stays valid even if the term has changed.
  if (id.snapshot_index.value > 0) {
    log_.snapshot_stable(id.snapshot_index);
    leave_joint_if_due();
  }
}

void Raft::persisted(const ReadyId& id) {
  if (halted_ != nullptr) return;
  if (config_.hand_out_own_messages) return stable(id);
  while (!outstanding_.empty() && outstanding_.front().id.number <= id.number) {
    const Outstanding done = outstanding_.front();
    outstanding_.erase(outstanding_.begin());
    durable_term_ = std::max(durable_term_, done.id.term);
    stable(done.id);
    // This node could not send its vote or its vote requests until this write was durable. Reset
    // the election timer, so that the time spent on a slow disk does not count against the
    // election.
    bool voted = done.stores_vote && done.id.term == term_ && role_ != Role::kLeader;
    if (wrong(Mistake::kSlowVoteUsesUpTimeout)) voted = false;
    if (voted) rewind_timer();
    // Handle the node's own votes and acknowledgements. Those of older terms are ignored.
    for (std::size_t i = 0; i < done.to_self; ++i) {
      // Move the message out first, since handling it may grow the list.
      const Message message = std::move(to_self_[i]);
      if (message.type == MessageType::kAppendReply && message.index > log_.durable()) continue;
      const bool current = message.term == term_ || message.type == MessageType::kPreVoteReply;
      if (current && halted_ == nullptr) (void)step_in_role(message);
    }
    if (done.to_self == 0) continue;
    to_self_.erase(to_self_.begin(), to_self_.begin() + static_cast<std::ptrdiff_t>(done.to_self));
    to_self_taken_ -= done.to_self;
  }
}

void Raft::applied(Index index) {
  if (halted_ != nullptr) return;
  if (index > log_.committed()) return halt("more was applied than is committed");
  if (uncommitted_bytes_ > 0) {
    const Index first = std::max(next_index(log_.applied()), log_.first_index());
    for (Index i = first; i <= index; i = next_index(i)) {
      // Only this leader's own entries were counted.
      const EntryPtr entry = log_.entry(i);
      bool counted = entry->term == term_;
      if (wrong(Mistake::kOlderEntriesFreeRoom)) counted = true;
      if (counted)
        uncommitted_bytes_ -= std::min<std::uint64_t>(uncommitted_bytes_, entry->data.size());
    }
  }
  log_.applied_to(index);
  leave_joint_if_due();
}

NodeStatus Raft::status() const {
  NodeStatus out;
  status(out);
  return out;
}

void Raft::status(NodeStatus& out) const {
  out.id = config_.id;
  out.hard_state = {term_, vote_, log_.committed()};
  out.soft_state = {leader_, role_};
  out.applied = log_.applied();
  out.durable = log_.durable();
  out.timer = timer_;
  out.votes.granted.clear();
  out.votes.rejected.clear();
  for (const auto& [voter, granted] : votes_) {
    (granted ? out.votes.granted : out.votes.rejected).push_back(voter);
  }
  if (out.config != members_) out.config = members_;
  out.transferee = transferee_;
  if (role_ == Role::kLeader) {
    out.progress = progress_;
  } else {
    out.progress.clear();
  }
  out.is_learner = is_learner(members_, config_.id);
  out.lacks_committed = lacks_committed();
  out.halted = halted_;
  out.heartbeat_elapsed = role_ == Role::kLeader ? heartbeat_elapsed_ : 0;
}

}  // namespace raft
