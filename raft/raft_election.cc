// Roles, campaigns and votes (paper section 5.2 and 5.4.1, thesis sections 3.4 and 9.6).
#include <algorithm>
#include <utility>

#include "raft/assert.h"
#include "raft/raft.h"
#include "raft/reports.h"

namespace raft {

// Resets the state that belongs to one term or one role. Held reads stay, as in etcd.
void Raft::reset(Term term, bool restart_timer) {
  if (term_ != term) {
    term_ = term;
    vote_ = kNoNode;
  }
  leader_ = kNoNode;
  heartbeat_elapsed_ = 0;
  if (restart_timer) reset_timer();
  abort_transfer(Reason::kHigherTermSeen);
  votes_.clear();
  held_ = {};
  pending_change_ = {};
  uncommitted_bytes_ = 0;
  reads_.clear();
  lease_.clear();
  lease_given_up_ = false;
  may_commit_at_ = 0;
  for (auto& [id, peer] : progress_) {
    const bool learner = peer.is_learner;
    peer = Progress{};
    peer.is_learner = learner;
    peer.next = next_index(log_.last_index());
    // A node counts its own log only as far as it is durable; persisted() adds the rest. etcd uses
    // the last index, which is just as safe: a leader counts only entries of its new term, and
    // those become durable after all older ones.
    if (id == config_.id) {
      peer.match = config_.hand_out_own_messages ? log_.last_index() : log_.durable();
    }
  }
}

void Raft::set_role(Role role, Reason reason, NodeId because_of) {
  role_ = role;
  report().role_changed(reason, because_of);
}

void Raft::become_follower(Term term, NodeId leader, Reason reason, NodeId because_of) {
  const Role before = role_;
  const NodeId leader_before = leader_;
  const bool new_term = term != term_;
  // Mistake: clear the vote on stepping down. A vote must hold for the whole term.
  if (wrong(Mistake::kVoteClearedOnStepDown) && before != Role::kFollower) vote_ = kNoNode;
  // A former leader has no election timer running, so its timer is always reset.
  reset(term, config_.any_term_resets_timer || before == Role::kLeader || leader != kNoNode);
  leader_ = leader;
  if (new_term) report().term_changed(reason, because_of);
  if (before != Role::kFollower || leader_before != leader) {
    set_role(Role::kFollower, reason, because_of);
  }
  report().became_follower();
}

// Thesis section 9.6: the node first asks whether it could win. Its term and vote do not change.
void Raft::become_pre_candidate(Reason reason) {
  RAFT_ASSERT(role_ != Role::kLeader);
  votes_.clear();
  leader_ = kNoNode;
  set_role(Role::kPreCandidate, reason, kNoNode);
  report().became_pre_candidate();
}

void Raft::become_candidate(Reason reason) {
  RAFT_ASSERT(role_ != Role::kLeader);
  reset({term_.value + 1});
  vote_ = config_.id;
  report().term_changed(reason, kNoNode);
  set_role(Role::kCandidate, reason, kNoNode);
  report().became_candidate();
}

void Raft::become_leader() {
  RAFT_ASSERT(role_ != Role::kFollower);
  const Votes votes = votes_;
  const std::uint64_t may_commit_at = may_commit_at_;
  reset(term_);
  may_commit_at_ = may_commit_at;
  leader_ = config_.id;
  find_progress(progress_, config_.id)->become_replicate();
  find_progress(progress_, config_.id)->recently_active = true;
  votes_ = votes;  // restored only so that the event can report them
  set_role(Role::kLeader, Reason::kWonElection, kNoNode);
  votes_.clear();
  // The log may hold a membership change that is not applied yet. So allow no new change until the
  // whole log is applied.
  pending_change_ = log_.last_index();
  if (wrong(Mistake::kChangeBeforeOwnCommit)) pending_change_ = {};
  does(Rule::kTakesOffice);
  // Append an empty entry. A leader counts replicas only for entries of its own term. Committing
  // this entry commits all earlier ones too (paper section 8, thesis section 6.4).
  if (etcd()) append_own(EntryType::kNormal, {});
  report().became_leader();
  broadcast_append();
}

Status Raft::hup(Reason reason, Campaign kind) {
  if (asks(Rule::kLeadsAlready, role_ == Role::kLeader)) return ok();
  if (asks(Rule::kMayNotLead, !promotable())) {
    report().may_not_lead();
    const bool stalled = !may_lead_ && may_not_lead_because_ == Reason::kDiskStalled;
    return Error{Code::kUnavailable,
                 log_.damaged() ? "this node may not lead: its log is damaged"
                 : stalled      ? "this node may not lead: its disk is stalled"
                 : !may_lead_   ? "this node may not lead: its disk is full"
                                : "this node may not lead: it is no voter, or installs a snapshot"};
  }
  if (asks(Rule::kChangeUnapplied, log_.has_unapplied_config_change())) {
    report().must_apply_change_first();
    return Error{Code::kUnavailable, "this node must apply a membership change first"};
  }
  report().election_starts();
  start_campaign(kind, reason);
  return ok();
}

void Raft::start_campaign(Campaign kind, Reason reason) {
  const bool pre = kind == Campaign::kPreElection;
  if (pre) {
    does(Rule::kStartsPreVote);
    become_pre_candidate(reason);
  } else {
    does(Rule::kStartsElection);
    become_candidate(reason);
  }
  // A pre-vote request carries the term that the real election would have.
  const Term asked = pre ? Term{term_.value + 1} : term_;
  // The node votes for itself with a message, so that the vote counts only once it is durable.
  const Message own_vote{.type = pre ? MessageType::kPreVoteReply : MessageType::kVoteReply,
                         .from = config_.id,
                         .term = asked};
  for (const NodeId id : voter_ids(members_)) {
    if (id == config_.id) {
      Message vote = own_vote;
      vote.to = id;
      vote.context = read_context(pre || kind == Campaign::kTransfer ? 0 : lease_owed());
      send(std::move(vote));
      continue;
    }
    Message request{.type = pre ? MessageType::kPreVote : MessageType::kVote,
                    .to = id,
                    .term = asked,
                    .log_term = log_.last_term(),
                    .index = log_.last_index()};
    if (kind == Campaign::kTransfer) request.context = kCampaignTransfer;
    report().vote_requested(request);
    send(with_commit(std::move(request)));
  }
  // Mistake: its own vote counts before it is durable.
  if (wrong(Mistake::kOwnVoteNotDurable) && !pre) handle_vote_reply(own_vote);
}

// Returns the number of ticks left in the lease that this member's last heartbeat reply gave the
// old leader (thesis section 6.4.1). If the member has to campaign or vote within that time, it
// sends this number with its vote. The new leader commits nothing until the time is over. Otherwise
// the old leader could answer a lease read that misses new writes.
std::uint64_t Raft::lease_owed() const {
  if (!owes_lease()) return 0;
  std::uint64_t until = restarted_ ? config_.election_tick : 0;
  if (answered_at_) until = std::max(until, *answered_at_ + config_.election_tick);
  return until - std::min(until, ticks_);
}

// The receiver of figure 2's RequestVote. It also answers pre-votes.
void Raft::handle_vote_request(const Message& request) {
  // 1. check_term() has turned away a request of an older term.
  // 2. Vote only if votedFor is null or this candidate (section 5.2),
  bool free = is_free_to_vote(request);
  if (wrong(Mistake::kVoteTwice)) free = true;
  const Reason bound_by = vote_ != kNoNode ? Reason::kAlreadyVoted : Reason::kLeaderHeard;
  if (asks(Rule::kVoteTaken, !free, request)) return refuse_vote(request, bound_by);
  // and if the candidate's log is at least as up-to-date as this one (section 5.4.1).
  bool up_to_date = log_.is_up_to_date(request.index, request.log_term);
  if (wrong(Mistake::kVoteWithoutLogCheck)) up_to_date = true;
  if (asks(Rule::kLogOlder, !up_to_date, request)) return refuse_vote(request, Reason::kLogOlder);
  does(Rule::kGrantsVote, request);
  grant_vote(request);
}

// A node gives one vote per term.
bool Raft::is_free_to_vote(const Message& request) const {
  // A pre-vote for a later term binds it to nothing.
  if (etcd() && request.type == MessageType::kPreVote && request.term > term_) return true;
  // It gives no new vote while it knows a leader.
  if (etcd() && vote_ == kNoNode && leader_ != kNoNode) return false;
  return vote_ == kNoNode || vote_ == request.from;
}

void Raft::grant_vote(const Message& request) {
  const bool pre = request.type == MessageType::kPreVote;
  report().about_to_vote(request);
  if (!pre) {
    vote_ = request.from;
    rewind_timer();
    if (!config_.any_term_resets_timer) reset_timer();
  }
  report().vote_granted(request);
  // In a transfer, the old leader has given up its lease, so the new one need not wait for it.
  const bool owes = !pre && request.context != kCampaignTransfer;
  Message reply{.type = pre ? MessageType::kPreVoteReply : MessageType::kVoteReply,
                .to = request.from,
                .term = request.term,
                .context = read_context(owes ? lease_owed() : 0)};
  // The candidate may have missed the commit of a change. A granted pre-vote must not tell of a
  // commit in the term that it is for (learn_of_change).
  bool tells_commit = !pre || term_ < request.term;
  if (wrong(Mistake::kLeaderMissesChange) && promotable()) tells_commit = false;
  send(tells_commit ? with_commit(std::move(reply)) : std::move(reply));
}

void Raft::refuse_vote(const Message& request, Reason reason) {
  report().vote_refused(request, reason);
  send_vote_refusal(request);
}

void Raft::send_vote_refusal(const Message& request, Context context) {
  const bool pre = request.type == MessageType::kPreVote;
  send(with_commit({.type = pre ? MessageType::kPreVoteReply : MessageType::kVoteReply,
                    .to = request.from,
                    .reject = true,
                    .context = std::move(context)}));
}

void Raft::handle_vote_reply(const Message& message) {
  bool pre = message.type == MessageType::kPreVoteReply;
  // Mistake: a candidate counts a late pre-vote as a vote.
  if (wrong(Mistake::kPreVoteCounts) && role_ == Role::kCandidate) pre = false;
  if (asks(Rule::kNoLongerCandidate, role_ != (pre ? Role::kPreCandidate : Role::kCandidate))) {
    report().vote_reply_ignored(message);
    return;
  }
  // A granted pre-vote has the term that it is for.
  bool late = pre && !message.reject && message.term.value != term_.value + 1;
  if (wrong(Mistake::kLatePreVoteCounts)) late = false;
  if (asks(Rule::kOtherElection, late || message.context == kOlderRequest, message))
    return report().vote_reply_ignored(message);
  bool brings_commit = !message.reject && message.commit_term.value > 0;
  if (wrong(Mistake::kLeaderMissesChange)) brings_commit = false;
  if (brings_commit) learn_of_change(message);
  report().vote_reply_received(message);
  const bool known = std::any_of(votes_.begin(), votes_.end(),
                                 [&](const auto& vote) { return vote.first == message.from; });
  if (!known) {
    votes_.emplace_back(message.from, !message.reject);
    std::sort(votes_.begin(), votes_.end());
  }
  // Commit nothing until the old leader's lease ends. Wait one extra tick, because nodes tick at
  // different moments.
  if (const std::uint64_t owed = read_number(message.context); owed > 0 && !pre) {
    may_commit_at_ = std::max(may_commit_at_, ticks_ + std::min(owed, config_.election_tick) + 1);
  }
  report().vote_counted(message, pre);
  const VoteResult result = vote_result(members_, votes_);
  if (asks(Rule::kMajorityGranted, result == VoteResult::kWon, message)) {
    return pre ? start_campaign(Campaign::kElection, Reason::kWonElection) : become_leader();
  }
  if (etcd() && asks(Rule::kMajorityRefused, result == VoteResult::kLost, message)) {
    // Stay in this term and wait for a leader or for the next election timeout.
    become_follower(term_, kNoNode, Reason::kLostElection, kNoNode);
  }
}

}  // namespace raft
