#include "app/simulation/checks/majorities.h"

#include <algorithm>
#include <string>
#include <utility>

#include "app/support/words/lists.h"
#include "raft/quorum.h"

namespace check {
namespace {

// Programs differ in when a change of members counts, so there is no verdict while one is open.
bool has_majority(const WatchedNode& node, const std::vector<NodeId>& nodes) {
  if (!node.members || node.last_change > node.applied) return false;
  const raft::ConfState& members = *node.members;
  if (!members.outgoing.empty() || !raft::is_voter(members, node.id)) return false;
  return nodes.size() >= raft::majority_of(members.voters.size());
}

bool may_count(const WatchedNode& node, NodeId other) {
  return node.members && raft::is_voter(*node.members, other);
}

}  // namespace

void Majorities::term_is_over(const WatchedNode& node) {
  // The candidate's own timer soon ends its term. It must have had some time to act before that.
  std::erase_if(elections_, [&node](const Majority& votes) {
    return !votes.term_over && 2 * (node.ran.millis - votes.since.millis) < node.timeout.millis;
  });
  for (Majority& votes : elections_) votes.term_over = true;
  won_ = false;
  votes_.clear();
  copies_.clear();
  entries_.clear();
  held_ = {};
}

void Majorities::members_changed() {
  votes_.clear();
  copies_.clear();
  entries_.clear();
  elections_.clear();
}

void Majorities::voted(const WatchedNode& candidate, NodeId voter, const sim::Position& at) {
  if (won_ || !may_count(candidate, voter)) return;
  if (votes_.empty()) votes_.push_back(candidate.id);
  if (std::count(votes_.begin(), votes_.end(), voter) == 0) votes_.push_back(voter);
  if (!has_majority(candidate, votes_)) return;
  won_ = true;
  std::sort(votes_.begin(), votes_.end());
  elections_.push_back({.at = at,
                        .completed_by = voter,
                        .term = candidate.term,
                        .nodes = votes_,
                        .voters = candidate.members->voters.size(),
                        .since = candidate.ran});
}

void Majorities::acknowledged(const WatchedNode& leader, NodeId follower, Index index,
                              const sim::Position& at) {
  if (!may_count(leader, follower) || index <= copies_[follower]) return;
  copies_[follower] = index;
  count_copies(leader, follower, at);
}

void Majorities::count_copies(const WatchedNode& leader, NodeId last_heard,
                              const sim::Position& at) {
  if (!leader.own_from) return;
  Majority best;
  copies_[leader.id] = leader.stored;
  for (const auto& [holder, copied] : copies_) {
    const Index index = std::min(copied, leader.stored);
    if (index <= std::max({held_, leader.commit, best.index}) || index < *leader.own_from) continue;
    std::vector<NodeId> nodes;
    for (const auto& [other, others] : copies_) {
      if (others >= index) nodes.push_back(other);
    }
    if (!has_majority(leader, nodes)) continue;
    best = {.at = at,
            .completed_by = last_heard,
            .term = leader.term,
            .nodes = std::move(nodes),
            .voters = leader.members->voters.size(),
            .since = leader.ran,
            .heartbeats = leader.heartbeats,
            .index = index,
            .commit = leader.commit,
            .commit_after = leader.commit};
  }
  if (best.index.value == 0) return;
  held_ = best.index;
  entries_.push_back(std::move(best));
}

void Majorities::follow(const WatchedNode& node, const sim::Position& now) {
  if (!elections_.empty() && elections_.back().at == now) {
    elections_.back().stepped_down = node.role == Role::kFollower;
  }
  if (!entries_.empty() && entries_.back().at == now) entries_.back().commit_after = node.commit;
  if (node.leads) {
    std::erase_if(elections_, [&node](const Majority& votes) { return votes.term == node.term; });
  } else {
    entries_.clear();
  }
  if (std::exchange(commit_, node.commit) >= node.commit) return;
  std::erase_if(entries_, [&node](const Majority& held) { return held.index <= node.commit; });
  // A leader may commit one entry at a time.
  for (Majority& held : entries_) {
    held.since = node.ran;
    held.heartbeats = node.heartbeats;
  }
}

void Majorities::wait(const WatchedNode& node, const sim::Position& now, std::uint64_t heartbeats,
                      Differences& found) {
  using words::phrase;
  // The longest election timeout is twice the shortest.
  const auto is_overdue = [&node](const Majority& majority) {
    return node.ran.millis - majority.since.millis >=
           (majority.term_over ? 1 : 2) * node.timeout.millis;
  };
  const auto suspicion = [&](const Majority& majority, std::string_view name) {
    return Difference{.name = name,
                      .at = majority.at,
                      .evidence = now,
                      .node = node.id,
                      .peer = majority.completed_by,
                      .suspicion = true,
                      .cite = "figure 2"};
  };
  for (; !elections_.empty() && is_overdue(elections_.front());
       elections_.erase(elections_.begin())) {
    const Majority& votes = elections_.front();
    Difference out = suspicion(votes, "majority-not-leading");
    out.text = phrase(
        "{1} has received {2} of {3} votes in term {4}, and an election timeout "
        "later it has not led that term",
        node.id, votes.nodes.size(), votes.voters, votes.term);
    out.rule = phrase("A candidate with a majority of the votes becomes leader.");
    out.deed =
        phrase("Yours has the votes of {1}, and does not lead.", words::node_list(votes.nodes));
    out.value = {"role", "candidate", "leader", "candidate"};
    if (votes.stepped_down) out.value->actual = "follower";
    found.push_back(std::make_shared<const Difference>(std::move(out)));
  }
  for (; !entries_.empty(); entries_.erase(entries_.begin())) {
    const Majority& held = entries_.front();
    const std::uint64_t ticks = kHeartbeatsToCommit * node.heartbeat_tick;
    const bool has_had_time =
        ticks > 0 && node.ran.millis - held.since.millis >= sim::ticks(ticks).millis;
    if (!(is_overdue(held) || has_had_time) || node.heartbeats - held.heartbeats < heartbeats)
      return;
    Difference out = suspicion(held, "majority-not-committed");
    out.text = phrase(
        "{1} knows that {2} of {3} nodes have entry {4} of its term, and an election "
        "timeout later it has not committed it",
        node.id, held.nodes.size(), held.voters, held.index);
    if (!is_overdue(held)) {
      out.text = phrase(
          "{1} knows that {2} of {3} nodes have entry {4} of its term, and {5} ticks later it has "
          "not committed it",
          node.id, held.nodes.size(), held.voters, held.index, ticks);
    }
    out.rule = phrase("A leader commits an entry of its term once a majority has it.");
    out.deed = phrase("Yours does not commit entry {1}, although it is on {2}.", held.index,
                      words::node_list(held.nodes));
    out.value = {"commit", std::to_string(held.commit.value), std::to_string(held.index.value),
                 std::to_string(held.commit_after.value)};
    found.push_back(std::make_shared<const Difference>(std::move(out)));
  }
}

}  // namespace check
