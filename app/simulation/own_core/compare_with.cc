// Compares the behaviour of the user's program with Raft's rules.
#include <algorithm>
#include <utility>

#include "app/simulation/own_core/core.h"

namespace own {

Standing OwnCore::standing() const {
  Standing out;
  out.id = id_;
  out.term = hard_state_.term;
  if (const auto told = told_votes_.find(out.term); told != told_votes_.end()) {
    out.vote = told->second;
  }
  out.own_vote = hard_state_.vote;
  out.role = soft_state_.role;
  out.leader = soft_state_.leader;
  out.commit = commit_;
  out.log = &log_;
  out.base_term = base_term_;
  out.config = &config_;
  return out;
}

std::optional<Expected> OwnCore::expected_of(const raft::Message* message) const {
  if (message == nullptr) return std::nullopt;
  Standing before = standing();
  // A node is bound by a vote that it has sent, even if its program has since forgotten that term.
  const auto told = told_votes_.find(message->term);
  if (told != told_votes_.end() && message->term > before.term) {
    before.term = message->term;
    before.vote = told->second;
    before.role = raft::Role::kFollower;
  }
  return expect(before, *message);
}

void OwnCore::compare_with(const std::optional<Expected>& expected, const Standing& before,
                           const raft::Message* message, const OwnReady& ready) {
  const Standing after = standing();
  DifferencePtr found;
  if (at_->before == nullptr && after.role != raft::Role::kFollower) {
    kv::Difference odd_role;
    odd_role.kind = kv::DifferenceKind::kStartsInRole;
    odd_role.term = after.term;
    odd_role.role = after.role;
    found = std::make_shared<const kv::Difference>(std::move(odd_role));
  }
  if (expected) found = compare(*expected, *message, after, ready.messages);
  if (!found) found = check_leader(before, after, {votes_.granted, acknowledged_});
  if (!found) found = check_appends(after, ready.messages);
  for (const raft::Message& sent : ready.messages) {
    if (found || sent.type != raft::MessageType::kVote) continue;
    const auto told = told_votes_.find(sent.term);
    if (told == told_votes_.end() || told->second == id_) continue;
    kv::Difference twice;
    twice.kind = kv::DifferenceKind::kVotesForItself;
    twice.peer = told->second;
    twice.term = sent.term;
    found = std::make_shared<const kv::Difference>(std::move(twice));
  }
  if (!found) return;
  notes_.push_back({.kind = kv::NoteKind::kDiffers, .difference = std::move(found)});
}

void OwnCore::compare_start(const raft::HardState& stored) {
  if (stored.vote == raft::kNoNode || hard_state_.vote != raft::kNoNode ||
      hard_state_.term > stored.term)
    return;
  kv::Difference forgotten;
  forgotten.kind = kv::DifferenceKind::kStartsWithoutVote;
  forgotten.peer = stored.vote;
  forgotten.term = stored.term;
  notes_.push_back({.kind = kv::NoteKind::kDiffers,
                    .difference = std::make_shared<const kv::Difference>(std::move(forgotten))});
}

// Records the votes in outgoing messages. A node that requests votes has voted for itself.
void OwnCore::remember_votes(const OwnReady& ready) {
  for (const raft::Message& sent : ready.messages) {
    if (sent.type == raft::MessageType::kVote) told_votes_.emplace(sent.term, id_);
    if (sent.type == raft::MessageType::kVoteReply && !sent.reject) {
      told_votes_.emplace(sent.term, sent.to);
    }
  }
}

}  // namespace own
