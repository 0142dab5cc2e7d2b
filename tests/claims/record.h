// What happened in a run, as the checker of sentences knows it: the facts of the trace, the
// clients' history, and each node's state after each event. It uses no code that explains anything.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/simulation/session/session.h"

namespace claims {

using raft::NodeId;
using sim::Fact;
using sim::FactKind;
using Event = std::uint64_t;  // the number of an event; 0 is the boot

struct EntryName {
  std::uint64_t index = 0, term = 0;
  auto operator<=>(const EntryName&) const = default;
};

// A node just after an event. For a node that is down, this is what its disk holds.
struct NodeState {
  sim::NodeState state = sim::NodeState::kUp;
  sim::RoleName role = sim::RoleName::kNone;
  NodeId vote, leader, transferee;
  std::uint64_t term = 0, commit = 0, applied = 0, durable = 0, first = 1, last = 0;
  std::uint64_t snapshot_term = 0;
  raft::ConfState members;
  // Entry i is at [i - 1], also if the node has compacted it. It is null if it came in a snapshot.
  std::shared_ptr<const std::vector<raft::EntryPtr>> log;

  bool operator==(const NodeState&) const = default;
  bool runs() const { return state == sim::NodeState::kUp; }
  // A paused leader still leads.
  bool leads() const;
  // Returns null if the log is shorter, or if the entry came in a snapshot.
  raft::EntryPtr entry(std::uint64_t index) const;
  EntryName last_entry() const;
};

// The first time that any node committed this entry.
struct Commit {
  EntryName name;
  Event event = 0;
  NodeId node;
  raft::EntryPtr entry;  // null if it was compacted before the boot; then its term may be 0
};

class Record {
 public:
  // Replays the active branch. REQUIRES: the recording replays.
  explicit Record(const session::Recording& recording);

  Event end() const { return instants_.size() - 1; }
  sim::Instant time_of(Event event) const { return instants_.at(event); }

  // The nodes that exist after this event.
  std::vector<NodeId> nodes(Event event) const;
  // Throws std::out_of_range if the node does not exist yet.
  const NodeState& node(NodeId id, Event event) const;
  // Returns the event since which `holds` has been true of the node without a break, up to `now`.
  // Returns nullopt if it is false at `now`.
  std::optional<Event> since(NodeId id, Event now,
                             const std::function<bool(const NodeState&)>& holds) const;
  // Returns the leader of the highest term, or no node.
  NodeId leader(Event event) const;
  // Returns the term of the node's entry, also if it is in a snapshot. 0: none, or nobody knows.
  std::uint64_t term_at(NodeId id, std::uint64_t index, Event event) const;
  bool holds(NodeId id, EntryName entry, Event event) const;

  // Returns the entries committed at this index by then, oldest first. Two violate safety.
  std::vector<Commit> commits(std::uint64_t index, Event by) const;
  std::optional<Commit> commit(EntryName entry, Event by) const;
  // Returns the entry if any log ever had it, or else null.
  raft::EntryPtr entry(EntryName name) const;
  // Returns each entry that carries this request. A client that tries again makes several.
  std::vector<EntryName> entries_of(const sim::RequestView& request) const;
  // Returns null unless a client of this run has sent the entry.
  const sim::RequestView* request_in(EntryName entry) const;

  const std::deque<Fact>& facts() const { return facts_; }
  // Returns the last fact that fits among the events [from, to], or null.
  const Fact* last(Event from, Event to, const std::function<bool(const Fact&)>& fits) const;
  // Returns the first such fact, or null.
  const Fact* first(Event from, Event to, const std::function<bool(const Fact&)>& fits) const;

  // These three are about the whole run.
  const std::vector<sim::RequestView>& requests() const { return requests_; }
  const std::vector<check::Violation>& violations() const { return violations_; }
  const std::vector<session::RecordedCommand>& commands() const { return commands_; }

 private:
  class Recorder;
  struct Change {
    Event event = 0;
    NodeState state;
  };

  std::vector<sim::Instant> instants_;
  std::map<NodeId, std::vector<Change>> changes_;
  std::multimap<std::uint64_t, Commit> commits_;
  std::map<EntryName, raft::EntryPtr> entries_;
  std::map<EntryName, std::uint64_t> requests_of_entries_;
  std::deque<Fact> facts_;
  std::vector<sim::RequestView> requests_;
  std::vector<check::Violation> violations_;
  std::vector<session::RecordedCommand> commands_;
};

// True if the nodes are a majority of the voters; in a joint configuration, of both halves.
bool is_majority(const raft::ConfState& members, const std::function<bool(NodeId)>& counts);
bool votes_in(const raft::ConfState& members, NodeId node);
bool lists(const std::vector<NodeId>& nodes, NodeId node);

}  // namespace claims
