// membership: two configurations that are in force at the same time never decide independently
// (thesis chapter 4). The check follows each node's configuration through its facts. The property
// is violated when
// - a leader appends a change while its log holds an earlier change that it has not applied;
// - a leader commits an entry, or a candidate wins, without a majority of its voters (of both
//   halves, in a joint configuration);
// - a node starts an election although it is not a voter in its own configuration;
// - a node moves to a configuration whose majorities need not overlap those of the previous one;
// - two nodes have different configurations after the same change.
// A node whose configuration is unknown, as in some traces, is not checked.
#pragma once

#include <map>
#include <optional>
#include <set>

#include "app/simulation/checks/model.h"
#include "app/simulation/checks/violation.h"

namespace check {

class MembershipChecks {
 public:
  void on_fact(const sim::Fact& fact, const Model& model, Findings& findings);

 private:
  struct Node {
    std::optional<raft::ConfState> config;
    Source source;                    // the fact that reported `config`
    bool by_snapshot = false;         // the next configuration comes from a snapshot
    std::map<Index, Source> changes;  // the membership changes in its log
    std::set<NodeId> votes;           // the votes that it got in its term, including its own
  };
  struct Agreed {
    raft::ConfState config;
    Source source;
  };

  void appended(const sim::Fact& fact, Node& node, Findings& findings);
  void applied(const sim::Fact& fact, const Node& node, Findings& findings);
  void committed(const sim::Fact& fact, const Node& node, Findings& findings) const;
  void campaigned(const sim::Fact& fact, Node& node, Findings& findings) const;
  void configured(const sim::Fact& fact, Node& node, Findings& findings);

  ByNode<Node> nodes_;
  std::map<Index, Agreed> agreed_;  // the key is the log index of the membership change
};

}  // namespace check
