// Pure functions that compute what a majority has decided. In a joint configuration (thesis section
// 4.3), the old and the new voters must each have a majority.
#pragma once

#include <span>
#include <utility>
#include <vector>

#include "raft/message.h"
#include "raft/progress.h"
#include "raft/types.h"

namespace raft {

enum class VoteResult : std::uint8_t { kPending, kLost, kWon };

// Each member's vote (true: granted), sorted by id and without duplicates.
using Votes = std::vector<std::pair<NodeId, bool>>;
// The leader's Progress for each member, sorted by id.
using ProgressMap = std::vector<std::pair<NodeId, Progress>>;

// Returns null if `id` is not a member.
inline const Progress* find_progress(const ProgressMap& progress, NodeId id) {
  for (const auto& [member, peer] : progress) {
    if (member == id) return &peer;
  }
  return nullptr;
}
inline Progress* find_progress(ProgressMap& progress, NodeId id) {
  return const_cast<Progress*>(find_progress(std::as_const(progress), id));
}

constexpr std::uint64_t majority_of(std::uint64_t voters) { return voters / 2 + 1; }

// Returns the highest index that a majority of `voters` holds. With no voters it returns the
// maximum, so that the empty `outgoing` list of a normal configuration blocks nothing.
Index majority_index(std::span<const NodeId> voters, const ProgressMap& progress);
Index committed_index(const ConfState& config, const ProgressMap& progress);

// With no voters the vote is won, so that an empty `outgoing` list blocks nothing.
VoteResult majority_vote(std::span<const NodeId> voters, const Votes& votes);
VoteResult vote_result(const ConfState& config, const Votes& votes);

// True if the leader has heard from a majority since the last check. `self` always counts.
bool quorum_active(const ConfState& config, const ProgressMap& progress, NodeId self);

// Returns the incoming and outgoing voters, ascending.
std::vector<NodeId> voter_ids(const ConfState& config);
// Returns the voters and learners, ascending.
std::vector<NodeId> member_ids(const ConfState& config);
bool is_voter(const ConfState& config, NodeId id);
bool is_learner(const ConfState& config, NodeId id);
inline bool is_member(const ConfState& config, NodeId id) {
  return is_voter(config, id) || is_learner(config, id);
}

}  // namespace raft
