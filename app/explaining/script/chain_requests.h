// Follows a client's request from its entries to its answer, through lost messages and retries.
#pragma once

#include <optional>
#include <string>

#include "app/explaining/script/chain.h"

namespace script {

// Tells what became of the write. `node` is the node whose store matters, or no node.
void tell_write(Chain& chain, const sim::RequestView& write, raft::NodeId node);
// Tells why the request has its outcome and its output.
void tell_answer(Chain& chain, const sim::RequestView& request);
// Names the fault that has kept the newest write of the key from the node that answered the read.
// Returns false if there is none.
bool tell_missed_write(Chain& chain, const sim::RequestView& read);

// Returns the request that the entry carries, or null.
const sim::RequestView* request_of(const Witnessed& seen, const analysis::Life& life);
// Returns the request's first committed entry, which is the one that takes effect. May be null.
const analysis::Life* effective_entry(const Witnessed& seen, const sim::RequestView& request);
// Returns a later committed entry of the same request, or null.
const analysis::Life* repeated_entry(const Witnessed& seen, const sim::RequestView& request);
// Returns an entry of the request that is in a log and can still be committed.
std::optional<analysis::EntryId> open_entry(const Witnessed& seen, const sim::RequestView& request);
// "line 8 writes x=2"
words::Phrase write_deed_words(const Witnessed& seen, const sim::RequestView& write);
// "x=2"
std::string assignment_text(const std::string& key, const std::string& value);

}  // namespace script
