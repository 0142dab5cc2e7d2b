// The frequent reports return at once if there is no observer, so that they build no event.
#include "raft/reports.h"

#include <algorithm>

namespace raft {
namespace {

// An answer to a vote request, with the ends of the two logs that the voter has compared.
Event vote_event(EventKind kind, Reason reason, const Message& request, const RaftLog& log) {
  const LogEnd own = log.end_for_votes();
  return {.kind = kind,
          .reason = reason,
          .peer = request.from,
          .pre_vote = request.type == MessageType::kPreVote,
          .term = request.log_term,
          .index = request.index,
          .other_term = own.term,
          .other_index = own.index};
}

}  // namespace

void Raft::tell_watcher(Rule rule, bool answer, Subject subject) const {
  watcher_->checked({rule, answer, subject, *this});
}

void Reports::event(const Event& event) const {
  if (core_.observer_ != nullptr) core_.observer_->observe(event);
}

void Reports::step(Step step) const {
  step.core = &core_;
  if (core_.observer_ != nullptr) core_.observer_->step(step);
}

std::uint16_t Reports::count_votes(bool granted) const {
  const auto counts = [&](const auto& vote) {
    return vote.second == granted && is_voter(core_.members_, vote.first);
  };
  return static_cast<std::uint16_t>(
      std::count_if(core_.votes_.begin(), core_.votes_.end(), counts));
}

std::vector<NodeId> Reports::holders_of(Index index) const {
  std::vector<NodeId> holders;
  for (const auto& [id, peer] : core_.progress_) {
    if (peer.match >= index && is_voter(core_.members_, id)) holders.push_back(id);
  }
  return holders;
}

VoteCount Reports::count_among_voters(const std::vector<NodeId>& counted) const {
  const auto narrow = [](std::size_t count) { return static_cast<std::uint16_t>(count); };
  const auto among = [&counted](const std::vector<NodeId>& voters) {
    return static_cast<std::uint16_t>(std::count_if(voters.begin(), voters.end(), [&](NodeId id) {
      return std::find(counted.begin(), counted.end(), id) != counted.end();
    }));
  };
  const ConfState& members = core_.members_;
  return {.granted = narrow(counted.size()),
          .needed = narrow(majority_of(members.voters.size())),
          .joint = !members.outgoing.empty(),
          .voters = narrow(members.voters.size()),
          .among_voters = among(members.voters),
          .old_voters = narrow(members.outgoing.size()),
          .among_old_voters = among(members.outgoing)};
}

// --- Any message

void Reports::halted() const {
  event({.kind = EventKind::kHalted, .reason = Reason::kInconsistent, .text = core_.halted_});
}

void Reports::higher_term(const Message& message) const {
  step({.kind = StepKind::kHigherTerm, .message = &message});
}

void Reports::older_term_ignored(const Message& message, bool request) const {
  step({.kind = StepKind::kLowerTermIgnored, .message = &message});
  event({.kind = EventKind::kMessageIgnored,
         .reason = Reason::kTermOlder,
         .peer = message.from,
         .term = message.term,
         .other_term = core_.term_,
         .request = request});
}

void Reports::older_term_refused(const Message& request) const {
  const bool pre_vote = request.type == MessageType::kPreVote;
  const bool vote = pre_vote || request.type == MessageType::kVote;
  if (vote) step({.kind = StepKind::kRejectedVote, .message = &request});
  event({.kind = vote ? EventKind::kVoteRefused : EventKind::kAppendRefused,
         .reason = Reason::kTermOlder,
         .peer = request.from,
         .pre_vote = pre_vote,
         .term = request.term,
         .other_term = core_.term_,
         .request = true});
}

// --- Elections

void Reports::term_changed(Reason reason, NodeId because_of) const {
  event(
      {.kind = EventKind::kTermChanged, .reason = reason, .peer = because_of, .term = core_.term_});
}

void Reports::role_changed(Reason reason, NodeId because_of) const {
  VoteCount votes;
  if (core_.role_ == Role::kLeader) {
    std::vector<NodeId> supporters;
    for (const auto& [id, granted] : core_.votes_) {
      if (granted && is_voter(core_.members_, id)) supporters.push_back(id);
    }
    votes = count_among_voters(supporters);
  }
  event({.kind = EventKind::kRoleChanged,
         .reason = reason,
         .peer = because_of,
         .role = core_.role_,
         .leader = core_.leader_,
         .votes = votes,
         .term = core_.term_});
}

void Reports::became_follower() const { step({.kind = StepKind::kBecameFollower}); }

void Reports::became_pre_candidate() const { step({.kind = StepKind::kBecamePreCandidate}); }

void Reports::became_candidate() const { step({.kind = StepKind::kBecameCandidate}); }

void Reports::became_leader() const { step({.kind = StepKind::kBecameLeader}); }

void Reports::election_starts() const { step({.kind = StepKind::kStartsElection}); }

void Reports::may_not_lead() const {
  step({.kind = StepKind::kUnpromotable});
  event(
      {.kind = EventKind::kMessageIgnored, .reason = Reason::kNotPromotable, .term = core_.term_});
}

void Reports::must_apply_change_first() const {
  event({.kind = EventKind::kMessageIgnored,
         .reason = Reason::kPendingConfChange,
         .term = core_.term_});
}

void Reports::vote_requested(const Message& request) const {
  step({.kind = StepKind::kSentVoteRequest, .message = &request});
}

void Reports::lease_blocks(const Message& request) const {
  step({.kind = StepKind::kLeaseHolds,
        .message = &request,
        .number = core_.config_.election_tick - core_.timer_.elapsed});
  event({.kind = EventKind::kMessageIgnored,
         .reason = Reason::kLeaseNotExpired,
         .peer = request.from,
         .leader = core_.leader_,
         .term = request.term});
}

void Reports::about_to_vote(const Message& request) const {
  step({.kind = StepKind::kCastVote, .message = &request});
}

void Reports::vote_granted(const Message& request) const {
  Event vote = vote_event(EventKind::kVoteGranted, Reason::kLogUpToDate, request, core_.log_);
  vote.granted = true;
  event(vote);
}

void Reports::vote_refused(const Message& request, Reason reason) const {
  Event vote = vote_event(EventKind::kVoteRefused, reason, request, core_.log_);
  if (reason != Reason::kLogOlder) {
    vote.voted_for = core_.vote_;
    vote.leader = core_.leader_;
  }
  step({.kind = StepKind::kRejectedVote, .message = &request});
  event(vote);
}

void Reports::vote_reply_ignored(const Message& reply) const {
  event({.kind = EventKind::kMessageIgnored,
         .reason = Reason::kStaleReply,
         .peer = reply.from,
         .term = reply.term});
}

void Reports::vote_reply_received(const Message& reply) const {
  step({.kind = StepKind::kReceivedVoteReply, .message = &reply});
}

void Reports::vote_counted(const Message& reply, bool pre_vote) const {
  const VoteCount votes{.granted = count_votes(true), .refused = count_votes(false)};
  step({.kind = StepKind::kCountedVotes,
        .message = &reply,
        .number = votes.granted,
        .other_number = votes.refused});
  event({.kind = EventKind::kVoteCounted,
         .peer = reply.from,
         .granted = !reply.reject,
         .pre_vote = pre_vote,
         .votes = votes,
         .term = core_.term_});
}

// --- A follower

void Reports::append_below_commit(const Message& append) const {
  event({.kind = EventKind::kMessageIgnored,
         .reason = Reason::kAlreadyCommitted,
         .peer = append.from,
         .term = append.term,
         .index = append.index,
         .other_term = core_.term_,
         .other_index = core_.log_.committed()});
}

void Reports::append_refused(const Message& append) const {
  const RaftLog& log = core_.log_;
  const bool missing = append.index > log.last_index();
  step({.kind = StepKind::kAppendRejected, .message = &append});
  event({.kind = EventKind::kAppendRefused,
         .reason = missing ? Reason::kPreviousMissing : Reason::kPreviousDiffers,
         .peer = append.from,
         .term = append.log_term,
         .index = append.index,
         .other_term = log.term_or_zero(append.index),
         .other_index = log.last_index()});
}

void Reports::conflict_removed(const Entry& theirs, Term own, NodeId leader) const {
  const Index first = theirs.index;
  step({.kind = StepKind::kConflictFound,
        .term = own,
        .other_term = theirs.term,
        .number = first.value});
  if (first <= next_index(core_.log_.durable())) {
    step({.kind = StepKind::kUnstableReplaced, .number = first.value});
  }
  event({.kind = EventKind::kTruncated,
         .reason = Reason::kConflict,
         .peer = leader,
         .term = own,
         .index = first,
         .other_term = theirs.term});
}

void Reports::cut_by_mistake(Index first, Term its_term) const {
  event({.kind = EventKind::kTruncated,
         .reason = Reason::kConflict,
         .term = its_term,
         .index = first});
}

void Reports::appended_from(NodeId leader, Index first) const {
  if (core_.observer_ == nullptr) return;
  event({.kind = EventKind::kAppended,
         .reason = Reason::kLeaderSaid,
         .peer = leader,
         .term = core_.log_.last_term(),
         .index = first,
         .other_index = core_.log_.last_index()});
}

void Reports::committed_by(NodeId peer, Reason reason, Index before) const {
  if (core_.observer_ == nullptr) return;
  event({.kind = EventKind::kCommitAdvanced,
         .reason = reason,
         .peer = peer,
         .term = core_.term_,
         .index = core_.log_.committed(),
         .other_index = before});
}

void Reports::snapshot_ignored(const Message& message, Reason reason) const {
  event({.kind = EventKind::kMessageIgnored,
         .reason = reason,
         .peer = message.from,
         .term = message.snapshot->term,
         .index = message.snapshot->index,
         .other_term = core_.term_,
         .other_index = core_.log_.committed()});
}

void Reports::about_to_restore(const Message& message) const {
  step({.kind = StepKind::kRestoreStarts, .message = &message});
}

void Reports::restored(const Message& message) const {
  const Snapshot& snapshot = *message.snapshot;
  step({.kind = StepKind::kConfigSwitched});
  step({.kind = StepKind::kRestored, .message = &message});
  event({.kind = EventKind::kSnapshotRestored,
         .peer = message.from,
         .term = snapshot.term,
         .index = snapshot.index});
  event({.kind = EventKind::kConfigChanged,
         .index = snapshot.index,
         .members = core_.members_.voters});
}

void Reports::snapshot_handled(const Message& message, bool installed) const {
  step({.kind = StepKind::kSnapshotHandled, .message = &message, .flag = installed});
}

// --- A leader

void Reports::proposal_dropped(Reason reason) const {
  event({.kind = EventKind::kProposalDropped,
         .reason = reason,
         .peer = core_.leader_,
         .role = core_.role_,
         .term = core_.term_});
}

void Reports::no_leader_for_proposal() const { step({.kind = StepKind::kNoLeaderForProposal}); }

void Reports::appended_own() const {
  if (core_.observer_ == nullptr) return;
  const Index index = core_.log_.last_index();
  event({.kind = EventKind::kAppended, .term = core_.term_, .index = index, .other_index = index});
}

void Reports::quorum_inactive() const { step({.kind = StepKind::kQuorumInactive}); }

void Reports::reply_ignored(const Message& reply) const {
  if (core_.observer_ == nullptr) return;
  event({.kind = EventKind::kMessageIgnored,
         .reason = Reason::kStaleReply,
         .peer = reply.from,
         .term = reply.term,
         .index = reply.index,
         .other_term = core_.term_});
}

void Reports::match_raised(NodeId peer, const Progress& progress) const {
  if (core_.observer_ == nullptr) return;
  event({.kind = EventKind::kProgressChanged,
         .peer = peer,
         .term = core_.term_,
         .index = progress.match,
         .other_index = progress.next});
}

void Reports::refusal_received(const Message& refusal) const {
  step({.kind = StepKind::kRejectionReceived, .message = &refusal});
}

void Reports::refusal_ignored(const Message& refusal) const {
  event({.kind = EventKind::kMessageIgnored,
         .reason = Reason::kStaleReply,
         .peer = refusal.from,
         .term = refusal.term,
         .index = refusal.index});
}

void Reports::next_lowered(NodeId peer, const Progress& progress) const {
  step({.kind = StepKind::kProgressDecreased, .peer = peer, .progress = &progress});
}

void Reports::progress_lowered(const Message& refusal, const Progress& progress,
                               Reason reason) const {
  event({.kind = EventKind::kProgressLowered,
         .reason = reason,
         .peer = refusal.from,
         .term = core_.term_,
         .index = refusal.index,
         .other_index = progress.next});
}

void Reports::commit_held(Index majority, Reason reason) const {
  const bool old_term = reason == Reason::kOldTermNotCounted;
  event({.kind = EventKind::kCommitHeld,
         .reason = reason,
         .term = old_term ? core_.log_.term_or_zero(majority) : core_.term_,
         .index = majority,
         .other_term = old_term ? core_.term_ : Term{},
         .other_index = core_.log_.committed(),
         .members = holders_of(majority)});
}

void Reports::committed_by_majority(Index before) const {
  if (core_.observer_ == nullptr) return;
  const Index commit = core_.log_.committed();
  std::vector<NodeId> holders = holders_of(commit);
  const VoteCount copies = count_among_voters(holders);
  event({.kind = EventKind::kCommitAdvanced,
         .reason = Reason::kHeldByMajority,
         .votes = copies,
         .term = core_.log_.term_or_zero(commit),
         .index = commit,
         .other_term = core_.log_.term_or_zero(next_index(before)),
         .other_index = before,
         .members = std::move(holders)});
}

void Reports::about_to_send_snapshot(NodeId peer, const Progress& progress,
                                     const Snapshot& snapshot) const {
  step({.kind = StepKind::kSnapshotSent,
        .peer = peer,
        .progress = &progress,
        .number = snapshot.index.value,
        .other_number = snapshot.term.value});
}

void Reports::snapshot_sent(NodeId peer, const Progress& progress, Index index) const {
  step({.kind = StepKind::kSnapshotPauses, .peer = peer, .progress = &progress});
  event({.kind = EventKind::kSnapshotSent,
         .reason = Reason::kLogCompacted,
         .peer = peer,
         .term = core_.term_,
         .index = index});
}

void Reports::snapshot_recovered(NodeId peer, const Progress& progress) const {
  step({.kind = StepKind::kSnapshotRecovered, .peer = peer, .progress = &progress});
}

void Reports::unreachable(NodeId peer, const Progress& progress) const {
  step({.kind = StepKind::kUnreachable, .peer = peer, .progress = &progress});
}

// --- Members, transfers and reads

void Reports::change_refused(const ConfChange& change, EntryType type, Reason reason,
                             const char* etcds_words) const {
  const Index applied = core_.log_.applied();
  step({.kind = StepKind::kConfChangeIgnored,
        .number = core_.pending_change_.value,
        .other_number = applied.value,
        .change = &change,
        .flag = type == EntryType::kConfChange,
        .text = etcds_words});
  event({.kind = EventKind::kProposalDropped,
         .reason = reason,
         .role = core_.role_,
         .term = core_.term_,
         .index = core_.pending_change_,
         .other_index = applied});
}

void Reports::members_changed() const {
  step({.kind = StepKind::kConfigSwitched});
  event({.kind = EventKind::kConfigChanged,
         .term = core_.term_,
         .index = core_.log_.applied(),
         .members = core_.members_.voters});
}

void Reports::left_joint() const { step({.kind = StepKind::kAutoLeave}); }

void Reports::transfer_refused(NodeId to, Reason reason) const {
  event({.kind = EventKind::kMessageIgnored, .reason = reason, .peer = to, .term = core_.term_});
}

void Reports::transfer_started() const {
  step({.kind = StepKind::kTransferStarts, .peer = core_.transferee_});
  event({.kind = EventKind::kTransferStarted, .peer = core_.transferee_, .term = core_.term_});
}

void Reports::transfer_aborted(NodeId to, Reason reason) const {
  event({.kind = EventKind::kTransferAborted, .reason = reason, .peer = to, .term = core_.term_});
}

void Reports::timeout_now_at_once() const {
  step({.kind = StepKind::kTimeoutNowAtOnce, .peer = core_.transferee_});
}

void Reports::timeout_now_received(const Message& message) const {
  step({.kind = StepKind::kTimeoutNowReceived, .message = &message});
}

void Reports::forgets_leader() const { step({.kind = StepKind::kForgetsLeader}); }

void Reports::forget_refused() const { step({.kind = StepKind::kForgetRefused}); }

void Reports::read_confirmed(Index index, bool on_lease) const {
  if (core_.observer_ == nullptr) return;
  event({.kind = EventKind::kReadConfirmed,
         .votes = count_among_voters({}),
         .term = core_.term_,
         .index = index,
         .on_lease = on_lease});
}

// --- The disk

void Reports::durable() const {
  if (core_.observer_ == nullptr) return;
  event({.kind = EventKind::kDurable, .term = core_.term_, .index = core_.log_.durable()});
}

void Reports::write_of_older_term(const ReadyId& write) const {
  step({.kind = StepKind::kWriteOfOlderTerm, .term = write.term});
}

void Reports::write_missing(const ReadyId& write) const {
  step({.kind = StepKind::kUnstableMissing, .number = write.last_index.value});
}

void Reports::write_replaced(const ReadyId& write) const {
  step({.kind = StepKind::kUnstableMismatch,
        .term = write.last_term,
        .other_term = core_.log_.term_or_zero(write.last_index),
        .number = write.last_index.value});
}

}  // namespace raft
