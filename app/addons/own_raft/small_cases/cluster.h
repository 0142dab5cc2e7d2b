// A few processes of the user's core, without a clock or a network. Nothing happens unless a story
// asks for it. Each call is judged by the rules in judge.h, and by those of the story's group.
//
// After a breach or give_up(), the cluster has stopped: calls do nothing and return an empty Case.
// So a story needs no error handling, but its loops must be bounded.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "app/addons/own_raft/small_cases/case.h"
#include "app/addons/own_raft/small_cases/mirror.h"
#include "app/simulation/own_core/process.h"

namespace small_cases {

inline constexpr raft::NodeId kN1{1}, kN2{2}, kN3{3}, kN4{4}, kN5{5};
inline constexpr std::uint64_t kElectionTick = 20;

class Cluster;
// Judges the newest case, which is also the last of Cluster::run().
using Judge = std::optional<Breach> (*)(const Cluster& cluster, const Case& one);

class Cluster {
 public:
  // A node's process starts at its first call, so a node that only counts as a member is free.
  // `rules` may be null.
  Cluster(std::vector<std::string> command, std::size_t nodes, Judge rules, own::Patience patience);

  std::size_t size() const { return nodes_.size(); }
  const NodeState& operator[](raft::NodeId node) const {
    return nodes_[node.value - 1].mirror.state;
  }
  std::vector<raft::NodeId> members() const;
  bool started(raft::NodeId node) const { return nodes_[node.value - 1].process.has_value(); }
  // Whether a majority has stored the log of `state` up to this index.
  bool majority_has(const NodeState& state, raft::Index index) const;
  // Every case since the processes started, also those of earlier stories. References stay valid.
  const std::deque<Case>& run() const { return run_; }

  const Case& campaign(raft::NodeId node);
  const Case& tick(raft::NodeId node);
  // The command is the one that a `boot` line gives to an entry of this index and term.
  const Case& propose(raft::NodeId node);
  // As in a run, each node gets the call `compact` when it has applied this proposal.
  const Case& propose_compaction(raft::NodeId node, raft::Index index);
  const Case& restart(raft::NodeId id);
  // A message may arrive any number of times. It is then no longer in flight. Null does nothing.
  // A node that leaves a request unanswered gets a few ticks. If it replies at one, that case is
  // returned.
  const Case& deliver(SentPtr sent);

  // Removes the messages in flight on this link, and returns them, oldest first.
  std::vector<SentPtr> take(raft::NodeId from, raft::NodeId to);
  // Removes only the oldest. Returns null if there is none.
  SentPtr take_one(raft::NodeId from, raft::NodeId to);
  void lose(const SentPtr& sent) { std::erase(in_flight_, sent); }
  void lose_all() { in_flight_.clear(); }

  // Ends the story as not checked, because the core has not come into its situation.
  void give_up(words::Phrase reason);
  // Ends the story with a breach that only the story can see. `at` is one of run().
  void accuse(const Case& at, Breach breach);
  bool stopped() const { return breach_ || !given_up_.empty(); }
  const words::Phrase& given_up() const { return given_up_; }
  const std::optional<Breach>& breach() const { return breach_; }
  std::size_t deciding() const { return deciding_; }

  // Loses all messages, and forgets give_up(). The nodes must have equal logs.
  void begin_story();
  // The last index at begin_story(). The small logs of a story come after it.
  raft::Index base() const { return base_; }
  // Forgets give_up(), so that the nodes can be prepared for the next story.
  void resume() { given_up_ = {}; }

  // Lets the labs' core skip to its election timeout. That is faster, but it may wake goroutines in
  // another order than a run does.
  void hurry() { hurries_ = true; }

 private:
  struct Node {
    Mirror mirror{};
    std::optional<own::Process> process{};
    own::Numbers numbers = own::Numbers::kTinyKv;
    std::uint64_t starts = 0;
    SentPtr unanswered{};  // the last request to which it has not replied
  };

  const Case& call(raft::NodeId id, Case one, std::string line);
  std::optional<Breach> ask(Node& node, Case& one, std::string line,
                            std::vector<raft::Message>& messages);
  const Case& propose_data(raft::NodeId node, const std::string& data);
  const Case& await_reply(const Case& step);
  void judge(const Case& one);
  void compact_after(const Case& one);
  void send(Case& one, raft::Message message);
  raft::SnapshotPtr snapshot_of(const NodeState& state, raft::Index index) const;

  std::vector<std::string> command_;
  Judge judge_;
  own::Patience patience_;
  std::vector<Node> nodes_;
  std::deque<Case> run_;
  Case nothing_;
  const Case* awaited_ = nullptr;  // the step whose reply the current tick may bring
  bool replies_at_ticks_ = false;
  bool hurries_ = false;
  bool is_lab_ = false;  // a message had the field `rpc`
  std::vector<SentPtr> in_flight_;
  raft::Index base_;
  std::size_t story_began_ = 0;  // a position in run_
  words::Phrase given_up_;
  std::optional<Breach> breach_;
  std::size_t deciding_ = 0;
};

}  // namespace small_cases
