// Finds the members with which a node starts if it joins a cluster that has booted from databases.
// The node may get the leader's log from entry 1, and apply every change of members again. So it
// must start as the other nodes once did, which no database says directly.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "storage/node_store.h"

namespace sim {

// Returns nullopt if the entry is no change of members, or one that cannot be applied.
std::optional<raft::ConfState> members_after(const raft::ConfState& before,
                                             const raft::Entry& entry);

// Returns the voters n1 to nK from which the stored changes lead to the stored members. If no log
// begins at entry 1, a new node gets its members from a snapshot, and the newest ones are returned.
std::optional<raft::ConfState> first_members(
    const std::vector<std::unique_ptr<storage::NodeStore>>& stores);

}  // namespace sim
