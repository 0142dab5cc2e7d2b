// Describes a move of a puzzle, for the list in which the player chooses it.
#pragma once

#include <string>

#include "app/simulation/cluster/view.h"

namespace explain {

// `message` is the one that the move delivers, or null. With `lost_disks`, a crash erases the disk.
std::string move_words(const sim::ClusterView& view, const sim::Command& move,
                       const sim::MessageView* message, bool lost_disks);

}  // namespace explain
