// What a rule has seen when it was checked, as numbers. Step and the record word them alike.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "app/simulation/cluster/config.h"
#include "kv/watcher.h"

namespace decisions {

// Bit i - 1 stands for node i.
using NodeSet = std::uint16_t;
NodeSet set_of(const std::vector<raft::NodeId>& nodes);
std::vector<raft::NodeId> nodes_in(NodeSet set);

// A message between nodes, without its entries and its snapshot.
struct MessageHead {
  raft::MessageType type = raft::MessageType::kHup;
  bool reject = false;
  raft::NodeId from;
  raft::Term term, log_term;  // for a snapshot, `log_term` and `index` name its last entry
  raft::Index index, commit, reject_hint;
  std::uint64_t entries = 0;
  bool operator==(const MessageHead&) const = default;
};
MessageHead head_of(const raft::Message& message);

// The node's values are those from before the rule takes effect.
struct Seen {
  raft::NodeId node;
  raft::Dialect dialect = raft::Dialect::kEtcd;  // not known to a rule of the world
  raft::Role role = raft::Role::kFollower;
  raft::NodeId leader, vote;
  raft::Term term;
  raft::Index first, last, commit, applied;
  // The rule's subject (raft::Subject), or the two numbers of a server's rule (kv::Rule).
  std::uint64_t number = 0, second = 0;
  std::uint64_t limit = 0;  // the option or the version that the rule compares with

  // --- Only for a rule of the core.
  MessageHead message;  // that the rule is about
  raft::Term last_term;
  raft::Index fresh;      // the first entry that is new to the log, or to the commit index; 0: none
  raft::Term fresh_term;  // its term
  raft::Term term_there;  // of the log's entry that the rule compares
  std::uint64_t waited = 0, timeout = 0;
  std::optional<std::uint64_t> lease_age;
  raft::NodeId transferee;
  raft::Reason barred_by = raft::Reason::kNone;
  bool damaged = false, installing = false;
  NodeSet voters = 0, outgoing = 0, learners = 0;
  NodeSet granted = 0, refused = 0;  // the votes of its election
  raft::Index next;                  // of the follower that the rule is about

  // --- For a rule of the core, and for the choice of a compaction's index.
  NodeSet active = 0;                                 // have answered since the last check
  std::array<raft::Index, sim::kMaxNodes> matches{};  // by node, from n1 on

  raft::Index match_of(raft::NodeId peer) const;
  bool operator==(const Seen&) const = default;
};
Seen seen_by(const raft::RuleCheck& check);
Seen seen_by(const kv::RuleCheck& check);

}  // namespace decisions
