// Where an entry stands on its way from the leader to a node and back.
#pragma once

#include "app/explaining/why/moment.h"

namespace why {

// Counts the appends that the node has refused since it last accepted one. Nullopt if there is
// none.
std::optional<NodeLine> refusal_line(const Moment& moment, const NodeView& leader,
                                     const NodeView& node);
// Says when the user's node removed the entry from its log, if it did.
void tell_removal(const Moment& moment, const NodeView& node, EntryId entry, Answer& answer);

// REQUIRES: the node's term is higher than the leader's.
NodeLine in_newer_term(const Moment& moment, const NodeView& leader, const NodeView& node);
// `leader` holds the entry, or is null if no leader does.
NodeLine copy_line(const Moment& moment, const NodeView* leader, const NodeView& node,
                   EntryId entry);
// The line of each node. It says if a copy does not count.
std::vector<NodeLine> copy_lines(const Moment& moment, const NodeView* leader, EntryId entry);

}  // namespace why
