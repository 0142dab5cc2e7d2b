// Describes a log entry in words.
#pragma once

#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace explain {

// Returns a text such as "put x=5, request 3 of c1". Long keys and values are shortened.
words::Phrase entry_words(const raft::Entry& entry);
// Lists the nodes that hold this entry: "on n1 n2 n4, 3 of 5".
words::Phrase holders_words(const sim::ClusterView& view, const raft::Entry& entry);

}  // namespace explain
