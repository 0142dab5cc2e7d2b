// Compares a leader with the acknowledgements that have reached it in its term. It finds a `match`
// that none of them explains, and a snapshot that is sent again although it was acknowledged.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "app/simulation/checks/exchanges.h"
#include "app/simulation/checks/watched_node.h"

namespace check {

class Acknowledgements {
 public:
  void new_term();
  // Takes any reply that reaches the leader. `surely` is what the leader must take as acknowledged.
  void replied(const WatchedNode& leader, const Flight& reply, Index last,
               std::optional<Index> surely);
  void sent_snapshot(const WatchedNode& leader, NodeId to, Index index, const sim::Position& at,
                     Differences& found);
  // True if a new leader's `match` lies beyond its own log. Then it means something else than in
  // the paper, such as a length.
  bool begins_beyond_log(const sim::NodeView& leader) const;
  void see(const sim::NodeView& leader, const sim::Position& at, Differences& found);
  // These two take the highest reading of each reply.
  Index most(NodeId follower) const;
  bool may_have_majority(const WatchedNode& leader, Index index) const;

 private:
  struct Peer {
    Index most;                  // a correct leader cannot take more than this for its `match`
    std::optional<Index> match;  // in the last view of this term
    Index old_match;             // in the last view of an earlier term
    Term old_term;
    Index snapshot;                             // the last one that was sent
    std::optional<sim::Position> acknowledged;  // when that snapshot first was
    std::uint64_t repeats = 0;
  };

  std::map<NodeId, Peer> peers_;
  Term term_;  // of the last view
};

}  // namespace check
