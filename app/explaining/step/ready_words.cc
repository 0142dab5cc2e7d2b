// A Ready in words, for the window and the command line.
#include <algorithm>

#include "app/explaining/step/account.h"
#include "app/support/words/lists.h"

namespace step {
namespace {

using words::phrase;
using words::Phrase;

Phrase span_words(const std::vector<raft::EntryPtr>& entries) {
  if (entries.empty()) return {};
  const raft::Entry &first = *entries.front(), &last = *entries.back();
  if (entries.size() == 1) return phrase("{1}, of term {2}", first.index, first.term);
  return phrase("{1} to {2}", first.index, last.index);
}

std::string kind_text(const raft::Message& message) {
  const std::string name(raft::scenario_name(message.type));
  return message.reject ? name + " (reject)" : name;
}

// Names each kind of message once, with its receivers: "append for n2 n3".
Phrase messages_words(const std::vector<raft::Message>& messages) {
  std::vector<std::pair<std::string, std::vector<raft::NodeId>>> kinds;
  for (const raft::Message& message : messages) {
    const std::string kind = kind_text(message);
    if (kinds.empty() || kinds.back().first != kind) kinds.push_back({kind, {}});
    kinds.back().second.push_back(message.to);
  }
  Phrase all;
  for (const auto& [kind, receivers] : kinds) {
    const Phrase one = phrase("{1} → {2}", kind, words::node_list(receivers));
    all = all.empty() ? one : phrase("{1}, {2}", all, one);
  }
  return all;
}

Phrase all_messages(const raft::Ready& ready) {
  const Phrase at_once = messages_words(ready.messages);
  if (ready.messages_after_sync.empty()) return at_once;
  const Phrase later = phrase("{1}, after the write", messages_words(ready.messages_after_sync));
  return at_once.empty() ? later : phrase("{1}; {2}", at_once, later);
}

void add_time(std::vector<Phrase>& times, const Phrase& what, const When& when) {
  const std::string tick = sim::screen_text(when.at.at);
  switch (when.kind) {
    case When::Kind::kAt:
      return times.push_back(phrase("{1} at tick {2}", what, tick));
    case When::Kind::kExpected:
      return times.push_back(phrase("{1} at tick {2}, if nothing interferes", what, tick));
    case When::Kind::kNever:
      return times.push_back(phrase("not {1} when the node stops at tick {2}", what, tick));
    case When::Kind::kOvertaken:
      return times.push_back(phrase("replaced by a snapshot at tick {1}", tick));
    case When::Kind::kNotSoon:
      return times.push_back(phrase("not {1} for now", what));
    case When::Kind::kNotNeeded:
      return;
  }
}

}  // namespace

std::string_view role_name(raft::Role role) {
  constexpr sim::RoleName kNames[] = {sim::RoleName::kFollower, sim::RoleName::kPreCandidate,
                                      sim::RoleName::kCandidate, sim::RoleName::kLeader};
  return sim::role_name(kNames[static_cast<std::size_t>(role)]);
}

std::vector<ReadyLine> ready_lines(const TakenReady& taken) {
  const raft::Ready& ready = taken.ready;
  std::vector<ReadyLine> lines;
  if (const auto& soft = ready.soft_state) {
    lines.push_back(
        {"SoftState", phrase("{1}, leader {2}", Value::word(role_name(soft->role)).shown(),
                             Value::of(soft->leader).shown())});
  }
  const auto& hard = ready.hard_state;
  lines.push_back({"HardState", hard ? phrase("term {1}, vote {2}, commit {3}", hard->term,
                                              Value::of(hard->vote).shown(), hard->commit)
                                     : Phrase()});
  if (const raft::SnapshotPtr& snapshot = ready.snapshot)
    lines.push_back({"Snapshot", phrase("{1}, of term {2}", snapshot->index, snapshot->term)});
  lines.push_back({"Entries", span_words(ready.entries)});
  lines.push_back({"Messages", all_messages(ready)});
  lines.push_back({"CommittedEntries", span_words(ready.committed_entries)});
  for (const raft::ReadState& read : ready.read_states)
    lines.push_back({"ReadStates", phrase("read index {1}", read.index)});
  return lines;
}

std::vector<Phrase> ready_times(const TakenReady& taken) {
  std::vector<Phrase> times;
  const When::Kind write = taken.durable.kind;
  const bool is_lie =
      taken.disk_lies && (write == When::Kind::kAt || write == When::Kind::kExpected);
  const bool both = !taken.ready.messages.empty() && !taken.ready.messages_after_sync.empty();
  add_time(times, is_lie ? phrase("confirmed by a disk that lies") : phrase("stored"),
           taken.durable);
  add_time(times, phrase("sent"), taken.sent);
  add_time(times, both ? phrase("the rest sent") : phrase("sent"), taken.sent_after_sync);
  add_time(times, phrase("applied"), taken.applied);
  return times;
}

std::vector<std::string> stored_sql(const NodeAccount& node) {
  std::vector<std::string> sql;
  for (const storage::Transaction& transaction : node.transactions) {
    if (transaction.committed)
      sql.insert(sql.end(), transaction.statements.begin(), transaction.statements.end());
  }
  return sql;
}

}  // namespace step
