// state-machine-safety (paper 5.4.3): no two nodes apply different entries at one index.
// applied-equals-log: a node's rows are the result of the entries that it has applied. The check
// has its own, separately written state machine, which applies an entry as soon as any node has.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>

#include "app/simulation/checks/model.h"
#include "app/simulation/cluster/chunked.h"
#include "app/simulation/cluster/view.h"
#include "kv/command.h"

namespace check {

// The check's state machine. It keeps every version of every row, with the index of the entry that
// wrote it. Nodes apply at their own pace and restart from older states, so each node is compared
// with the state at its own applied index.
class Replay {
 public:
  // Applies the next entry. REQUIRES: entry.index == head() + 1.
  void apply(const raft::Entry& entry);
  Index head() const { return {rows_at_.size()}; }
  struct Version {
    Index index;                               // the entry that wrote the row; 0: never written
    std::shared_ptr<const std::string> value;  // null: absent
  };
  // Returns the row after entry `at`. REQUIRES: at <= head().
  Version row(const std::string& key, Index at) const;
  std::uint64_t rows(Index at) const;  // returns the number of rows after entry `at`
  // Returns the key of every row that has ever existed, with the place of its newest version.
  const std::map<std::string, std::uint64_t>& newest() const { return newest_; }
  // Returns true if an entry could not be decoded. The state after that entry is unknown.
  bool lost() const { return lost_; }

 private:
  struct Session {
    std::uint64_t sequence = 0;
    Index index;
  };

  // A version, with the places of two earlier ones of its row. The skips span 1, 3, 7, … versions,
  // so a search takes logarithmic time.
  struct Linked {
    Version version;
    std::uint64_t count = 0;  // the row's versions up to this one
    std::uint64_t previous = 0;
    std::uint64_t skip = 0;
  };

  bool new_in_session(const kv::Command& command, Index index);
  void carry_out(const kv::Command& command, Index index);
  void write(const std::string& key, Index index, std::shared_ptr<const std::string> value);

  // All rows share one list, because a checkpoint copies the end of each list. Every row begins at
  // place 0, which stands for "never written".
  sim::Chunked<Linked> versions_{Linked()};
  std::map<std::string, std::uint64_t> newest_;
  std::map<std::uint64_t, Session> sessions_;  // by client
  // Maps the index of a client's last command to that client.
  std::map<Index, std::uint64_t> session_ages_;
  sim::Chunked<std::uint64_t> rows_at_;  // element i is the number of rows after entry i + 1
  std::uint64_t row_count_ = 0;
  bool lost_ = false;
};

class StateMachineChecks {
 public:
  void on_fact(const sim::Fact& fact, const Model& model, Findings& findings);
  void after_event(const sim::ClusterView& view, const Model& model, Findings& findings);
  // Compares entries but does not execute them. Traces of other programs need this, because their
  // commands are not ours.
  void without_replay() { replaying_ = false; }

 private:
  struct Applied {
    raft::EntryPtr entry;
    Source source;
  };
  struct Node {
    bool diverged = false;     // it has applied a different entry; only the first is reported
    bool rows_differ = false;  // that is known or expected, so its rows are no longer compared
    bool compare_all = false;
    std::set<std::string> touched;
  };

  void applied(const sim::Fact& fact, const NodeModel& node, Findings& findings);
  void match_applied(const sim::Fact& fact, const raft::EntryPtr& entry, Findings& findings);
  void booted(const sim::Fact& fact, Findings& findings);
  void restarted(const sim::Fact& fact);
  void remember(const raft::EntryPtr& entry, const Source& source);
  void compare(const sim::NodeView& view, Node& node, const Model& model,
               const sim::Position& position, Findings& findings);

  bool replaying_ = true;
  bool rows_changed_ = false;          // some node may have rows to compare after this event
  sim::SparseTable<Applied> applied_;  // by index: the first entry that any node applied there
  Replay replay_;
  std::map<NodeId, Node> nodes_;
};

}  // namespace check
