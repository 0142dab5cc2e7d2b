// Lists of nodes, entries and the like in a sentence. Chinese has its own comma for them: n1、n2.
#pragma once

#include <vector>

#include "app/support/words/phrase.h"

namespace words {

// Adds an item to a list: "a, b". `list` may be empty.
Phrase with_item(const Phrase& list, const Phrase& item);
// "n1 n2 n3". Use names() for a text that is never translated.
Phrase node_list(const std::vector<raft::NodeId>& nodes);
// "n1, n2 and n3"
Phrase named_nodes(const std::vector<raft::NodeId>& nodes);

}  // namespace words
