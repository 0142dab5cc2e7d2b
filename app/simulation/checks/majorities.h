// Finds a node that has heard from a majority and does nothing: a candidate that does not lead, or
// a leader that does not commit. A program may act later, so these are only suspicions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "app/simulation/checks/watched_node.h"

namespace check {

// A leader has this many heartbeat intervals to commit, however long its election timeout is.
inline constexpr std::uint64_t kHeartbeatsToCommit = 20;

class Majorities {
 public:
  // Call it before the node leaves its term, or when it hears the leader of that term.
  void term_is_over(const WatchedNode& node);
  void members_changed();
  void voted(const WatchedNode& candidate, NodeId voter, const sim::Position& at);
  void acknowledged(const WatchedNode& leader, NodeId follower, Index index,
                    const sim::Position& at);
  // Counts again, since the leader's own copy may have completed a majority.
  void count_copies(const WatchedNode& leader, NodeId last_heard, const sim::Position& at);
  // Forgets the majorities on which the node has acted.
  void follow(const WatchedNode& node, const sim::Position& now);
  // Reports those for which it has waited too long. A trace's election timeout is only a guess, so
  // there a leader must also have sent `heartbeats`.
  void wait(const WatchedNode& node, const sim::Position& now, std::uint64_t heartbeats,
            Differences& found);

 private:
  struct Majority {
    sim::Position at{};
    NodeId completed_by{};
    Term term{};
    std::vector<NodeId> nodes{};
    std::size_t voters = 0;
    sim::Duration since{};  // by WatchedNode::ran
    std::uint64_t heartbeats = 0;
    Index index{}, commit{};  // the entry, and the commit index at that time
    bool term_over = false;
    // The node after the event in which the majority was complete.
    Index commit_after{};
    bool stepped_down = false;
  };

  std::vector<NodeId> votes_;
  bool won_ = false;
  std::map<NodeId, Index> copies_;
  Index held_;    // a majority has acknowledged up to here
  Index commit_;  // in the last call of follow()
  std::vector<Majority> elections_, entries_;
};

}  // namespace check
