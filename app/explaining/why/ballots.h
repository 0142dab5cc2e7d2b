// Where each vote of one election stands.
#pragma once

#include "app/explaining/why/moment.h"

namespace why {

// The latest election of a node. REQUIRES: the node is a candidate, or has lost in its term.
class Election {
 public:
  Election(const Moment& moment, const NodeView& candidate);

  bool is_pre_vote() const { return pre_vote_; }
  // The term that the candidate asks for. In a pre-vote, that term has not begun.
  raft::Term term() const { return term_; }
  const Fact* start() const { return start_; }
  // True if the candidate has counted this node's vote.
  bool has_vote(NodeId voter) const;
  std::vector<NodeLine> lines() const;

 private:
  NodeLine line(const NodeView& voter) const;
  NodeLine after_yes(const NodeView& voter, const Fact& yes) const;
  NodeLine unanswered(const NodeView& voter) const;
  // Adds the rule of Raft that demands a refusal for which the voter gives no reason.
  Phrase with_rule(const Phrase& refused, const NodeView& voter, const Fact& no) const;
  // Returns the first answer of this voter that the candidate has counted, or null.
  const Fact* counted(NodeId voter) const;
  // Returns the voter's latest decision of this kind about this election's request, or null.
  const Fact* decision(NodeId voter, bool (*is)(const raft::Event&)) const;
  const Fact* latest(const std::function<bool(const Fact&)>& fits) const;
  // Returns the sending, the loss or the arrival of the voter's grant, or null.
  const Fact* grant(NodeId voter, FactKind kind) const;
  bool is_request(const raft::Message* message) const;
  bool is_reply(const raft::Message* message) const;

  const Moment& moment_;
  const NodeView& candidate_;
  const Fact* start_;  // null if the facts do not reach back that far
  bool pre_vote_;
  raft::Term term_;
};

}  // namespace why
