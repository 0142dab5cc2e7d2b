// Serves reads without appending an entry to the log (thesis section 6.4).
#include <utility>

#include "raft/raft.h"
#include "raft/reports.h"

namespace raft {

Status Raft::read_index(std::string context, std::optional<ReadMode> mode) {
  if (halted_ != nullptr) return Error{Code::kCorruption, halted_};
  Entry entry;
  entry.data = std::move(context);
  handle_read_index({.type = MessageType::kReadIndex,
                     .entries = {std::make_shared<const Entry>(std::move(entry))}},
                    mode.value_or(config_.read_mode));
  return ok();
}

void Raft::handle_read_index(const Message& message, ReadMode mode) {
  if (message.type == MessageType::kReadIndexReply) {
    if (!asks(Rule::kReadIndexArrives, role_ == Role::kFollower, message)) return;
    read_states_.push_back({message.index, message.entries.front()->data});
    return;
  }
  if (asks(Rule::kForwardsRead, role_ == Role::kFollower && leader_ != kNoNode)) {
    Message forwarded = message;
    forwarded.to = leader_;
    send(std::move(forwarded));
    return;
  }
  // Without a leader the request is lost: the reader must time out.
  if (asks(Rule::kReadWithoutLeader, role_ != Role::kLeader)) return;
  if (wrong(Mistake::kLoneLeaderReadsEarly) && answer_if_alone(message)) return;
  bool early = !committed_in_own_term();
  // Mistake: answer before this leader has committed an entry of its own term.
  if (wrong(Mistake::kReadBeforeOwnCommit)) early = false;
  if (asks(Rule::kNoCommitInTerm, early)) {
    // Hold the read: entries of older terms may be committed without this leader knowing it yet.
    held_reads_.emplace_back(message, mode);
    return;
  }
  start_read(message, mode);
}

// Answers the read, and returns true, if this leader's own vote is a majority.
bool Raft::answer_if_alone(const Message& request) {
  const auto only_itself = [this](const std::vector<NodeId>& voters) {
    return voters.size() == 1 && voters.front() == config_.id;
  };
  bool alone =
      only_itself(members_.voters) && (members_.outgoing.empty() || only_itself(members_.outgoing));
  if (wrong(Mistake::kJointOfOneWaits) && !members_.outgoing.empty()) alone = false;
  if (asks(Rule::kOnlyVoter, alone)) answer_read(request, log_.committed());
  return alone;
}

// True if no other leader can commit anything before this leader's next tick.
bool Raft::holds_lease() const {
  if (role_ != Role::kLeader || !config_.check_quorum) return false;
  if (config_.peer_breaks_lease) return false;
  // In a transfer, voters ignore the lease. So do not use it once a transfer has started.
  bool given_up = transferee_ != kNoNode || lease_given_up_;
  if (wrong(Mistake::kLeaseOutlivesTransfer)) given_up = transferee_ != kNoNode;
  // Nodes tick at different times, so a follower's timeout may end up to one tick earlier.
  std::uint64_t now = ticks_ + 1;
  if (wrong(Mistake::kLeaseOneTickLong)) now = ticks_;
  // Without `lease_from_answers`, a leader trusts its lease for as long as it leads, as in etcd.
  return !config_.lease_from_answers ||
         (!given_up && lease_.holds(members_, config_.id, now, config_.election_tick));
}

void Raft::start_read(Message request, ReadMode mode) {
  if (wrong(Mistake::kLoneLeaderReadsEarly)) return read_with_others(std::move(request), mode);
  if (!answer_if_alone(request)) read_with_others(std::move(request), mode);
}

void Raft::read_with_others(Message request, ReadMode mode) {
  // Without check-quorum there is no lease, so a lease read is handled as a safe read.
  if (mode == ReadMode::kLease && config_.check_quorum && asks(Rule::kLeaseHolds, holds_lease())) {
    return answer_read(request, log_.committed(), true);
  }
  // Record the commit index now, since the replies prove leadership only up to this moment.
  does(Rule::kAsksForConfirmation);
  broadcast_heartbeat(reads_.add(std::move(request), log_.committed(), config_.id));
}

void Raft::release_held_reads() {
  if (held_reads_.empty() || !committed_in_own_term()) return;
  for (auto& [request, mode] : std::exchange(held_reads_, {})) start_read(std::move(request), mode);
}

void Raft::confirm_reads(NodeId from, std::uint64_t number) {
  if (number == 0) return;
  lease_.answered(number, from);
  // Mistake: count the lease from the reply's arrival, although the reply may have been delayed.
  if (wrong(Mistake::kLeaseFromReply)) lease_.renewed(from, ticks_);
  // Mistake: let a reply to an earlier heartbeat confirm the newest read.
  if (wrong(Mistake::kReadContextReused) && !reads_.empty()) number = reads_.newest();
  if (!reads_.empty()) answer_reads(reads_.acknowledge(members_, number, from));
}

void Raft::answer_reads(const std::vector<ReadQueue::Read>& confirmed) {
  for (const ReadQueue::Read& read : confirmed) answer_read(read.request, read.index);
}

void Raft::answer_read(const Message& request, Index index, bool on_lease) {
  does(Rule::kConfirmsRead, index);
  report().read_confirmed(index, on_lease);
  if (request.from == kNoNode || request.from == config_.id) {
    read_states_.push_back({index, request.entries.front()->data});
    return;
  }
  send({.type = MessageType::kReadIndexReply,
        .to = request.from,
        .index = index,
        .entries = request.entries});
}

}  // namespace raft
