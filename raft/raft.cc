#include "raft/raft.h"
#include "raft/reports.h"

#include <algorithm>
#include <utility>

namespace raft {

Raft::Raft(const Config& config, RaftLog log, ConfState members, const HardState& hard_state,
           Observer* observer, LogEnd applied)
    : config_(config),
      observer_(observer),
      log_(std::move(log)),
      term_(hard_state.term),
      vote_(hard_state.vote),
      applied_at_start_(applied) {
  follow_dialect();
  log_.set_apply_unstable(config_.apply_unstable);
  log_.set_mistakes(config_.mistakes);
  load_members(std::move(members));
  restarted_ = term_.value > 0;
  durable_term_ = term_;
  reset(term_);
  told_soft_state_ = {leader_, role_};
  told_hard_state_ = this->hard_state();
  commit_older_change();
}

Raft::Raft(const Raft& other, const Storage& storage, Observer* observer) : Raft(other) {
  log_.rebind(storage);
  observer_ = observer;
  watcher_ = nullptr;
}

void Raft::follow_dialect() {
  if (etcd()) return;
  config_.answer_old_terms = true;
  config_.votes_carry_commit = config_.pre_vote = config_.check_quorum = false;
}

void Raft::reconfigure(const Config& config) {
  const Config before = std::exchange(config_, config);
  config_.id = before.id;
  config_.applied = before.applied;
  config_.rng = before.rng;
  config_.dialect = before.dialect;
  follow_dialect();
  log_.set_apply_unstable(config_.apply_unstable);
  log_.set_mistakes(config_.mistakes);
  const bool other_timeout = config_.election_tick != before.election_tick;
  if (other_timeout) limit_is_outdated_ = true;
  if (wrong(Mistake::kOldTimeoutStays)) limit_is_outdated_ = false;
  if (config_.equal_timeouts && !before.equal_timeouts) timer_.limit = config_.election_tick;
  if (!config_.equal_timeouts && before.equal_timeouts) limit_is_outdated_ = true;
  if (wrong(Mistake::kLeaseOutlivesSettings)) return;
  // No member may rely on a promise that is longer than this member's timeout (peer_breaks_lease).
  if (other_timeout) may_commit_at_ = std::min(may_commit_at_, ticks_ + config_.election_tick + 1);
  // The answers so far are promises under the old settings.
  const bool other_promise = other_timeout || config_.check_quorum != before.check_quorum ||
                             config_.peer_breaks_lease != before.peer_breaks_lease;
  if (other_promise) lease_.clear();
}

// Stops this member; the others continue without it. Only a broken disk or a deliberate mistake
// (mistakes.h) can cause this.
void Raft::halt(const char* reason) {
  if (halted_ != nullptr) return;
  halted_ = reason;
  report().halted();
}

void Raft::send(Message&& message) {
  // A forwarded message keeps its original sender.
  if (message.from == kNoNode) message.from = config_.id;
  // Proposals and reads have no term, so the leader of any term may accept them.
  if (message.term.value == 0 && message.type != MessageType::kPropose &&
      message.type != MessageType::kReadIndex) {
    message.term = term_;
  }
  std::vector<Message>& outbox = outbox_of(message.type, message.to);
  outbox.push_back(std::move(message));
}

// A message waits for the disk if it makes a promise that must survive a crash. docs/raft.md
// explains each type. A leader may send its entries at once (thesis section 10.2.1).
bool Raft::waits_for_sync(MessageType type) const {
  if (wrong(Mistake::kAskBeforeSync) &&
      (type == MessageType::kVote || type == MessageType::kPreVote))
    return false;
  if (wrong(Mistake::kVoteNotDurable) && type == MessageType::kVoteReply) return false;
  if (wrong(Mistake::kAckBeforeSync) && type == MessageType::kAppendReply) return false;
  switch (type) {
    case MessageType::kVote:
    case MessageType::kPreVote:
      return config_.requests_after_sync;
    case MessageType::kVoteReply:
    case MessageType::kAppendReply:
    case MessageType::kPreVoteReply:
      return true;
    case MessageType::kHeartbeatReply:
      // It answers an AppendEntries, so it confirms entries.
      if (figure_2()) return true;
      // The leader's lease depends on this reply, so the term must be durable first. A node that
      // restarts in an older term would not know about the lease.
      return owes_lease() && term_ != durable_term_;
    case MessageType::kHup:
    case MessageType::kBeat:
    case MessageType::kPropose:
    case MessageType::kAppend:
    case MessageType::kSnapshot:
    case MessageType::kHeartbeat:
    case MessageType::kUnreachable:
    case MessageType::kSnapshotStatus:
    case MessageType::kCheckQuorum:
    case MessageType::kTransferLeader:
    case MessageType::kTimeoutNow:
    case MessageType::kReadIndex:
    case MessageType::kReadIndexReply:
    case MessageType::kStorageAppend:
    case MessageType::kStorageAppendReply:
    case MessageType::kStorageApply:
    case MessageType::kStorageApplyReply:
    case MessageType::kForgetLeader:
      break;
  }
  return false;
}

std::vector<Message>& Raft::outbox_of(MessageType type, NodeId to) {
  if (to == config_.id && !config_.hand_out_own_messages) return to_self_;
  if (waits_for_sync(type)) return messages_after_sync_;
  // Reserve room for one message to each member, which is what a Ready usually holds.
  if (messages_.capacity() == 0) messages_.reserve(progress_.size());
  return messages_;
}

void Raft::reset_timer() {
  timer_.elapsed = 0;
  timer_.limit = config_.election_tick + config_.rng.below(config_.election_tick);
  if (config_.equal_timeouts) timer_.limit = config_.election_tick;
  // A node with a slow disk and a short timeout would win and step down for ever. From the second
  // time on, it doubles its timeout until a faster node wins.
  constexpr unsigned kMostDoublings = 10;
  if (stalls_ > 1) timer_.limit <<= std::min(stalls_ - 1, kMostDoublings);
  limit_is_outdated_ = false;
}

// True if this node may become leader. It must be a voter, have no pending snapshot, have an
// undamaged log, and not be barred by set_may_lead().
bool Raft::promotable() const {
  return is_voter(members_, config_.id) && log_.pending_snapshot() == nullptr && !log_.damaged() &&
         may_lead_;
}

void Raft::set_may_lead(bool may_lead, Reason reason) {
  may_lead_ = may_lead;
  may_not_lead_because_ = reason;
  if (halted_ != nullptr || may_lead || role_ == Role::kFollower) return;
  does(Rule::kDiskEndsOffice);
  if (reason == Reason::kDiskStalled) ++stalls_;
  if (wrong(Mistake::kSlowLeaderStepsDown)) stalls_ = 0;
  become_follower(term_, kNoNode, reason, kNoNode);
}

void Raft::tick() {
  if (halted_ != nullptr) return;
  log_.follow_compaction();
  ++ticks_;
  ++timer_.elapsed;
  if (role_ == Role::kLeader) return tick_as_leader();
  if (!asks(Rule::kElectionTimeout, timer_.elapsed >= timer_.limit)) return;
  // A node that may not lead, such as a learner, ignores its timer. hup() checks the rest.
  if (asks(Rule::kTimeoutWithoutRight, !promotable())) return;
  // A node with a slow disk would raise its term faster than its vote requests can leave.
  bool unstored = term_ > durable_term_ && !config_.hand_out_own_messages;
  if (wrong(Mistake::kTimeoutIgnoresUnstoredTerm)) unstored = false;
  if (asks(Rule::kTermNotStored, unstored)) return;
  if (asks(Rule::kLacksCommitted, lacks_committed(), missed_commit_.index)) return;
  rewind_timer();
  (void)hup(Reason::kElectionTimeout, usual_campaign());
}

void Raft::tick_as_leader() {
  ++heartbeat_elapsed_;
  if (timer_.elapsed >= config_.election_tick) {
    timer_.elapsed = 0;
    if (config_.check_quorum) check_quorum();
    if (role_ != Role::kLeader) return;
    // Abort a transfer that has taken a whole election timeout, so that proposals are accepted
    // again (thesis section 3.10).
    if (asks(Rule::kTransferTimeout, transferee_ != kNoNode)) {
      give_up_transfer(Reason::kTransferTimeout);
    }
  }
  if (figure_2()) ask_for_snapshot_again();
  if (asks(Rule::kHeartbeatDue, heartbeat_elapsed_ >= config_.heartbeat_tick, heartbeat_elapsed_)) {
    heartbeat_elapsed_ = 0;
    if (figure_2()) return repeat_appends();
    if (etcd()) {
      // A lease counts from the heartbeat that a reply names, so no two may have the same number.
      bool numbered = lease_from_answers();
      if (wrong(Mistake::kHeartbeatsShareNumber)) numbered = false;
      broadcast_heartbeat(numbered ? reads_.next_number() : reads_.newest());
    }
  }
  if (ticks_ == may_commit_at_ && maybe_commit()) {
    release_held_reads();
    broadcast_append();
  }
}

Status Raft::campaign() {
  if (halted_ != nullptr) return Error{Code::kCorruption, halted_};
  log_.follow_compaction();
  return hup(Reason::kAskedToCampaign, usual_campaign());
}

Status Raft::step(const Message& message) {
  if (halted_ != nullptr) return Error{Code::kCorruption, halted_};
  Status possible = check_message(message);
  if (asks(Rule::kImpossibleMessage, !possible, message)) return possible;
  log_.follow_compaction();
  // Mistake: reset the timer on any message. Only the leader's messages and granted votes should.
  if (wrong(Mistake::kAnyMessageResetsTimer)) {
    does(Rule::kAnyMessageResetsTimer);
    rewind_timer();
  }
  if (check_term(message)) RAFT_TRY(step_in_role(message));
  if (message.commit_term.value > 0) [[unlikely]]
    learn_of_commit(message);
  if (halted_ != nullptr) return Error{Code::kCorruption, halted_};
  return ok();
}

// With check-quorum, a member ignores vote requests for an election timeout after it hears from its
// leader (thesis sections 4.2.3 and 6.2).
bool Raft::leader_lease_holds() const {
  if (!config_.check_quorum) return false;
  // A restarted node has forgotten when it last answered a heartbeat. So for one election timeout
  // after its start, it assumes that the leader's lease is still running. etcd does not do this.
  if (restarted_ && config_.lease_from_answers && ticks_ < config_.election_tick) return true;
  // A timeout that starts no election rewinds the timer too, so the promise may last longer.
  return leader_ != kNoNode && timer_.elapsed < config_.election_tick;
}

bool Raft::check_term(const Message& message) {
  // Forwarded client requests have no term.
  if (message.term.value == 0) return true;
  if (message.term > term_ && !check_higher_term(message)) return false;
  // A pre-vote request, or a granted pre-vote, carries a future term that has not started yet.
  const bool of_no_term = message.type == MessageType::kPreVote ||
                          (message.type == MessageType::kPreVoteReply && !message.reject);
  if (of_no_term && asks(Rule::kTermNotStarted, message.term > term_, message)) return true;
  if (asks(Rule::kHigherTerm, message.term > term_, message)) take_term(message);
  if (!asks(Rule::kOlderTerm, message.term < term_, message)) return true;
  handle_older_term(message);
  return false;
}

// Returns false for a vote request that must not disturb a working leader.
bool Raft::check_higher_term(const Message& message) {
  const bool asks_for_vote =
      message.type == MessageType::kVote || message.type == MessageType::kPreVote;
  if (!asks_for_vote || !config_.check_quorum || message.context == kCampaignTransfer) return true;
  if (!asks(Rule::kLeaderRecentlyHeard, leader_lease_holds(), message)) return true;
  report().lease_blocks(message);
  return false;
}

void Raft::take_term(const Message& message) {
  const bool from_leader = message.type == MessageType::kAppend ||
                           message.type == MessageType::kHeartbeat ||
                           message.type == MessageType::kSnapshot;
  report().higher_term(message);
  become_follower(message.term, from_leader ? message.from : kNoNode, Reason::kHigherTermSeen,
                  message.from);
}

void Raft::handle_older_term(const Message& message) {
  // Mistakes: count a reply from an earlier term as if it were from this term.
  if (wrong(Mistake::kStaleVoteCounts) && message.type == MessageType::kVoteReply)
    return handle_vote_reply(message);
  if (wrong(Mistake::kStaleAppendReplyCounts) && message.type == MessageType::kAppendReply)
    return handle_reply(message);
  if (message.type == MessageType::kAppend) {
    const Term known = message.commit == message.index ? message.log_term : Term{};
    learn_of_missed_commit(message.from, {message.commit, known});
  }
  const bool request = message.type == MessageType::kAppend ||
                       message.type == MessageType::kHeartbeat ||
                       message.type == MessageType::kVote || message.type == MessageType::kSnapshot;
  // Figure 2 refuses every request of an older term. etcd ignores most of them.
  if (request && config_.answer_old_terms) return reject_older_term(message);
  if (must_answer_older_term(message)) return reject_older_term(message);
  does(Rule::kIgnoresOlderTerm, message);
  report().older_term_ignored(message, request);
}

// True if the sender would not learn of this member's term in another way.
bool Raft::must_answer_older_term(const Message& message) const {
  if (message.type == MessageType::kPreVote) return true;
  if (message.type == MessageType::kVote) return !can_spread_term(message.from);
  if (message.type != MessageType::kAppend && message.type != MessageType::kHeartbeat) return false;
  // An election deposes no leader if it is a pre-vote, or if the leader has check-quorum.
  const bool leader_stays = config_.check_quorum || config_.pre_vote || config_.peer_checks_quorum;
  return leader_stays || !can_spread_term(message.from);
}

// True if this member's next election would tell that node its term. Otherwise the member must
// answer the node's requests of older terms, or it would be stuck alone in its higher term.
bool Raft::can_spread_term(NodeId peer) const {
  if (!config_.answer_leader_when_stuck) return true;
  return promotable() && !lacks_committed() && !config_.pre_vote && is_voter(members_, peer);
}

// Refuses a request of an older term. The reply has this member's term, but no index. The
// requester may be leader of that term when the reply arrives. It would then mistake any index in
// the reply for an answer to one of its new appends.
void Raft::reject_older_term(const Message& request) {
  const bool vote = request.type == MessageType::kPreVote || request.type == MessageType::kVote;
  does(Rule::kAnswersOlderTerm, request);
  report().older_term_refused(request);
  if (wrong(Mistake::kOldRefusalCounts) && vote) return send_vote_refusal(request);
  if (vote) return send_vote_refusal(request, kOlderRequest);
  // When etcd answers an old leader, it does not set `reject`.
  send({.type = MessageType::kAppendReply, .to = request.from, .reject = config_.answer_old_terms});
}

void Raft::step_own(const Message& message) {
  if (halted_ != nullptr) return;
  if (check_term(message)) (void)step_in_role(message);
}

Status Raft::step_in_role(const Message& message) {
  switch (message.type) {
    case MessageType::kVote:
    case MessageType::kPreVote:
      handle_vote_request(message);
      return ok();
    case MessageType::kVoteReply:
    case MessageType::kPreVoteReply:
      handle_vote_reply(message);
      return ok();
    case MessageType::kAppend:
    case MessageType::kHeartbeat:
    case MessageType::kSnapshot:
      handle_leaders_request(message);
      return ok();
    case MessageType::kAppendReply:
    case MessageType::kHeartbeatReply:
      handle_reply(message);
      return ok();
    case MessageType::kPropose:
      return handle_proposal(message);
    case MessageType::kTransferLeader:
      handle_transfer(message.from);
      return ok();
    case MessageType::kTimeoutNow:
      // Only a follower acts on TimeoutNow. A candidate has already started an election.
      if (!asks(Rule::kTimeoutNow, role_ == Role::kFollower)) return ok();
      report().timeout_now_received(message);
      // Skip the pre-vote, since the leader itself wants to be replaced.
      (void)hup(Reason::kAskedToCampaign, Campaign::kTransfer);
      return ok();
    case MessageType::kReadIndex:
    case MessageType::kReadIndexReply:
      handle_read_index(message, config_.read_mode);
      return ok();
    case MessageType::kForgetLeader:
      return forget_leader();
    case MessageType::kHup:
    case MessageType::kBeat:
    case MessageType::kUnreachable:
    case MessageType::kSnapshotStatus:
    case MessageType::kCheckQuorum:
    case MessageType::kStorageAppend:
    case MessageType::kStorageAppendReply:
    case MessageType::kStorageApply:
    case MessageType::kStorageApplyReply:
      break;
  }
  return Error{Code::kInvalidArgument, std::to_string(static_cast<unsigned>(message.type)) +
                                           " is no type of message that one member sends another"};
}

}  // namespace raft
