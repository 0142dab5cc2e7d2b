// The four most common actions: write, crash or restart, partition or heal, and compact. Each works
// without a selected node.
#pragma once

#include <array>
#include <optional>
#include <string>

#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/view.h"

namespace ui {

struct QuickAction {
  const char* name;  // widget name of its button
  std::string label;
  std::string what;                     // what it does, or why it is disabled
  std::optional<sim::Command> command;  // nullopt: disabled
};

// `chosen` is the selected node, or kNoNode.
std::array<QuickAction, 4> quick_actions(const sim::ClusterView& view, raft::NodeId chosen);

}  // namespace ui
