// Tells what becomes of a write. A reader takes “x=5” to mean the write, which may be in several
// entries, and which its client may send again.
#pragma once

#include <cstdint>

#include "app/support/words/phrase.h"
#include "app/teaching/story/passage.h"

namespace story {

// Returns “x=5” if by this event no other entry has that label. Otherwise it names index and term.
words::Phrase entry_name(const Passage& passage, const raft::Entry& entry, std::uint64_t by);

// Returns another try of the entry's write that is committed at the end of the passage, or null.
const Life* committed_try(const Passage& passage, const raft::Entry& entry);
// True if `other` is the second entry of the write, and `entry` the first.
bool is_second_try(const Passage& passage, const raft::Entry& entry, const Life& other);
// Tells where else the entry's write is at the end of the passage. Empty if it is nowhere else.
words::Phrase other_try_words(const Passage& passage, const raft::Entry& entry);
// The same for an entry that was removed. It also says if the client can still try again.
words::Phrase survival_words(const Passage& passage, const raft::Entry& entry);

// The sentences and the title for the nodes that have replaced an uncommitted entry. The title is
// empty if the entry is still in another log.
words::Phrase removal_words(const Passage& passage, const OpenEntry& removed);
words::Phrase removal_title(const Passage& passage, const OpenEntry& removed);

}  // namespace story
