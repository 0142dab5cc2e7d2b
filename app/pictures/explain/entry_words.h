// Describes a log entry in words.
#pragma once

#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace explain {

// Describes the entry, and cuts long values: "put x=5, request 3 of c1", "opens term 4".
words::Phrase entry_words(const raft::Entry& entry);
// Lists the nodes that hold this entry: "on n1 n2 n4, 3 of 5".
words::Phrase holders_words(const sim::ClusterView& view, const raft::Entry& entry);

}  // namespace explain
