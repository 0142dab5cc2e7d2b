// Applies the rules that need evidence from several events to a run of an own core, or to a trace.
// It keeps the nodes' states, and hands each rule only what has reached a running node that still
// has its role. DifferenceFinder and TraceDifferences feed it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "app/simulation/checks/acknowledgements.h"
#include "app/simulation/checks/commit_notices.h"
#include "app/simulation/checks/exchanges.h"
#include "app/simulation/checks/majorities.h"
#include "app/simulation/checks/needless_elections.h"
#include "app/simulation/checks/old_replies.h"
#include "app/simulation/checks/refusals.h"
#include "app/simulation/checks/watched_node.h"

namespace check {

class RuleWatch {
 public:
  explicit RuleWatch(Reported reported = {}) : reported_(std::move(reported)) {}

  // `said` is the fact's message, if it goes from node to node. Returns what is known about a
  // message that is sent.
  std::optional<Flight> on_fact(const sim::Fact& fact, const std::optional<Said>& said,
                                const sim::Position& at);
  void after_event(const sim::ClusterView& view);
  void add(Difference difference);

  const Refusals& refusals() const { return refusals_; }
  // Rises whenever list() would return something else.
  std::uint64_t changes() const { return found_.size() + refusals_.changes(); }
  // Ordered by `at`.
  std::vector<Difference> list() const;

 private:
  struct Node {
    WatchedNode state;
    bool resigned = false;  // it has led its term, and stepped down
    bool runs = true;       // `state.ran` goes on
    sim::Ratio clock{1, 1};
    sim::Instant seen;                        // `state.ran` is up to date until here
    std::optional<sim::Instant> timer_reset;  // in a trace: the last line that may have reset it
    sim::Position appended, synced;           // when its log last grew, and last became durable
    std::map<NodeId, std::uint64_t> heartbeats;
    Acknowledgements acknowledgements;
    Majorities majorities;
    NeedlessElections elections;
  };

  static void pass_time(Node& node, sim::Instant now);
  void take_state(Node& node, const sim::Fact& fact, const sim::Position& at);
  void take_log(Node& node, const sim::Fact& fact, const sim::Position& at) const;
  void sent(Node& node, const Flight& flight, const sim::Fact& fact, const sim::Position& at);
  void received(Node& node, const Flight& flight, const sim::Fact& fact, const sim::Position& at);
  void append_answered(const Flight& reply, const sim::Fact& fact, const sim::Position& at);
  bool must_heed(const Node& node, const Flight& reply, sim::Instant now) const;
  void after_line(Node& node, const sim::Fact& fact, const sim::Position& at);

  Reported reported_;
  Exchanges exchanges_;
  Refusals refusals_;
  CommitNotices commit_notices_;
  OldReplies old_replies_;
  std::map<NodeId, Node> nodes_;
  Differences found_;
  bool members_vary_ = false;    // a node has changed its members
  bool match_misleads_ = false;  // the program's `match` is not that of the paper
  bool client_acted_ = false;    // in this event
  sim::Duration longest_quiet_;  // in a trace: before a node started an election
};

}  // namespace check
