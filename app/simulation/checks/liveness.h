// liveness: while a majority of the members is healthy, one of them leads, and each request at that
// leader gets an outcome.
//
// A majority is healthy if
// - its nodes are up and not paused, and their logs are not damaged;
// - the links between them work both ways, lose nothing, and delay by at most 2 ticks;
// - their disks have no fault, and a write takes at most a tenth of the election timeout;
// - applying takes at most an election timeout, and max-committed-size holds no entry back.
//
// The property is violated in two cases:
// - A majority was healthy for 10 election timeouts in a row and had no leader. A leader counts
//   only if no other node of that majority has a higher term.
// - A majority was healthy for 12 election timeouts, a request was open at its leader all that
//   time, and none of its nodes caught up any further with the leader's log.
//
// If several majorities are healthy, a leader in one of them is enough. A leader may also be
// outside all of them, because its links or its disk are slow or a disk fault is pending. It counts
// as long as a majority answers it. It must answer requests in time only if a majority has fast
// disks and good links to it. That majority need not include the leader.
//
// Plain Raft violates the property in some topologies (Howard 2020). Pre-vote and check-quorum
// prevent that.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "app/simulation/checks/violation.h"
#include "app/simulation/cluster/view.h"

namespace check {

class LivenessChecks {
 public:
  void on_fact(const sim::Fact& fact);
  // Usually this only looks at one node. It does more when a role, a term, a link or a disk
  // has changed.
  void after_event(const sim::ClusterView& view, Findings& findings);

 private:
  using Nodes = std::uint16_t;  // a set of nodes; bit i - 1 stands for node i

  // Everything that decides whether a majority is healthy and has a leader.
  struct Situation {
    struct Node {
      bool healthy = false;
      bool leads = false;
      std::uint64_t term = 0;
      Nodes hears = 0;
      std::uint64_t election_tick = 0;
      bool operator==(const Node&) const = default;
    };
    std::vector<Node> nodes;  // nodes[0] is n1
    raft::ConfState config;
    bool operator==(const Situation&) const = default;
  };

  struct Majority {
    Nodes nodes = 0;
    sim::Instant healthy_since;
    sim::NodeId leader;     // the member that leads in the majority's highest term; 0: none
    sim::Duration timeout;  // the longest election timeout of its nodes
  };

  struct Election {
    sim::Instant began;
    Nodes candidates = 0;
  };

  // How far the followers have caught up with the log of a leader that has open requests.
  struct CatchUp {
    struct Peer {
      bool known = false;
      raft::Index next;          // the lowest next index that the leader has probed
      raft::Index match;         // the highest match index
      sim::Instant changed;      // when the follower last made progress
      raft::Index snapshot;      // the last snapshot that was sent to the follower
      std::uint64_t chunks = 0;  // the most chunks of that snapshot that it has acknowledged
    };
    // The leader's last index at the time `goal_set`. Only entries up to it count as progress.
    raft::Index goal;
    sim::Instant goal_set;
    std::vector<Peer> peers;  // peers[0] is n1
  };

  static Situation::Node situation_of(const sim::NodeView& node, bool quick_disk);
  bool is_as_before(const sim::ClusterView& view) const;
  // Updates situation_ from the view. Returns true if it has changed.
  bool update_situation(const sim::ClusterView& view);
  static bool is_healthy(const Situation& situation, Nodes nodes);
  static bool is_majority(const raft::ConfState& config, Nodes nodes);
  void find_majorities(sim::Instant now);
  void track_catch_ups(const sim::ClusterView& view);
  void see_logs_grow(const sim::NodeView& leader, sim::Instant now, CatchUp& catch_up) const;
  static void see_chunks_arrive(const sim::NodeView& leader, sim::Instant now, CatchUp& catch_up);
  bool has_open_request(sim::NodeId leader, sim::Instant at) const;
  // Updates outside_leader_ and outside_must_answer_. Returns true if either has changed.
  bool find_outside_leader(const sim::ClusterView& view);
  void look_for_outside_leader(const sim::ClusterView& view);
  sim::Instant waits_since(const Majority& majority, sim::NodeId leader, sim::Instant since) const;
  // The shortest time that any healthy majority gives its leader to answer.
  sim::Duration shortest_limit() const;
  void find_leaderless(const sim::ClusterView& view, Findings& findings);
  // Adds to `text` why the majority has no leader, if a correct Raft can have that cause.
  words::Phrase with_cause(words::Phrase text, const sim::ClusterView& view, Nodes majority,
                           sim::Instant since) const;
  void find_unanswered(const sim::Position& now, Findings& findings);

  Situation situation_;
  bool disks_quick_ = false;  // all were at the last look, so time alone cannot change situation_
  // The leader and each node's applied index at the last look. They decide whose members count.
  sim::NodeId leader_;
  std::vector<raft::Index> applied_;
  std::vector<Majority> majorities_;
  bool led_ = false;  // a healthy majority has a leader
  // The leader, if it is outside all healthy majorities and led_ is false. Otherwise this is 0.
  sim::NodeId outside_leader_;
  bool outside_must_answer_ = false;  // that leader must answer its requests in time
  sim::Instant outside_since_;        // when one of the two fields above last changed
  sim::Duration outside_timeout_;     // that leader's election timeout
  sim::Instant leaderless_since_;     // valid only if !led_ and there is no outside_leader_
  // The elections of the current wait for a leader.
  std::map<raft::Term, Election> elections_;
  // For each leader and client, the time at which the leader received the open request.
  std::map<std::pair<sim::NodeId, std::uint64_t>, sim::Instant> open_;
  // No request can be overdue before this time. This saves a scan of open_ after each event.
  sim::Instant overdue_from_;
  std::map<sim::NodeId, CatchUp> catch_ups_;  // for each leader in open_
};

}  // namespace check
