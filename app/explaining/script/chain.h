// Builds the chain that leads to a surprise: its events, the clauses that join them, and the rules
// that a wrong belief overlooks. The chain_*.h files each follow one kind of value back.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <vector>

#include "app/explaining/script/fault_lines.h"
#include "app/simulation/analysis/entry_lives.h"
#include "app/simulation/analysis/past.h"

namespace script {

// What a replay has seen so far.
struct Witnessed {
  session::Session& session;
  const std::vector<Line>& lines;
  const analysis::EntryLives& lives;
  const analysis::Past& past;
  const FaultLines& faults;
};

// A function that takes a pointer to a fact accepts null.
class Chain {
 public:
  // The chain writes into `reason`, which must outlive it.
  Chain(const Witnessed& seen, Reason& reason);

  void add(const sim::Fact* fact);
  // Adds a clause, and the events that it rests on.
  void say(const words::Phrase& clause, std::initializer_list<const sim::Fact*> facts = {});
  // Adds an event, and a clause with its words and its own reason.
  void quote(const sim::Fact* fact);
  // False for an own core, and after a command has broken Raft's assumptions.
  bool keeps_rules() const;
  // Only the first rules count, so state the closest one first. None counts without keeps_rules().
  void recall(const words::Phrase& rule);
  bool has_rule() const { return !reason_.rules.empty(); }
  // Asks for replays with these options. The first one that passes is offered.
  void suggest(std::initializer_list<Cure> cures);
  // Names a fault that was in the way of messages between the two nodes during these events.
  void name_obstacle(raft::NodeId from, raft::NodeId to, std::uint64_t first, std::uint64_t last);
  void name_fault(const FaultLines::Fault* fault);

  const Witnessed& seen;
  const analysis::Past& past;
  const sim::ClusterView& view;

 private:
  Reason& reason_;
};

// Says that the node has restarted with what its disk had stored, if it has done so after `since`.
bool tell_restart(Chain& chain, raft::NodeId node, const sim::Fact* since);
// The same for a value that the paper does not store: the store's rows, or how far it has come.
bool tell_restart_with_store(Chain& chain, raft::NodeId node, const sim::Fact* since);
// "line 8", or "r7" for a request of `clients`.
words::Phrase writer_name(const Witnessed& seen, const sim::RequestView& request);

}  // namespace script
