// Scenarios that prove the answers on the real cluster. Each ends with `expect` lines for its
// claim.
#pragma once

#include "app/checking/drawn/reign.h"
#include "raft/config.h"

namespace drawn {

// Leads from empty disks to the drawing. `reigns` are those of can_occur().
std::string past_witness(const Drawing& drawing, const Reigns& reigns,
                         raft::Dialect dialect = raft::Dialect::kEtcd);

// The rest boot from the drawing. REQUIRES: can_occur() does not say no.

// The node asks for votes, and wins or is refused. REQUIRES: it is up.
std::string election_witness(const Drawing& drawing, std::size_t candidate,
                             raft::Dialect dialect = raft::Dialect::kEtcd);
// A run that commits the entry, or one that loses it. Returns nullopt if its fate allows none.
// Nodes that are down have returned in it.
std::optional<std::string> entry_witness(const Drawing& start, Entry entry, bool commits,
                                         raft::Dialect dialect = raft::Dialect::kEtcd);

}  // namespace drawn
