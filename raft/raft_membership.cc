// Membership changes (thesis chapter 4). A change takes effect on each member when that member
// applies it: the caller then passes it to apply_conf_change().
#include <algorithm>
#include <utility>

#include "raft/raft.h"
#include "raft/reports.h"

namespace raft {

void Raft::load_members(ConfState members) {
  members_ = std::move(members);
  progress_.clear();
  for (const NodeId id : member_ids(members_)) {
    Progress peer;
    peer.is_learner = is_learner(members_, id);
    peer.next = next_index(log_.last_index());
    progress_.emplace_back(id, peer);
  }
}

Status Raft::propose_conf_change(const ConfChange& change, bool first_version) {
  if (first_version) {
    if (change.changes.size() != 1 || change.transition != ConfTransition::kAuto) {
      return Error{Code::kInvalidArgument,
                   "a change of the first version is a single one without transition"};
    }
    return propose(EntryType::kConfChange, encode_conf_change_v1(change));
  }
  return propose(EntryType::kConfChangeV2, encode_conf_change_v2(change));
}

bool Raft::refuse_change(const ConfChange& change, EntryType type, Index before) const {
  if (!config_.conf_change_validation) return false;
  const bool joint = !members_.outgoing.empty();
  const char* why = nullptr;  // the reason, worded as in etcd's log line
  Reason reason = Reason::kPendingConfChange;
  bool pending = before > log_.applied();
  if (wrong(Mistake::kSeveralChangesPending)) pending = false;
  if (asks(Rule::kChangePending, pending, before)) {
    // With two changes pending, the old and the new majority might not overlap.
    why = "possible unapplied conf change at index";
  } else if (asks(Rule::kStillJoint, joint && !change.changes.empty())) {
    why = "must transition out of joint config first";
    reason = Reason::kStillJoint;
  } else if (asks(Rule::kNotJoint, !joint && change.changes.empty())) {
    why = "not in joint state; refusing empty conf change";
    reason = Reason::kNotJoint;
  }
  if (why == nullptr) return false;
  report().change_refused(change, type, reason, why);
  return true;
}

Result<ConfState> Raft::apply_conf_change(const ConfChange& change) {
  if (halted_ != nullptr) return Error{Code::kCorruption, halted_};
  log_.follow_compaction();
  RAFT_TRY_ASSIGN(Membership changed,
                  apply_change({members_, progress_}, change, log_.last_index()));
  return switch_to(std::move(changed));
}

ConfState Raft::switch_to(Membership membership) {
  members_ = std::move(membership.config);
  progress_ = std::move(membership.progress);
  does(Rule::kSwitchesMembers);
  report().members_changed();
  const bool campaigns = role_ == Role::kCandidate || role_ == Role::kPreCandidate;
  if (campaigns && !is_voter(members_, config_.id) && config_.votes_carry_commit) {
    become_follower(term_, kNoNode, Reason::kRemovedFromConfig, kNoNode);
  }
  if (role_ != Role::kLeader) return members_;
  confirm_reads_again();
  const Progress* own = find_progress(progress_, config_.id);
  if (asks(Rule::kLeaderRemoved, own == nullptr || own->is_learner)) {
    // The change has removed or demoted this leader, so it may step down (thesis section 4.2.2).
    if (config_.step_down_on_removal) {
      become_follower(term_, kNoNode, Reason::kRemovedFromConfig, kNoNode);
    }
    if (wrong(Mistake::kRemovedLeaderStops)) return members_;
    if (role_ != Role::kLeader) return members_;
  }
  if (maybe_commit()) {
    // A majority of the new voters may hold entries that a majority of the old ones did not.
    release_held_reads();
    broadcast_append();
  } else {
    // Send entries to new members at once, without waiting for a heartbeat.
    for (auto& [id, peer] : progress_) {
      if (id != config_.id) owe_append(id, peer, false);
    }
  }
  if (transferee_ != kNoNode && !is_voter(members_, transferee_)) {
    abort_transfer(Reason::kRemovedFromConfig);
  }
  return members_;
}

// The answers so far may be a majority of the new voters, and no further answer may come.
void Raft::confirm_reads_again() {
  if (wrong(Mistake::kNewMembersConfirmNoRead)) return;
  answer_reads(reads_.take_confirmed(members_));
}

// With auto_leave, the leader proposes to leave the joint configuration once it has applied the
// change that began it. If a transfer blocks the proposal, the leader retries when it gives the
// transfer up, and whenever it applies entries.
void Raft::leave_joint_if_due() {
  if (role_ != Role::kLeader || !members_.auto_leave || log_.applied() < pending_change_) return;
  does(Rule::kLeavesJoint);
  if (handle_proposal({.type = MessageType::kPropose,
                       .from = config_.id,
                       .entries = {std::make_shared<const Entry>(
                           Entry{{}, {}, EntryType::kConfChangeV2, {}})}})) {
    report().left_joint();
  }
}

// A leader appends a change only after it has applied the one before. So at the start, all changes
// in the log but the last are committed, even if the stored commit index is lower.
void Raft::commit_older_change() {
  if (!config_.conf_change_validation || !config_.log_was_validated) return;
  if (wrong(Mistake::kSeveralChangesPending)) return;
  if (wrong(Mistake::kChangeBeforeOwnCommit)) return;
  if (wrong(Mistake::kOlderChangeLooksOpen)) return;
  const Index last = log_.last_change_in(log_.committed(), log_.last_index());
  if (last.value == 0) return;
  const Index older = log_.last_change_in(log_.committed(), previous_index(last));
  if (older.value > 0) log_.commit_to(older);
}

Message Raft::with_commit(Message message) const {
  if (config_.votes_carry_commit) {
    // A damaged log may end before entries that this member has applied.
    const Index held = log_.held_commit();
    const bool lost = applied_at_start_.index > held;
    message.commit = lost ? applied_at_start_.index : held;
    message.commit_term = lost ? applied_at_start_.term : log_.term_or_zero(held);
  }
  return message;
}

// True if this follower knows of a committed change that the append's sender takes for uncommitted.
// Compacted entries may have held one, too.
bool Raft::leader_may_miss_change(const Message& append) const {
  if (wrong(Mistake::kLeaderMissesChange)) return false;
  return next_index(append.commit) < log_.first_index() ||
         log_.last_change_in(append.commit, log_.held_commit()).value > 0;
}

// Handles the commit index in a message that with_commit() has made.
void Raft::learn_of_commit(const Message& message) {
  if (halted_ != nullptr) return;
  learn_of_change(message);
  if (message.type == MessageType::kAppendReply) return learn_from_damaged(message);
  learn_of_missed_commit(message.from, {message.commit, message.commit_term});
}

// A member that has missed the commit of a change goes by the old members. It may then refuse every
// candidate and never win itself, so no leader could bring the news. As a leader it may wait for
// members that are gone. It learns of the commit from a vote request or a reply instead. Other
// commits can wait for a leader.
void Raft::learn_of_change(const Message& message) {
  if (wrong(Mistake::kLeaderMissesChange) &&
      (role_ == Role::kLeader || message.type == MessageType::kAppendReply))
    return;
  // The sender of a pre-vote request, or of a granted pre-vote, is still in an earlier term.
  const bool pre_vote = message.type == MessageType::kPreVote ||
                        (message.type == MessageType::kPreVoteReply && !message.reject);
  const Term senders{message.term.value - (pre_vote ? 1 : 0)};
  const Index before = log_.committed();
  const bool news = log_.matches(message.commit, message.commit_term) &&
                    log_.last_change_in(before, message.commit).value > 0;
  // While this member hears from a leader, it ignores higher terms, and that leader will tell it.
  const bool ignored = senders > term_ && leader_lease_holds();
  if (!asks(Rule::kLearnsOfChange, news && !ignored, message)) return;
  // The commit may have happened in the sender's term. A leader of an older term may lack the
  // entry, so this member must not follow one any more.
  if (senders > term_) become_follower(senders, kNoNode, Reason::kHigherTermSeen, message.from);
  log_.commit_to(message.commit);
  report().committed_by(message.from, Reason::kVoterSaid, before);
  // A candidate has asked the old members. It campaigns again once it has applied the change. After
  // a grant it goes on: it may win with the members before or after this one change.
  const bool is_request =
      message.type == MessageType::kVote || message.type == MessageType::kPreVote;
  const bool campaigns = role_ == Role::kCandidate || role_ == Role::kPreCandidate;
  if (campaigns && (is_request || message.reject))
    become_follower(term_, kNoNode, Reason::kVoterSaid, message.from);
}

// A follower with a damaged log may need a snapshot, and takes none that is older than its state.
// If the leader has missed that commit, and needs this follower for a majority, neither could go
// on. So the leader takes the follower's word.
void Raft::learn_from_damaged(const Message& reply) {
  const Index before = log_.committed();
  if (role_ != Role::kLeader || reply.term != term_) return;
  if (reply.commit <= before || !log_.matches(reply.commit, reply.commit_term)) return;
  does(Rule::kLearnsFromFollower, reply);
  if (wrong(Mistake::kLeaderMissesChange))
    become_follower(term_, kNoNode, Reason::kVoterSaid, reply.from);
  log_.commit_to(reply.commit);
  report().committed_by(reply.from, Reason::kVoterSaid, before);
}

// If a node outside this member's voters campaigns or leads, the members have changed. If that node
// knows of a committed entry that this log lacks, this member can never win (section 5.4.1). Its
// elections would not even reach that node, and only raise a term that deposes every leader.
void Raft::learn_of_missed_commit(NodeId from, LogEnd commit) {
  if (wrong(Mistake::kOutdatedMemberCampaigns)) return;
  if (is_voter(members_, from) || commit.index < missed_commit_.index) return;
  if (commit.index > missed_commit_.index || commit.term.value > 0) missed_commit_ = commit;
  if (!lacks_committed() || (role_ != Role::kCandidate && role_ != Role::kPreCandidate)) return;
  does(Rule::kGivesUpElection, missed_commit_.index);
  become_follower(term_, kNoNode, Reason::kVoterSaid, from);
}

bool Raft::lacks_committed() const {
  const auto [index, term] = missed_commit_;
  if (index <= log_.committed()) return false;
  return index > log_.last_index() || (term.value > 0 && !log_.matches(index, term));
}

}  // namespace raft
