// liveness: while some majority of the members is up and hears each other, one of them leads, and a
// request that waits at that leader gets its outcome. Violated when a majority has been healthy
// (up, unpaused, whole and lossless links both ways with a delay of at most 2 ticks, healthy disks
// that take at most a tenth of the election timeout for a write) for 10 election timeouts without a
// break, and in all that time no member of it led in a term not below that of the others; or for
// 12, and a request was open at its leader all the while and none of them came nearer to the
// leader's log (a long way, where each step takes a round trip). Where several majorities are
// healthy, a leader of any is one for all: it can serve clients. So is a leader that is in none,
// for its slow links or disk or a disk fault that has not struck, while a majority of the members
// answers it. It owes outcomes in time if a majority is quick, with or without itself. Plain Raft
// breaks it in some topologies (Howard 2020): that is what pre-vote and check-quorum are for.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "app/checking/checks/violation.h"
#include "app/simulation/cluster/view.h"

namespace check {

class LivenessChecks {
 public:
  void on_fact(const sim::Fact& fact);
  // What it costs: a look at each node; more only when a role, a term, a link or a disk has
  // changed.
  void after_event(const sim::ClusterView& view, Findings& findings);

 private:
  using Nodes = std::uint16_t;  // a set, bit i - 1 for node i

  // What decides whether a majority is healthy and led.
  struct Situation {
    struct Node {
      bool healthy = false;
      bool leads = false;
      std::uint64_t term = 0;
      Nodes hears = 0;
      std::uint64_t election_tick = 0;
      bool operator==(const Node&) const = default;
    };
    std::vector<Node> nodes;  // [i] is n(i+1)
    raft::ConfState config;
    bool operator==(const Situation&) const = default;
  };

  // A majority that is healthy.
  struct Majority {
    Nodes nodes = 0;
    sim::Instant healthy_since;
    sim::NodeId leader;     // of its nodes, in a term not below the others'
    sim::Duration timeout;  // the longest election timeout of its nodes
  };

  // How near the others are to a leader's log while it owes an outcome.
  struct Nearness {
    struct Peer {
      bool known = false;
      raft::Index next;          // the lowest that was probed
      raft::Index match;         // the highest
      sim::Instant changed;      // when one of them last was
      raft::Index snapshot;      // the last one that was sent to it
      std::uint64_t chunks = 0;  // the most of them that it has acknowledged
    };
    raft::Index goal;  // the end of the leader's log at `goal_set`: entries after it do not count
    sim::Instant goal_set;
    std::vector<Peer> peers;  // [i] is n(i+1)
  };

  // True if it is no longer what it was.
  bool update_situation(const sim::ClusterView& view);
  static bool is_healthy(const Situation& situation, Nodes nodes);
  static bool is_majority(const raft::ConfState& config, Nodes nodes);
  void look_again(sim::Instant now);
  void see_who_comes_nearer(const sim::ClusterView& view);
  void see_logs_grow(const sim::NodeView& leader, sim::Instant now, Nearness& nearness) const;
  static void see_chunks_arrive(const sim::NodeView& leader, sim::Instant now, Nearness& nearness);
  bool owes_since(sim::NodeId leader, sim::Instant at) const;
  // Returns true if another leader is now responsible for the open requests.
  bool find_outside_leader(const sim::ClusterView& view);
  void look_for_outside_leader(const sim::ClusterView& view);
  sim::Instant waits_since(const Majority& majority, sim::NodeId leader, sim::Instant since) const;
  sim::Duration shortest_limit() const;  // until a leader of some majority owes an outcome
  void find_leaderless(const sim::Position& now, Findings& findings);
  void find_unanswered(const sim::Position& now, Findings& findings);

  Situation situation_;
  std::vector<Majority> majorities_;
  bool led_ = false;                  // a healthy majority has a leader
  sim::NodeId outside_leader_;        // if none has: one that leads all the same; 0: none
  bool outside_leader_owes_ = false;  // its requests get their outcome in time
  sim::Instant outside_since_;        // when one of these two last changed
  sim::Duration outside_timeout_;     // its election timeout
  sim::Instant leaderless_since_;     // meaningful while there is neither
  // Since when a leader has had a client's request without an answer: (leader, client).
  std::map<std::pair<sim::NodeId, std::uint64_t>, sim::Instant> open_;
  // Before this none of them has waited for too long, so that nobody goes through all of them after
  // each event.
  sim::Instant overdue_from_;
  std::map<sim::NodeId, Nearness> nearness_;  // by leader, of those in `open_`
};

}  // namespace check
