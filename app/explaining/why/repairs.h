// What the search for a run may do to a cluster before it lets time pass.
#pragma once

#include <optional>
#include <vector>

#include "app/explaining/why/moment.h"

namespace why {

// Something that the user could do, with its words: "restart n3".
struct Repair {
  std::vector<sim::Command> commands;
  Phrase text;
};

// Returns a repair for each fault. The search leaves them out from the back, so the mildest come
// first. With `for_client` it heals the network in any case, since the view lacks clients' links.
std::vector<Repair> repairs_for(const sim::ClusterView& view, bool for_client);

// Returns what keeps newer logs and rival candidates away from a node and its voters, as in figure
// 8 (d). Returns nullopt if the others are no majority, or if there is nobody to keep away.
std::optional<std::vector<Repair>> shelter_for(const Moment& moment, const NodeView& node);

}  // namespace why
