// Answers about entries: which one a question means, and why it is not committed.
#pragma once

#include "app/explaining/why/moment.h"

namespace why {

// Returns the entry that a question means. Without a term, that is the one that `node` has
// applied, or else the committed entry at this index, or the one of `node`, of the leader, or of
// the newest term. Errors: kNotFound.
Result<EntryId> meant_entry(const Moment& moment, EntryId asked, NodeId node);

Answer not_committed(const Moment& moment, EntryId entry);

// Explains why the leader has committed no entry of its own term yet. REQUIRES: it has not.
Answer first_commit_of(const Moment& moment, const NodeView& leader);

}  // namespace why
