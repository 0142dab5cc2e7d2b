// Checks Raft's safety properties (paper figure 3) after each command.
// tests/explore/verdicts_test.cc compares the verdicts with those of app/simulation/checks.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "raft/entry_list.h"
#include "raft/raw_node.h"

namespace interact {

// A node's state at one moment. While the node is up, `log` includes entries that are not stored
// yet.
struct NodeLook {
  static constexpr raft::Index kUnchanged{UINT64_MAX};

  raft::NodeId id;
  raft::EntryList log;
  // The first index that has changed since the previous check. 0: any entry may have changed.
  raft::Index changed;
  raft::Index commit;  // 0 while the node is down
  raft::Term term;
  bool leads = false;
  raft::HardState stored;
  std::string halted;  // why the core has halted; empty if it runs
};

// Checks the safety properties and collects the violations. A file may have many commands, so each
// check examines only what the last command changed.
class SafetyBook {
 public:
  void became_leader(raft::NodeId id, raft::Term term);
  void truncated_while_leading(raft::NodeId id, raft::Term term);
  void applied(raft::NodeId id, const raft::EntryPtr& entry);
  void applied_before_durable(raft::NodeId id, const raft::Entry& entry);
  void look(const std::vector<NodeLook>& nodes);
  // Each violation appears once, as `NAME: text`.
  const std::vector<std::string>& violations() const { return violations_; }

 private:
  // How far a node has been checked.
  struct Looked {
    raft::Index commit;
    raft::Term led;        // the last term in which it was leader
    raft::Index complete;  // as leader, it has all committed entries up to here
  };
  struct Seen {
    raft::EntryPtr entry;
    raft::Term previous;  // term of the previous entry; kUnknown if that was compacted
  };

  void add(const std::string& violation);
  void look_at_commits(const NodeLook& node);
  void look_at_votes(const NodeLook& node);
  void look_at_entries(const NodeLook& node);
  void compare_logs(const NodeLook& a, const NodeLook& b);
  void look_at_leader(const NodeLook& node);

  std::map<raft::Term, raft::NodeId> leaders_;
  std::map<raft::Index, std::pair<raft::EntryPtr, raft::NodeId>> applied_;
  // Each committed entry, and the term of the node that was first seen to commit it.
  std::map<raft::Index, std::pair<raft::EntryPtr, raft::Term>> committed_;
  std::map<std::pair<raft::NodeId, raft::Term>, raft::NodeId> votes_;
  std::map<raft::NodeId, raft::Term> terms_;
  std::map<raft::NodeId, Looked> looked_;
  raft::Index newly_committed_;  // the lowest index that the last command committed
  // Every entry seen so far, by index and term. Log matching (paper 5.3) holds as long as all
  // entries with one index and term have the same content and the same previous term. The logs are
  // compared only after two such entries differ.
  std::map<std::pair<raft::Index, raft::Term>, Seen> entries_;
  bool entries_differ_ = false;
  std::vector<std::string> violations_;
  std::set<std::string> told_;
};

}  // namespace interact
