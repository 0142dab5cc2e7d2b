// Answers about entries: why one is not committed or not applied, and why a node is behind.
#pragma once

#include "app/explaining/why/moment.h"

namespace why {

// Returns the entry that a question means. Without a term, that is the committed entry at this
// index, or else the one of `node`, of the leader, or of the newest term. Errors: kNotFound.
Result<EntryId> meant_entry(const Moment& moment, EntryId asked, NodeId node);

Answer not_committed(const Moment& moment, EntryId entry);
Answer not_applied(const Moment& moment, const NodeView& node, EntryId entry);
Answer behind(const Moment& moment, const NodeView& node);

// Explains why the leader has committed no entry of its own term yet. REQUIRES: it has not.
Answer first_commit_of(const Moment& moment, const NodeView& leader);

}  // namespace why
