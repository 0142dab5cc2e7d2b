// The four things that people come to do, each with a default that needs no choice: write, crash or
// restart, partition or heal, compact.
#pragma once

#include <array>
#include <optional>
#include <string>

#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/view.h"

namespace ui {

struct QuickAction {
  const char* name;  // of its button
  std::string label;
  std::string what;                     // what it does, or why it cannot
  std::optional<sim::Command> command;  // nullopt: it cannot be done now
};

// `chosen`: the node that is selected, or none.
std::array<QuickAction, 4> quick_actions(const sim::ClusterView& view, raft::NodeId chosen);

}  // namespace ui
