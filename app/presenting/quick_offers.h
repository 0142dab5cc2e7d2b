// Write, Read, Crash, Partition and Compact: the actions that need no chosen node. Watch, the
// lecturer's screen and a room's desk have buttons for them.
#pragma once

#include <optional>
#include <string>

#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/view.h"

namespace presenting {

struct QuickOffer {
  const char* name = "";  // such as "write"
  std::string label{};
  std::string what{};                     // what it does, or why it is disabled
  std::optional<sim::Command> command{};  // nullopt: disabled
};

// Returns the chosen node, else the leader, else the first node, or null if there is no node.
const sim::NodeView* usual_node(const sim::ClusterView& view, raft::NodeId chosen);

// The buttons of the window's bar. The last three have a command only when they are needed.
struct BarOffers {
  QuickOffer write, read, crash, partition, compact, restart, resume, heal;
};
// REQUIRES: the view has a node.
BarOffers bar_offers(const sim::ClusterView& view, raft::NodeId chosen);

}  // namespace presenting
