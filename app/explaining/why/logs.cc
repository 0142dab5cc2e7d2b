#include "app/explaining/why/logs.h"

#include "app/explaining/explain/entry_words.h"
#include "app/simulation/own_core/program.h"

namespace why {

Phrase content_words(const Moment& moment, const raft::Entry& entry) {
  return moment.is_trace() ? Phrase::as_is(own::shortened(entry.data))
                           : explain::entry_words(entry);
}

Phrase entry_name(const Moment& moment, EntryId entry) {
  for (const NodeView& node : moment.view.nodes) {
    const raft::EntryPtr own = entry_in_log(node, entry);
    if (own && !is_ambiguous(moment, entry) && !content_words(moment, *own).empty())
      return phrase("entry {1} ({2})", print(entry), content_words(moment, *own));
  }
  return phrase("entry {1}", print(entry));
}

}  // namespace why
