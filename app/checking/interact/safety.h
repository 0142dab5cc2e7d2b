// The safety properties of Raft (paper figure 3), looked at whenever a command has ended.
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

// What a node holds at one moment: of a node that is up stored and unstable entries, of one that is
// down the stored ones.
struct NodeLook {
  static constexpr raft::Index kUnchanged{UINT64_MAX};

  raft::NodeId id;
  raft::EntryList log;
  // Before this place the log is that of the look before; 0: nobody knows.
  raft::Index changed;
  raft::Index commit;  // 0 of a node that is down
  raft::Term term;
  bool leads = false;
  raft::HardState stored;
  std::string halted;  // why it refuses to go on; empty: it runs
};

// Each look costs what is new in it: files have thousands of commands.
class SafetyBook {
 public:
  void became_leader(raft::NodeId id, raft::Term term);
  void truncated_while_leading(raft::NodeId id, raft::Term term);
  // An entry that the state machine of the node was given.
  void applied(raft::NodeId id, const raft::EntryPtr& entry);
  void applied_before_durable(raft::NodeId id, const raft::Entry& entry);
  void look(const std::vector<NodeLook>& nodes);
  // `NAME: text`, each property at most once for each pair that breaks it.
  const std::vector<std::string>& violations() const { return violations_; }

 private:
  // How far a node was looked at.
  struct Looked {
    raft::Index commit;
    raft::Term led;        // the term in which it has what was committed...
    raft::Index complete;  // ...up to here
  };
  struct Seen {
    raft::EntryPtr entry;
    raft::Term previous;  // kUnknown: it was the first of its log
  };

  void add(const std::string& violation);
  void look_at_commits(const NodeLook& node);
  void look_at_votes(const NodeLook& node);
  void look_at_entries(const NodeLook& node);
  void compare_logs(const NodeLook& a, const NodeLook& b);
  void look_at_leader(const NodeLook& node);

  std::map<raft::Term, raft::NodeId> leaders_;
  std::map<raft::Index, std::pair<raft::EntryPtr, raft::NodeId>> applied_;
  // The entry, and the term of the node when its commit was first seen.
  std::map<raft::Index, std::pair<raft::EntryPtr, raft::Term>> committed_;
  std::map<std::pair<raft::NodeId, raft::Term>, raft::NodeId> votes_;
  std::map<raft::NodeId, raft::Term> terms_;
  std::map<raft::NodeId, Looked> looked_;
  raft::Index newly_committed_;  // the first that no look before knew
  // By index and term. While each has one content and one term before it, wherever it is, logs that
  // share an entry share all before it (paper 5.3), and need not be compared.
  std::map<std::pair<raft::Index, raft::Term>, Seen> entries_;
  bool entries_differ_ = false;
  std::vector<std::string> violations_;
  std::set<std::string> told_;
};

}  // namespace interact
