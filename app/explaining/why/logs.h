// Names log entries in answers.
#pragma once

#include "app/explaining/why/moment.h"

namespace why {

// Describes the entry's command. It is empty if a trace does not report that.
Phrase content_words(const Moment& moment, const raft::Entry& entry);
// Names the entry with its command, if any log still has that: "entry 4:3 (put x=1, …)".
Phrase entry_name(const Moment& moment, EntryId entry);

}  // namespace why
