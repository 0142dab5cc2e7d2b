// Helpers for a Storage that keeps its log in an EntryList. They check ranges and build the errors.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/entry_list.h"
#include "raft/result.h"

namespace raft {

// Implements Storage::entries() for this log.
Result<std::vector<EntryPtr>> stored_entries(const EntryList& log, Index first, Index end,
                                             std::uint64_t max_bytes);
// Implements Storage::term(). `truncated` is the term of the entry just before the log.
Result<Term> stored_term(const EntryList& log, Term truncated, Index index);

}  // namespace raft
