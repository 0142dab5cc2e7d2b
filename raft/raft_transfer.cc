// Handing leadership to another member (thesis section 3.10), and forgetting a leader.
#include "raft/raft.h"

namespace raft {

Status Raft::transfer_leader(NodeId to) {
  if (halted_ != nullptr) return Error{Code::kCorruption, halted_};
  log_.follow_compaction();
  handle_transfer(to);
  return ok();
}

// Starts a transfer to `to`. A follower forwards the request to its leader.
void Raft::handle_transfer(NodeId to) {
  if (role_ == Role::kFollower && leader_ != kNoNode) {
    send({.type = MessageType::kTransferLeader, .to = leader_, .from = to});
    return;
  }
  if (role_ != Role::kLeader) return;
  Progress* peer = find_progress(progress_, to);
  if (peer == nullptr || peer->is_learner) {
    tell({.kind = EventKind::kMessageIgnored,
          .reason = Reason::kNotPromotable,
          .peer = to,
          .term = term_});
    return;
  }
  if (ticks_ < may_commit_at_) {
    // Refuse while the previous leader's lease may still be valid. As leader, `to` would commit
    // without waiting for that lease to expire.
    tell({.kind = EventKind::kMessageIgnored,
          .reason = Reason::kFormerLease,
          .peer = to,
          .term = term_});
    return;
  }
  if (transferee_ == to) return;
  abort_transfer(Reason::kTransferring);
  if (to == config_.id) return;
  note({.kind = StepKind::kTransferStarts, .peer = to});
  // The transfer must finish within one election timeout.
  timer_.elapsed = 0;
  transferee_ = to;
  lease_.clear();
  tell({.kind = EventKind::kTransferStarted, .peer = to, .term = term_});
  if (peer->match == log_.last_index()) {
    send_timeout_now(to);
    note({.kind = StepKind::kTimeoutNowAtOnce, .peer = to});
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
  tell({.kind = EventKind::kTransferAborted, .reason = reason, .peer = was, .term = term_});
}

// After a follower forgets its leader, it may grant votes and pre-votes despite check-quorum's
// lease. This is for callers that know that the leader is gone.
Status Raft::forget_leader() {
  if (halted_ != nullptr) return Error{Code::kCorruption, halted_};
  if (role_ != Role::kFollower) return ok();
  if (config_.read_mode == ReadMode::kLease) {
    // Refuse, since the leader may be answering reads from a lease that relies on this node.
    note({.kind = StepKind::kForgetRefused});
    return Error{Code::kUnavailable, "a leader is not forgotten while it may answer lease reads"};
  }
  if (leader_ == kNoNode) return ok();
  note({.kind = StepKind::kForgetsLeader});
  leader_ = kNoNode;
  set_role(Role::kFollower, Reason::kNone, kNoNode);
  return ok();
}

}  // namespace raft
