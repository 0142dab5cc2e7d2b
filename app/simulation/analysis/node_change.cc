#include "app/simulation/analysis/node_change.h"

#include <algorithm>

namespace analysis {
namespace {

// Returns null if the log ends before the index, and nothing if the entry is not known.
std::optional<raft::EntryPtr> copied_entry(const NodeCopy& copy, std::uint64_t index) {
  if (index - copy.first < copy.entries.size())
    return copy.entries[static_cast<std::size_t>(index - copy.first)];
  const std::optional<std::uint64_t>& last = copy.aspects[Aspect::kLast];
  if (last && index > *last) return raft::EntryPtr();
  return std::nullopt;
}

std::vector<EntryChange> changed_entries(const NodeCopy& before, const NodeCopy& after) {
  std::vector<EntryChange> changes;
  const std::uint64_t end =
      std::max(before.first + before.entries.size(), after.first + after.entries.size());
  for (std::uint64_t index = std::max(before.first, after.first); index < end; ++index) {
    const auto was = copied_entry(before, index), now = copied_entry(after, index);
    if (!was || !now || *was == *now || (*was && *now && **was == **now)) continue;
    changes.push_back({index, *was, *now});
  }
  return changes;
}

std::vector<KeyChange> changed_keys(const kv::Rows& before, const kv::Rows& after) {
  std::vector<KeyChange> changes;
  auto was = before.begin(), now = after.begin();
  while (was != before.end() || now != after.end()) {
    if (now == after.end() || (was != before.end() && was->first < now->first)) {
      changes.push_back({was->first, was->second.value, std::nullopt});
      ++was;
    } else if (was == before.end() || now->first < was->first) {
      changes.push_back({now->first, std::nullopt, now->second.value});
      ++now;
    } else {
      if (was->second.value != now->second.value)
        changes.push_back({now->first, was->second.value, now->second.value});
      ++was;
      ++now;
    }
  }
  return changes;
}

bool has_copied_newest_entry(const NodeCopy& copy) {
  const std::optional<std::uint64_t>& last = copy.aspects[Aspect::kLast];
  return last && copy.first + copy.entries.size() > *last;
}

}  // namespace

NodeCopy copy_of_node(const sim::NodeView& node, raft::Index from, bool with_store) {
  const sim::Unknown& unknown = node.unknown;
  const auto told = [](std::uint64_t value, bool untold) {
    return untold ? std::nullopt : std::optional(value);
  };
  // Only a trace has no disks. It has no stores either, and need not report compactions.
  const bool is_traced = unknown.disk;
  NodeCopy copy{node.id};
  copy.aspects.values = {
      told(static_cast<std::uint64_t>(node.state), false),
      told(static_cast<std::uint64_t>(node.role), unknown.role),
      told(node.term.value, unknown.term),
      told(node.vote.value, unknown.vote),
      told(node.snapshot_index.value, is_traced && node.snapshot_index.value == 0),
      told(node.last.value, unknown.last),
      told(stabled_of(node).value, unknown.durable),
      told(node.commit.value, unknown.commit),
      told(node.applied.value, unknown.applied)};
  copy.first = std::max(node.first, from).value;
  for (std::uint64_t index = copy.first; node.log != nullptr && index <= node.last.value; ++index) {
    raft::EntryPtr entry = node.log->entry({index});
    if (entry == nullptr) break;
    copy.entries.push_back(std::move(entry));
  }
  if (with_store && !is_traced) copy.store = *node.rows;
  copy.disk_lies = node.disk_lies;
  return copy;
}

NodeChange change_between(const NodeCopy* before, const NodeCopy& after) {
  NodeCopy empty{.store = kv::Rows()};
  std::fill(empty.aspects.values.begin() + 1, empty.aspects.values.end(), std::uint64_t{0});
  const NodeCopy& was = before != nullptr ? *before : empty;
  NodeChange change{after.node, before == nullptr, was.aspects, after.aspects,
                    changed_entries(was, after)};
  change.knows_entries = has_copied_newest_entry(was) && has_copied_newest_entry(after);
  change.knows_store = was.store && after.store;
  if (change.knows_store) change.keys = changed_keys(*was.store, *after.store);
  change.disk_lies = after.disk_lies;
  return change;
}

}  // namespace analysis
