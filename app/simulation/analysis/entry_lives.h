// When each entry of a run was appended and committed, and which entries carry the same write. A
// client that tries again puts one write into several entries.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/simulation/cluster/view.h"

namespace analysis {

// Times are the numbers of events.
struct Life {
  raft::EntryPtr entry{};
  std::string label{};                     // as the logs show it; empty unless it is a write
  std::uint64_t client = 0, sequence = 0;  // 0 unless a client has sent the write
  std::uint64_t first_append = 0, last_append = 0;
  std::optional<std::uint64_t> commit{};  // it stays set if a violation replaces the entry
  raft::Term commit_term{};               // of the node that was the first to commit it
  bool by_leader = false;                 // a leader was the first to commit it

  // True if it comes from a line `boot`. Pictures show only its term.
  bool is_drawn() const { return first_append == 0 && client == 0; }
  bool is_committed(std::uint64_t by) const { return commit && *commit <= by; }
};

class EntryLives {
 public:
  // Returns the name under which the caller shows a write.
  using Labeller = std::string (*)(const raft::Entry&);
  explicit EntryLives(Labeller label) : label_(label) {}

  // Takes the logs with which the nodes have booted.
  void begin(const sim::ClusterView& view);
  void on_fact(const sim::Fact& fact);

  // Returns an empty life if no node has had the entry.
  const Life& of(const raft::Entry& entry) const;
  // Returns the entries that carry this entry's write by then, in the order of their first append.
  // The entry itself is among them.
  std::vector<const Life*> tries(const raft::Entry& entry, std::uint64_t by) const;
  // True if another entry has the same label by then: another try, or another such request.
  bool shares_label(const raft::Entry& entry, std::uint64_t by) const;
  // Returns the entries of a client's write by then, in the order of their first append.
  std::vector<const Life*> of_request(const sim::RequestView& request, std::uint64_t by) const;
  // Returns the last write of an older term that this commit of a leader was the first to commit.
  const Life* inherited(const sim::Fact& commit) const;

 private:
  using Id = std::pair<raft::Index, raft::Term>;

  void append(raft::NodeId node, const raft::EntryPtr& entry, std::uint64_t event);
  void commit(raft::NodeId node, raft::Index through, std::uint64_t event, bool leads,
              raft::Term term);

  Labeller label_;
  std::map<Id, Life> lives_;
  std::map<std::string, std::vector<Id>> by_label_;
  std::map<std::pair<std::uint64_t, std::uint64_t>, std::vector<Id>>
      by_sender_;  // client, sequence
  std::map<raft::NodeId, std::map<raft::Index, raft::Term>> uncommitted_;
};

}  // namespace analysis
