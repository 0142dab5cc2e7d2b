#include "app/simulation/analysis/entries.h"

#include <algorithm>
#include <map>
#include <utility>

namespace analysis {
namespace {

// True if a leader of a later term lacks the committed entry, which takes a broken rule. That
// leader spreads its own log, so the commit no longer decides which entry stays.
bool overrules(const sim::NodeView* leader, const sim::CommittedTerms& committed,
               raft::Index index) {
  if (leader == nullptr || leader->log == nullptr || index < leader->first) return false;
  if (leader->term <= committed.newest()) return false;
  if (index > leader->last) return true;
  const raft::EntryPtr theirs = leader->log->entry(index);
  return theirs != nullptr && theirs->term != committed.at(index);
}

// True if the node is known to have an uncommitted entry of another term at this index.
bool has_other_term(const NodeView& node, raft::Index index, raft::Term term) {
  if (index <= node.commit || term.value == 0) return false;
  const raft::Term own = term_in_log(node, index);
  return own.value != 0 && own != term;
}

}  // namespace

raft::Term committed_term(const ClusterView& view, raft::Index index) {
  for (const NodeView& node : view.nodes) {
    if (node.committed != nullptr) {
      const raft::Term term = node.committed->at(index);
      if (term.value != 0 || index > node.committed->last()) return term;
    }
    // This view has only the nodes' own commit indexes, or the run has begun with a snapshot.
    const raft::EntryPtr entry = index <= node.commit ? entry_at(node, index) : nullptr;
    if (entry != nullptr) return entry->term;
  }
  return {};
}

raft::Index committed_index(const ClusterView& view) {
  raft::Index highest = view.commit;
  for (const NodeView& node : view.nodes) {
    highest = std::max({highest, node.commit, node.snapshot_index});
    if (node.committed != nullptr) highest = std::max(highest, node.committed->last());
  }
  return highest;
}

raft::EntryPtr entry_at(const NodeView& node, raft::Index index) {
  if (node.log == nullptr || index < node.first || index > node.last) return nullptr;
  return node.log->entry(index);
}

raft::EntryPtr entry_in_log(const NodeView& node, EntryId entry) {
  const raft::EntryPtr own = entry_at(node, entry.index);
  return own != nullptr && own->term == entry.term ? own : nullptr;
}

raft::Term term_in_log(const NodeView& node, raft::Index index) {
  if (index == node.snapshot_index) return node.snapshot_term;
  const raft::EntryPtr entry = entry_at(node, index);
  return entry != nullptr ? entry->term : raft::Term{};
}

raft::Term term_at(const ClusterView& view, const NodeView& node, raft::Index index) {
  if (index >= node.snapshot_index) return term_in_log(node, index);
  if (const raft::Term term = committed_term(view, index); term.value != 0) return term;
  // The run has begun with snapshots, and a shorter one may end here.
  for (const NodeView& other : view.nodes) {
    if (other.snapshot_index == index) return other.snapshot_term;
  }
  return {};
}

bool has_newer_log(const NodeView& a, const NodeView& b) {
  return std::pair(term_in_log(a, a.last), a.last) > std::pair(term_in_log(b, b.last), b.last);
}

Copy copy_at(const ClusterView& view, const NodeView& node, EntryId entry) {
  if (entry.index > node.last) return node.unknown.last ? Copy::kNotKnown : Copy::kNone;
  const raft::Term own = term_at(view, node, entry.index);
  if (own != entry.term)
    return own.value == 0 || entry.term.value == 0 ? Copy::kNotKnown : Copy::kNone;
  if (node.unknown.durable) return Copy::kInLog;
  return entry.index <= node.durable ? Copy::kStored : Copy::kInMemory;
}

Holders holders_of(const ClusterView& view, EntryId entry) {
  Holders holders;
  for (const NodeView& node : view.nodes) {
    const Copy copy = copy_at(view, node, entry);
    if (copy >= Copy::kInMemory) holders.all.push_back(node.id);
    if (copy == Copy::kStored) holders.stored.push_back(node.id);
    if (copy == Copy::kInMemory) holders.in_memory.push_back(node.id);
    if (copy == Copy::kNotKnown) holders.not_known.push_back(node.id);
  }
  return holders;
}

std::vector<OpenEntry> open_entries(const ClusterView& view) {
  std::map<std::pair<raft::Index, raft::Term>, raft::EntryPtr> found;
  for (const NodeView& node : view.nodes) {
    for (raft::Index index = node.last; index > node.commit; --index.value) {
      const raft::EntryPtr entry = entry_at(node, index);
      if (entry == nullptr || committed_term(view, index) == entry->term) break;
      found[{index, entry->term}] = entry;
    }
  }
  std::vector<OpenEntry> open;
  for (const auto& [id, entry] : found) {
    Holders holders = holders_of(view, {id.first, id.second});
    open.push_back({entry, std::move(holders.all), holders.stored.size()});
  }
  return open;
}

// Logs that differ at one index differ at all later ones (§5.3). So it is enough to compare the
// last index that both reach.
Threat threat_to(const NodeView& node, raft::Index index, const NodeView* leader) {
  if (index <= node.commit) return Threat::kNone;
  // With a rule switched off, this log may yet win against the committed one.
  const bool keeps_rules = node.mistakes.empty();
  if (node.committed != nullptr && keeps_rules) {
    const raft::Index shared = std::min(index, node.committed->last());
    const raft::Term committed = node.committed->at(shared);
    if (committed.value != 0 && !overrules(leader, *node.committed, shared)) {
      if (has_other_term(node, shared, committed)) return Threat::kDoomed;
      if (shared == index) return Threat::kNone;
    }
  }
  if (leader == nullptr || leader->id == node.id) return Threat::kNone;
  // A deposed leader cannot replace newer entries.
  if (leader->term < std::min(term_in_log(node, index), node.term) && !leader->unknown.term)
    return Threat::kNone;
  const auto differs_up_to = [&](raft::Index end) {
    const raft::Index shared = std::min(index, end);
    return has_other_term(node, shared, term_in_log(*leader, shared));
  };
  if (keeps_rules && differs_up_to(leader->commit)) return Threat::kDoomed;
  return differs_up_to(leader->last) ? Threat::kRival : Threat::kNone;
}

}  // namespace analysis
