// What a write has changed in a node's database, table by table.
#include <algorithm>

#include "app/explaining/step/parts.h"
#include "app/support/words/lists.h"
#include "storage/node_store.h"

namespace step {
namespace {

using words::phrase;
using words::Phrase;

Phrase rows(std::uint64_t first, std::uint64_t last) {
  return first == last ? phrase("row {1}", first) : phrase("rows {1}–{2}", first, last);
}

Phrase log_words(const Stored& before, const Stored& after, const raft::Ready& ready) {
  if (ready.entries.empty()) return {};
  const std::uint64_t first = ready.entries.front()->index.value, now = after.last.value;
  // The table of a damaged log has rows beyond the log's end.
  if (before.damaged) return phrase("{1} written", rows(first, now));
  const std::uint64_t was = ready.snapshot ? ready.snapshot->index.value : before.last.value;
  Phrase all;
  if (first <= std::min(was, now)) all = phrase("{1} replaced", rows(first, std::min(was, now)));
  if (was < now) all = words::with_item(all, phrase("{1} added", rows(was + 1, now)));
  if (was > now) all = words::with_item(all, phrase("{1} removed", rows(now + 1, was)));
  return all;
}

template <class Number>
void add_change(Phrase& all, const char* name, Number before, Number after) {
  if (before != after)
    all = words::with_item(all, change_words({name, Value::of(before), Value::of(after)}));
}

// The tables kv and sessions get one statement for each row.
Phrase counted_rows(const std::vector<std::string>& sql, const std::string& table) {
  const auto count = [&sql](const std::string& start) {
    return std::count_if(sql.begin(), sql.end(),
                         [&start](const std::string& one) { return one.starts_with(start); });
  };
  const auto some = [](std::ptrdiff_t many) {
    return many == 1 ? phrase("1 row") : phrase("{1} rows", many);
  };
  Phrase all;
  if (const auto written = count("REPLACE INTO " + table); written > 0)
    all = phrase("{1} written", some(written));
  if (const auto deleted = count("DELETE FROM " + table); deleted > 0)
    all = words::with_item(all, phrase("{1} removed", some(deleted)));
  return all;
}

}  // namespace

Phrase change_words(const Change& change) {
  return phrase("{1} {2} → {3}", change.name, change.before.shown(), change.after.shown());
}

Stored stored_by(const kv::Server& server) {
  // NOLINTNEXTLINE(*-static-cast-downcast): each node of a cluster has this store
  const auto& store = static_cast<const storage::NodeStore&>(server.store());
  const Result<raft::InitialState> state = store.initial_state();
  return {store.hard_state(), store.first_index(), store.last_index(), store.applied(),
          state && state->lost_end};
}

void describe(StoreWrite& write, const Stored& before, const Stored& after,
              const raft::Ready* saved) {
  const auto add = [&write](const char* table, const Phrase& what) {
    if (!what.empty()) write.changes.push_back({table, what});
  };
  if (saved == nullptr) {
    add("kv", counted_rows(write.sql, "kv"));
    add("sessions", counted_rows(write.sql, "sessions"));
  } else {
    if (saved->snapshot) add("kv", phrase("replaced by the snapshot"));
    add("log", log_words(before, after, *saved));
  }
  Phrase hard, meta;
  add_change(hard, "term", before.hard.term, after.hard.term);
  add_change(hard, "vote", before.hard.vote, after.hard.vote);
  add_change(hard, "commit", before.hard.commit, after.hard.commit);
  if (!before.damaged) add_change(hard, "last", before.last, after.last);
  add("hard_state", hard);
  add_change(meta, "applied", before.applied, after.applied);
  add_change(meta, "first", before.first, after.first);
  add("meta", meta);
  write.raises_commit = before.hard.commit < after.hard.commit;
}

}  // namespace step
