// The difference between two states of a node.
#include <algorithm>

#include "app/explaining/step/parts.h"
#include "app/simulation/analysis/node_change.h"
#include "app/simulation/scenario/names.h"
#include "app/support/words/tr.h"

namespace step {
namespace {

using analysis::stabled_of;
using words::tr_later;

constexpr std::string_view kReplacedEntry = "term of entry ";
constexpr std::string_view kStateNames[] = {"role", "term", "vote", "commit"};

Value nodes_value(const std::vector<raft::NodeId>& nodes) {
  return nodes.empty() ? Value{} : Value::as_is(words::names(nodes));
}

void compare(const std::vector<Field>& before, const std::vector<Field>& after, bool minor,
             std::vector<Change>& changes) {
  for (const Field& now : after) {
    const auto was = std::find_if(before.begin(), before.end(),
                                  [&](const Field& one) { return one.name == now.name; });
    // A value that only one side has, such as a new leader's matchIndex, has not changed.
    if (was != before.end() && was->value != now.value)
      changes.push_back({now.name, was->value, now.value, minor});
  }
}

Value term_value(const sim::NodeView& node, raft::Index index) {
  return index <= node.last ? Value::of(node.log->entry(index)->term) : Value{};
}

// Finds the first entry that was replaced. By Log Matching, all later ones were replaced, too.
void compare_entries(const sim::NodeView& before, const sim::NodeView& after,
                     std::vector<Change>& changes) {
  const raft::Index first = std::max(before.first, after.first);
  std::optional<raft::Index> replaced;
  for (raft::Index at = std::min(before.last, after.last);
       at >= first && term_value(before, at) != term_value(after, at);
       at = raft::previous_index(at))
    replaced = at;
  if (!replaced) return;
  changes.push_back({std::string(kReplacedEntry) + std::to_string(replaced->value),
                     term_value(before, *replaced), term_value(after, *replaced)});
}

void compare_keys(const kv::Rows& before, const kv::Rows& after, std::vector<Change>& changes) {
  if (&before == &after) return;
  const auto value_in = [](const kv::Rows& rows, const std::string& key) {
    const auto row = rows.find(key);
    return row == rows.end() ? Value{} : Value::as_is(row->second.value);
  };
  for (const auto& [key, row] : after) {
    const auto was = before.find(key);
    if (was == before.end() || was->second.value != row.value)
      changes.push_back({"key " + key, value_in(before, key), Value::as_is(row.value)});
  }
  for (const auto& [key, row] : before) {
    if (after.find(key) == after.end())
      changes.push_back({"key " + key, Value::as_is(row.value), {}});
  }
}

LogState log_of(const sim::NodeView& node) {
  constexpr std::uint64_t kMostEntries = 100;
  const auto told = [](raft::Index index, bool unknown) {
    return unknown ? std::nullopt : std::optional(index);
  };
  const sim::Unknown& unknown = node.unknown;
  LogState log{node.snapshot_index,
               node.snapshot_term,
               told(node.applied, unknown.applied),
               told(node.commit, unknown.commit),
               told(stabled_of(node), unknown.durable),
               told(node.last, unknown.last),
               {}};
  for (raft::Index at = node.last;
       node.log != nullptr && at >= node.first && log.entries.size() < kMostEntries;
       at = raft::previous_index(at)) {
    raft::EntryPtr entry = node.log->entry(at);
    if (entry == nullptr) break;  // a trace has not reported it
    log.entries.push_back(std::move(entry));
  }
  std::reverse(log.entries.begin(), log.entries.end());
  return log;
}

}  // namespace

NodeValues values_of(const sim::NodeView& node) {
  constexpr std::size_t kMostOwn = 17, kOfEachPeer = 3;
  NodeValues values;
  values.main.reserve(kMostOwn + kOfEachPeer * node.progress.size());
  const auto add = [&](std::string name, Value value, bool unknown = false) {
    if (!unknown) values.main.push_back({std::move(name), std::move(value)});
  };
  const sim::Unknown& unknown = node.unknown;
  add("state", Value::word(sim::node_state_name(node.state)));
  add("role", node.role == sim::RoleName::kNone ? Value{} : Value::word(sim::role_name(node.role)),
      unknown.role);
  add("term", Value::of(node.term), unknown.term);
  add("vote", Value::of(node.vote), unknown.vote);
  add("leader", Value::of(node.leader), unknown.leader);
  add("last", Value::of(node.last), unknown.last);
  add("stabled", Value::of(stabled_of(node)), unknown.durable);
  add("commit", Value::of(node.commit), unknown.commit);
  add("applied", Value::of(node.applied), unknown.applied);
  add("snapshot", Value::of(node.snapshot_index));
  if (node.role == sim::RoleName::kCandidate || node.role == sim::RoleName::kPreCandidate) {
    add(tr_later("votes"), nodes_value(node.votes.granted));
    add(tr_later("refusals"), nodes_value(node.votes.rejected));
  }
  add(tr_later("transferee"), Value::of(node.transferee));
  add(tr_later("voters"), nodes_value(node.config.voters));
  add(tr_later("outgoing"), nodes_value(node.config.outgoing));
  add(tr_later("learners"), nodes_value(node.config.learners));
  add(tr_later("chunks"), Value::of(node.staged_chunks));
  for (const sim::ProgressView& peer : node.progress) {
    const std::string name = words::names({peer.node});
    add("match " + name, Value::of(peer.progress.match), unknown.match);
    add("next " + name, Value::of(peer.progress.next), unknown.match);
    if (node.options.is_figure_2()) continue;
    add("progress " + name,
        Value::word(scenario::word_for(scenario::kProgressWords, peer.progress.state)),
        unknown.match);
  }
  if (node.timer) {
    values.minor.push_back({"timer", Value::of(node.timer->elapsed)});
    values.minor.push_back({"timeout", Value::of(node.timer->limit)});
  }
  values.minor.push_back({tr_later("syncs"), Value::of(node.pending_epochs)});
  return values;
}

std::vector<Change> changes_between(const NodeValues& before, const NodeValues& after) {
  std::vector<Change> changes;
  compare(before.main, after.main, false, changes);
  compare(before.minor, after.minor, true, changes);
  return changes;
}

std::vector<Change> changes_between(const sim::NodeView* before, const sim::NodeView& after) {
  if (before == nullptr) return {{"state", {}, Value::word(sim::node_state_name(after.state))}};
  std::vector<Change> changes = changes_between(values_of(*before), values_of(after));
  compare_entries(*before, after, changes);
  compare_keys(*before->rows, *after.rows, changes);
  std::stable_partition(changes.begin(), changes.end(),
                        [](const Change& one) { return !one.minor; });
  return changes;
}

ShownChange on_screen(Change change) {
  using words::Phrase;
  const std::string& value = change.name;
  Phrase name = Phrase::of_key(value);
  if (value == "snapshot") {
    name = words::phrase("first");
    ++change.before.number;
    ++change.after.number;
  } else if (value.starts_with(kReplacedEntry)) {
    name = words::phrase("term of entry {1}", value.substr(kReplacedEntry.size()));
  } else if (const std::size_t space = value.find(' '); space != std::string::npos) {
    name =
        words::phrase("{1} {2}", Phrase::of_key(value.substr(0, space)), value.substr(space + 1));
  }
  return {name, change.before.shown(), change.after.shown(), value};
}

std::vector<Marker> markers_of(const LogState& log) {
  const std::pair<const char*, std::optional<raft::Index>> all[] = {
      {"first", log.tells_snapshot ? std::optional(raft::next_index(log.snapshot)) : std::nullopt},
      {"applied", log.applied},
      {"commit", log.committed},
      {"stabled", log.stabled},
      {"last", log.last}};
  std::vector<Marker> known;
  for (const auto& [name, index] : all) {
    if (index) known.push_back({name, *index});
  }
  return known;
}

NodeAccount state_of(const sim::NodeView& node, std::vector<Change> changes) {
  NodeAccount account{node.id};
  account.dialect = node.options.dialect;
  account.log = log_of(node);
  account.changes = std::move(changes);
  for (Field& field : values_of(node).main) {
    if (std::count(std::begin(kStateNames), std::end(kStateNames), field.name) > 0)
      account.state.push_back(std::move(field));
  }
  for (const sim::ProgressView& peer : node.progress) {
    PeerState& state = account.progress.emplace_back(PeerState{peer.node, {}, {}});
    // No nextIndex is 0, so an own core has left it out.
    const bool has_next = peer.progress.next.value > 0;
    if (has_next) state.next = peer.progress.next;
    if (has_next || peer.progress.match.value > 0) state.match = peer.progress.match;
  }
  return account;
}

}  // namespace step
