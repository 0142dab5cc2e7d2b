// Whether an entry of a log will change the store. Only short entries are read.
#pragma once

#include <cstdint>
#include <optional>

#include "app/simulation/analysis/nodes.h"

namespace analysis {

// If the store skips this write because one of the entries just before it carries the same request,
// returns that entry's index.
std::optional<raft::Index> entry_repeated_by(const NodeView& node, raft::Index index);
// If the store proves that it has skipped this entry as a repeat of its client's last request,
// returns the client's number for that request. Only the latest applied entries are looked at.
std::optional<std::uint64_t> request_skipped_at(const NodeView& node, raft::Index index);
// True if the entry is a put of a value that the node's store does not have now.
bool puts_new_value(const NodeView& node, raft::Index index);

}  // namespace analysis
