#include "app/checking/interact/safety.h"

#include <algorithm>

#include "app/checking/interact/format.h"
#include "raft/node_name.h"

namespace interact {
namespace {

using raft::node_name;

constexpr raft::Term kUnknown{UINT64_MAX};

bool same(const raft::EntryPtr& a, const raft::EntryPtr& b) { return a == b || *a == *b; }

}  // namespace

void SafetyBook::add(const std::string& violation) {
  if (told_.insert(violation).second) violations_.push_back(violation);
}

void SafetyBook::became_leader(raft::NodeId id, raft::Term term) {
  const auto [known, fresh] = leaders_.emplace(term, id);
  if (!fresh && known->second != id) {
    add("election-safety: " + node_name(known->second) + " and " + node_name(id) +
        " both lead term " + decimal(term.value));
  }
}

void SafetyBook::truncated_while_leading(raft::NodeId id, raft::Term term) {
  add("leader-append-only: " + node_name(id) + " removes entries while it leads term " +
      decimal(term.value));
}

void SafetyBook::applied(raft::NodeId id, const raft::EntryPtr& entry) {
  const auto [known, fresh] = applied_.emplace(entry->index, std::pair(entry, id));
  if (!fresh && *known->second.first != *entry) {
    add("state-machine-safety: " + node_name(known->second.second) + " and " + node_name(id) +
        " apply different entries at index " + decimal(entry->index.value));
  }
}

void SafetyBook::applied_before_durable(raft::NodeId id, const raft::Entry& entry) {
  add("durable-before-ack: " + node_name(id) + " applies entry " + decimal(entry.index.value) +
      " (term " + decimal(entry.term.value) + ") before it is on its disk");
}

void SafetyBook::look_at_commits(const NodeLook& node) {
  raft::Index& looked = looked_[node.id].commit;
  const raft::Index from = std::min(raft::next_index(looked), node.changed);
  looked = std::min(node.commit, node.log.last_index());
  for (raft::Index i = std::max(from, node.log.first_index()); i <= looked;
       i = raft::next_index(i)) {
    const auto [known, fresh] = committed_.emplace(i, std::pair(node.log.at(i), node.term));
    if (fresh) {
      newly_committed_ = std::min(newly_committed_, i);
    } else if (!same(known->second.first, node.log.at(i))) {
      add("state-machine-safety: " + node_name(node.id) + " commits another entry at index " +
          decimal(i.value) + " than was committed before");
    }
  }
}

void SafetyBook::look_at_votes(const NodeLook& node) {
  raft::Term& highest = terms_[node.id];
  if (node.stored.term < highest) {
    add("monotonic: the stored term of " + node_name(node.id) + " falls from " +
        decimal(highest.value) + " to " + decimal(node.stored.term.value));
  }
  highest = std::max(highest, node.stored.term);
  if (node.stored.vote == raft::kNoNode) return;
  const auto [known, fresh] =
      votes_.emplace(std::pair(node.id, node.stored.term), node.stored.vote);
  if (!fresh && known->second != node.stored.vote) {
    add("vote-once: " + node_name(node.id) + " votes for " + node_name(known->second) + " and " +
        node_name(node.stored.vote) + " in term " + decimal(node.stored.term.value));
  }
}

void SafetyBook::look_at_entries(const NodeLook& node) {
  const raft::Index first = node.log.first_index();
  raft::Index i = std::max(node.changed, first);
  if (i > node.log.last_index()) return;
  raft::Term previous = i.value == 1 ? raft::Term{}
                        : i == first ? kUnknown
                                     : node.log.at(raft::previous_index(i))->term;
  for (; i <= node.log.last_index(); i = raft::next_index(i)) {
    const raft::EntryPtr& entry = node.log.at(i);
    Seen& seen = entries_.try_emplace({i, entry->term}, Seen{entry, previous}).first->second;
    if (seen.previous == kUnknown) seen.previous = previous;
    entries_differ_ = entries_differ_ || !same(seen.entry, entry) ||
                      (previous != kUnknown && seen.previous != previous);
    previous = entry->term;
  }
}

// If two logs have an entry with the same index and term, they must agree on all earlier entries.
void SafetyBook::compare_logs(const NodeLook& a, const NodeLook& b) {
  const raft::Index first = std::max(a.log.first_index(), b.log.first_index());
  raft::Index i = std::min(a.log.last_index(), b.log.last_index());
  while (i >= first && i.value > 0 && a.log.at(i)->term != b.log.at(i)->term) {
    i = raft::previous_index(i);
  }
  for (; i >= first && i.value > 0; i = raft::previous_index(i)) {
    if (same(a.log.at(i), b.log.at(i))) continue;
    add("log-matching: the logs of " + node_name(a.id) + " and " + node_name(b.id) +
        " differ at index " + decimal(i.value) + " below an entry that they share");
    return;
  }
}

void SafetyBook::look_at_leader(const NodeLook& node) {
  if (!node.leads) return;
  Looked& looked = looked_[node.id];
  raft::Index from = std::min({raft::next_index(looked.complete), node.changed, newly_committed_});
  if (looked.led != node.term) from = {};
  looked.led = node.term;
  looked.complete = {};
  for (auto at = committed_.lower_bound(from); at != committed_.end(); ++at) {
    const auto& [index, commit] = *at;
    if (index < node.log.first_index() || commit.second > node.term) continue;
    if (node.log.contains(index) && same(node.log.at(index), commit.first)) continue;
    add("leader-completeness: " + node_name(node.id) + " leads term " + decimal(node.term.value) +
        " without the committed entry " + decimal(index.value));
    return;
  }
  if (!committed_.empty()) looked.complete = committed_.rbegin()->first;
}

void SafetyBook::look(const std::vector<NodeLook>& nodes) {
  newly_committed_ = NodeLook::kUnchanged;
  for (const NodeLook& node : nodes) {
    look_at_votes(node);
    look_at_commits(node);
    look_at_entries(node);
    if (!node.halted.empty()) {
      add("liveness: " + node_name(node.id) + " refuses to go on: " + node.halted);
    }
  }
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    look_at_leader(nodes[i]);
    if (!entries_differ_) continue;
    for (std::size_t j = i + 1; j < nodes.size(); ++j) compare_logs(nodes[i], nodes[j]);
  }
}

}  // namespace interact
