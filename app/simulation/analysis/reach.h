// Who reaches whom, in each direction, and what is in the way.
#pragma once

#include <cstdint>
#include <vector>
#include "app/simulation/analysis/majority.h"
#include "app/simulation/analysis/nodes.h"

namespace analysis {

// How well something gets through, if nobody gives another command. The best comes first.
enum class Flow : std::uint8_t {
  kFree,
  kUncertain,  // it depends on chance or on timing, or is not known
  kStalled,    // nothing is lost, but it waits for a release or for a disk
  kBlocked,
};

struct Obstacle {
  // In the order of their flow.
  enum class Kind : std::uint8_t {
    kNone,
    kNotKnownToRun,
    kLossy,
    kSlowLink,
    kAiling,  // the node's disk may fail, its log is damaged, or a crash is waiting for its moment
    kDiskStalled,
    kDiskFull,
    kHeld,
    kNewerTerm,  // the node accepts nothing from this leader
    kLosesAll,
    kCut,
    kPaused,
    kHalted,
    kDown,
  };
  Kind kind = Kind::kNone;
  NodeId node{};  // the node that has the trouble, or at which the link begins
  NodeId to{};    // the end of the link; no node for other obstacles

  Flow flow() const;
};
// Returns the obstacle that lets less through. Of two equal ones, it returns the first.
Obstacle worse(const Obstacle& one, const Obstacle& other);

// Returns null for a healthy link of a client, and for a link that a trace does not report as cut.
const sim::LinkView* link_of(const ClusterView& view, sim::Endpoint from, sim::Endpoint to);
// What is in the way on one direction of a link, whether its nodes run or not.
Obstacle on_link(const ClusterView& view, NodeId from, NodeId to);
// What keeps the node from handling messages.
Obstacle at_node(const NodeView& node);
// What keeps the node from storing an entry or a vote.
Obstacle at_disk(const ClusterView& view, const NodeView& node);
// The worst that is in the way of a message from `one` to `other`, and of its answer.
Obstacle between(const ClusterView& view, NodeId one, NodeId other);

// True if at least some messages get through in this direction.
bool is_open(const ClusterView& view, NodeId from, NodeId to);
// True if both nodes are up, and the link is open in both directions.
bool can_talk(const ClusterView& view, NodeId one, NodeId other);
// True if the link is cut in at least one direction.
bool has_cut(const ClusterView& view, NodeId one, NodeId other);
bool has_any_cut(const ClusterView& view);
// True if the link is cut in both directions.
bool are_apart(const ClusterView& view, NodeId one, NodeId other);
// True if the node is up, and no link to it is open.
bool is_deaf(const ClusterView& view, const NodeView& node);
// Returns the voters that get the messages of this node, but whose answers do not get back.
Nodes unheard_by(const ClusterView& view, const NodeView& node);
// True if a write is waiting for room. A disk at its limit may still take writes into free pages.
bool has_full_disk(const NodeView& node);

// Counts the voters that the node can talk to, itself included.
Tally reach_of(const ClusterView& view, const NodeView& node);
// Returns the nodes that are not blocked from this one, itself included. A hold only delays.
Nodes side_of(const ClusterView& view, NodeId node);
// True if too few voters are on the node's side.
bool is_cut_off(const ClusterView& view, const NodeView& node);

// Splits the nodes into islands. All links between two islands are cut in both directions. A
// connected network is one island.
std::vector<Nodes> islands_of(const ClusterView& view);

// No node passes on another's messages, so an island is as strong as one node's side of it.
struct Strength {
  NodeId centre{};  // its leader, or else the node with the largest side; no node if none is up
  Nodes nodes{};    // the centre's side of the island
  Tally tally{};
};
Strength strength_of(const ClusterView& view, const Nodes& island);

// What a `heal` or `mend` has done.
enum class Repair : std::uint8_t {
  kRestoredAll,  // no link is cut any more
  kRestoredSome,
  kReleased,  // no link was cut, but one was held
  kNothing,
};
Repair repair_between(const std::vector<sim::LinkView>& before,
                      const std::vector<sim::LinkView>& after);

}  // namespace analysis
