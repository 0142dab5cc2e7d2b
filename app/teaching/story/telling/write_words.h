// Tells what becomes of a write. A reader takes “x=5” to mean the write, which may be in several
// entries, and which its client may send again.
#pragma once

#include <cstdint>

#include "app/support/words/phrase.h"
#include "app/teaching/story/played/passage.h"

namespace story {

// Returns “x=5” if by this event no other entry has that label. Otherwise it names index and term.
words::Phrase entry_name(const Passage& passage, const raft::Entry& entry, std::uint64_t by);

// Tells where else the write of a removed entry is at the end of the passage, or that its client
// can still try again. Empty if neither holds.
words::Phrase survival_words(const Passage& passage, const raft::Entry& entry);

// Returns an entry that a majority has stored at this moment, and that is never committed. Null
// unless a leader of a later term has it, too.
const OpenEntry* old_entry_on_majority(const Passage& passage, const Moment& now);

// The title for the nodes that have replaced an uncommitted entry.
words::Phrase removal_title(const Passage& passage, const OpenEntry& removed);

}  // namespace story
