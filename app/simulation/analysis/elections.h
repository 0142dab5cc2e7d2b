// How an election stands or has ended, and why.
#pragma once

#include <optional>
#include <span>
#include <utility>
#include <vector>
#include "app/simulation/analysis/majority.h"
#include "app/simulation/analysis/moment.h"

namespace analysis {

// The latest election of a node. REQUIRES: the node is a candidate, or has lost in its term.
class Election {
 public:
  Election(const Moment& moment, const NodeView& candidate);

  bool is_pre_vote() const { return pre_vote_; }
  // The term that the candidate asks for. In a pre-vote, that term has not begun.
  raft::Term term() const { return term_; }
  // Null if the facts do not reach back that far.
  const Fact* start() const { return start_; }
  // True if the candidate has counted this node's vote.
  bool has_vote(NodeId voter) const;
  // True if the candidate has counted this node's refusal. It keeps each voter's first answer.
  bool has_refusal(NodeId voter) const;
  // These return the voter's latest decision for or against the candidate, or null.
  const Fact* yes_of(NodeId voter) const;
  const Fact* no_of(NodeId voter) const;
  // Returns the votes that are missing, or nullopt if the candidate has a majority.
  std::optional<Shortfall> missing() const;
  // True if the voters that have not said no are no majority.
  bool is_turned_down() const;

  // Returns the sending, the loss or the arrival of the voter's grant, or null.
  const Fact* grant(NodeId voter, FactKind kind) const;
  // Returns the latest fact that fits since the election began, or null.
  const Fact* latest(const std::function<bool(const Fact&)>& fits) const;
  bool is_request(const raft::Message* message) const;
  // True for a reply that grants a vote in this election.
  bool is_reply(const raft::Message* message) const;

 private:
  // Returns the first answer of this voter that the candidate has counted, or null.
  const Fact* counted(NodeId voter) const;
  // Returns the voter's latest decision of this kind about this election's request, or null.
  const Fact* decision(NodeId voter, bool (*is)(const raft::Event&)) const;

  const Moment& moment_;
  const NodeView& candidate_;
  const Fact* start_;
  bool pre_vote_;
  raft::Term term_;
};

// Returns the fact in which the leader has won its term, or null.
const Fact* election_of(const Moment& moment, const NodeView& leader);

// Returns the voters with a newer log, if they are enough to stop the node. Otherwise none.
Nodes newer_logs_against(const ClusterView& view, const NodeView& node);

// Several candidates in one term, of whom none can win any more.
struct Tie {
  raft::Term term{};
  std::vector<std::pair<NodeId, Count>> votes{};  // given to each candidate
  // True if the rivals are the reason. False if no candidate reaches a majority anyway.
  bool split = false;
};
// Returns nullopt if the term has no tie, or if the nodes no longer show how they voted.
std::optional<Tie> tie_in(const ClusterView& view, raft::Term term);

// An election is decided within this time, unless the network is slow.
inline constexpr sim::Duration kElectionTime{4000};

// An election that has brought no leader, seen from a later moment.
struct Defeat {
  const Fact* last = nullptr;       // the last answer, or else the start
  const Fact* last_vote = nullptr;  // the last vote of the term, for any candidate
  bool outdated = false;            // a voter had a newer log
  bool forestalled = false;         // a voter had given its vote to another node
};
// `ballots` are changes of role and votes, from the election's start on. Returns nullopt if the
// candidate or a rival succeeds.
std::optional<Defeat> defeat_in(std::span<const Fact> ballots);

}  // namespace analysis
