// What a drag, or a click on a zigzag, does to the network: its commands, and its preview.
#pragma once

#include <utility>
#include <vector>

#include "app/pictures/class_picture/drag.h"
#include "app/presenting/sight.h"

namespace presenting {

// Each link is one direction: from and to. All other links stay as they are.
struct Rewiring {
  using Links = std::vector<std::pair<raft::NodeId, raft::NodeId>>;
  Links cut{}, restored{};
};

Rewiring rewiring_of(const sim::ClusterView& view, const picture::Drag& drag);
// Returns no command if nothing would change.
std::vector<sim::Command> commands_for(const sim::ClusterView& view, const Rewiring& rewiring);
// Makes the headline ask for what a release would do, and adds the islands that would result.
void preview_drag(const Stage& stage, const picture::Drag& drag, Sight& sight);

}  // namespace presenting
