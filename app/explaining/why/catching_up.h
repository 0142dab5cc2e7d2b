// Answers about one node's progress: why it has not applied an entry, and why it is behind.
#pragma once

#include "app/explaining/why/moment.h"

namespace why {

Answer not_applied(const Moment& moment, const NodeView& node, EntryId entry);
Answer behind(const Moment& moment, const NodeView& node);

}  // namespace why
