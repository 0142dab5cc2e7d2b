// Handing leadership to another member (thesis section 3.10), and forgetting a leader.
#include "raft/raft.h"
#include "raft/reports.h"

namespace raft {

Status Raft::transfer_leader(NodeId to) {
  if (halted_ != nullptr) return Error{Code::kCorruption, halted_};
  log_.follow_compaction();
  handle_transfer(to);
  return ok();
}

// Starts a transfer to `to`. A follower forwards the request to its leader.
void Raft::handle_transfer(NodeId to) {
  if (asks(Rule::kForwardsTransfer, role_ == Role::kFollower && leader_ != kNoNode)) {
    send({.type = MessageType::kTransferLeader, .to = leader_, .from = to});
    return;
  }
  if (asks(Rule::kTransferWithoutLeader, role_ != Role::kLeader)) return;
  Progress* peer = find_progress(progress_, to);
  if (asks(Rule::kTargetNoVoter, peer == nullptr || peer->is_learner, to)) {
    report().transfer_refused(to, Reason::kNotPromotable);
    return;
  }
  if (asks(Rule::kTransferDuringLease, ticks_ < may_commit_at_, may_commit_at_ - ticks_)) {
    // Refuse while the previous leader's lease may still be valid. As leader, `to` would commit
    // without waiting for that lease to expire.
    report().transfer_refused(to, Reason::kFormerLease);
    return;
  }
  if (asks(Rule::kTargetUnchanged, transferee_ == to, to)) return;
  if (asks(Rule::kTargetIsLeader, to == config_.id)) return give_up_transfer(Reason::kTransferring);
  does(Rule::kStartsTransfer, to);
  abort_transfer(Reason::kTransferring);
  // The transfer must finish within one election timeout.
  timer_.elapsed = 0;
  transferee_ = to;
  lease_.clear();
  report().transfer_started();
  if (asks(Rule::kTargetCaughtUp, peer->match == log_.last_index(), to)) {
    send_timeout_now(to);
    report().timeout_now_at_once();
  } else {
    // Let the target catch up first. handle_append_reply() then sends TimeoutNow.
    owe_append(to, *peer, true);
  }
}

void Raft::send_timeout_now(NodeId to) {
  lease_given_up_ = true;
  send({.type = MessageType::kTimeoutNow, .to = to});
}

void Raft::abort_transfer(Reason reason) {
  if (transferee_ == kNoNode) return;
  const NodeId was = transferee_;
  transferee_ = kNoNode;
  report().transfer_aborted(was, reason);
}

void Raft::give_up_transfer(Reason reason) {
  abort_transfer(reason);
  if (wrong(Mistake::kAbortedTransferStaysJoint)) return;
  // The transfer has blocked all proposals, and an idle leader would not try this one again.
  leave_joint_if_due();
}

// After a follower forgets its leader, it may grant votes and pre-votes despite check-quorum's
// lease. This is for callers that know that the leader is gone.
Status Raft::forget_leader() {
  if (halted_ != nullptr) return Error{Code::kCorruption, halted_};
  if (role_ != Role::kFollower) return ok();
  if (asks(Rule::kLeaseReadsForbidForgetting, config_.read_mode == ReadMode::kLease)) {
    // Refuse, since the leader may be answering reads from a lease that relies on this node.
    report().forget_refused();
    return Error{Code::kUnavailable, "a leader is not forgotten while it may answer lease reads"};
  }
  if (!asks(Rule::kForgetsLeader, leader_ != kNoNode)) return ok();
  report().forgets_leader();
  leader_ = kNoNode;
  set_role(Role::kFollower, Reason::kNone, kNoNode);
  return ok();
}

}  // namespace raft
