#include "app/simulation/analysis/entry_history.h"

#include <algorithm>
#include "app/simulation/analysis/derived.h"
#include "app/simulation/analysis/elections.h"
#include "app/simulation/analysis/situation.h"

namespace analysis {
namespace {

raft::Term term_among(const std::vector<raft::EntryPtr>& entries, raft::Index index) {
  for (const raft::EntryPtr& entry : entries) {
    if (entry && entry->index == index) return entry->term;
  }
  return {};
}

// Returns the term of the entry that the node had at this index before the fact `before`, or 0 if
// the facts do not say.
raft::Term term_before(const Moment& moment, NodeId node, raft::Index index, std::uint64_t before) {
  const Fact* given = moment.latest([&](const Fact& fact) {
    if (fact.node != node || fact.id >= before) return false;
    return (fact.kind == FactKind::kSnapshot && fact.core.index >= index) ||
           term_among(fact.entries, index).value != 0;
  });
  if (given != nullptr) return term_among(given->entries, index);
  const NodeView* booted = moment.boot != nullptr ? moment.boot->node(node) : nullptr;
  return booted != nullptr && moment.whole_run ? term_in_log(*booted, index) : raft::Term{};
}

// True if no commit of the entry can be older than the facts.
bool knows_all_about(const Moment& moment, EntryId entry) {
  return moment.whole_run || moment.latest([&](const Fact& fact) {
    return fact.kind == FactKind::kAppend && fact.role == raft::Role::kLeader &&
           term_among(fact.entries, entry.index) == entry.term;
  }) != nullptr;
}

}  // namespace

raft::Term term_at(const Moment& moment, const NodeView& node, raft::Index index) {
  if (index >= node.snapshot_index) return term_in_log(node, index);
  // Nodes can have compacted different entries only if the run has broken Raft's rules.
  const raft::Term own =
      moment.keeps_rules ? raft::Term{} : term_before(moment, node.id, index, UINT64_MAX);
  if (own.value != 0) return own;
  // A log at the boot may have had an entry that other disk images had compacted.
  const raft::Term now = term_at(moment.view, node, index);
  return now.value != 0 || moment.boot == nullptr ? now : committed_term(*moment.boot, index);
}

bool has_entry(const Moment& moment, const NodeView& node, EntryId entry) {
  // A node that booted from a snapshot knows no terms of the entries in it.
  // Nor may a trace. Then the name means the entry that is committed, or else the leader's.
  if (entry.term.value == 0) {
    const bool decides = moment.is_trace() && node.id == moment.view.leader;
    return entry.index <= node.last && (entry.index <= node.commit || decides);
  }
  return term_at(moment, node, entry.index) == entry.term;
}

bool commands_differ(const Moment& moment, const raft::Entry& a, const raft::Entry& b) {
  return a != b && !(moment.is_trace() && (a.data.empty() || b.data.empty()));
}

bool is_ambiguous(const Moment& moment, EntryId entry) {
  raft::EntryPtr first;
  for (const NodeView& node : moment.view.nodes) {
    const raft::EntryPtr own = entry_in_log(node, entry);
    if (own && first && commands_differ(moment, *own, *first)) return true;
    if (own) first = own;
  }
  return false;
}

const NodeView* leader_with(const Moment& moment, EntryId entry) {
  const NodeView* leader = moment.view.node(moment.view.leader);
  return leader != nullptr && has_entry(moment, *leader, entry) ? leader : nullptr;
}

bool is_gone(const Moment& moment, EntryId entry) {
  // A disk that writes or cannot be read may have other entries than those in view.
  const auto may_have_it = [&](const NodeView& node) {
    return has_entry(moment, node, entry) || node.pending_epochs > 0 || !node.reason.empty();
  };
  const auto may_carry_it = [&](const sim::MessageView& one) {
    return one.message != nullptr &&
           std::any_of(one.message->entries.begin(), one.message->entries.end(),
                       [entry](const raft::EntryPtr& carried) {
                         return EntryId{carried->index, carried->term} == entry;
                       });
  };
  return moment.keeps_rules && moment.message(may_carry_it) == nullptr &&
         std::none_of(moment.view.nodes.begin(), moment.view.nodes.end(), may_have_it);
}

const Fact* appending_of(const Moment& moment, EntryId entry) {
  return moment.latest([&](const Fact& fact) {
    return fact.kind == FactKind::kAppend && term_among(fact.entries, entry.index) == entry.term;
  });
}

std::vector<Commit> commits_at(const Moment& moment, raft::Index index) {
  std::vector<Commit> all;
  const auto add = [&](raft::Term term, const Fact* fact) {
    const EntryId entry{index, term};
    const auto is_it = [entry](const Commit& one) { return one.entry == entry; };
    if (term.value == 0 || std::any_of(all.begin(), all.end(), is_it)) return;
    all.push_back({entry, fact != nullptr && knows_all_about(moment, entry) ? fact : nullptr});
  };
  const raft::Term latest = committed_term(moment.view, index);
  if (moment.boot != nullptr) add(committed_term(*moment.boot, index), nullptr);
  // A new leader commits again what it did not know to be committed.
  std::uint64_t known_since = UINT64_MAX;
  for (const Fact& fact : moment.facts) {
    if (fact.commit >= index) known_since = std::min(known_since, fact.event);
    if (moment.is_trace() && fact.kind == FactKind::kStart && fact.commit >= index)
      add(term_among(fact.entries, index), nullptr);
    if (fact.kind != FactKind::kCommit || index <= fact.core.other_index || index > fact.core.index)
      continue;
    const bool is_first = !all.empty() || fact.event <= known_since;
    add(moment.keeps_rules ? latest : term_before(moment, fact.node, index, fact.id),
        is_first ? &fact : nullptr);
  }
  // The facts may not reach back to a commit that a node still shows.
  for (const NodeView& node : moment.view.nodes) {
    const raft::Term own =
        node.commit >= index && !moment.whole_run ? term_in_log(node, index) : raft::Term{};
    if (own != latest) add(own, nullptr);
  }
  add(latest, nullptr);
  return all;
}

bool is_committed(const Moment& moment, raft::Index index) {
  return !commits_at(moment, index).empty() ||
         std::any_of(moment.view.nodes.begin(), moment.view.nodes.end(),
                     [&](const NodeView& node) { return index <= node.snapshot_index; }) ||
         // A trace may report a commit, but not the entry.
         (moment.is_trace() && moment.latest([index](const Fact& fact) {
           return std::max(fact.commit, fact.applied) >= index;
         }) != nullptr);
}

const raft::Progress* progress_of(const NodeView& leader, NodeId node) {
  for (const sim::ProgressView& peer : leader.progress) {
    if (peer.node == node) return &peer.progress;
  }
  return nullptr;
}

bool counts_copy(const Moment& moment, const NodeView& leader, NodeId node, raft::Index index) {
  if (node == leader.id || progress_of(leader, node) != nullptr)
    return knows_of_copy(leader, node, index);
  return !moment.is_built_in() && leader.progress.empty() &&
         acknowledgement_of(moment, leader, node, index) != nullptr;
}

bool knows_copies(const Moment& moment, const NodeView& leader, EntryId entry) {
  if (moment.is_built_in() || !leader.progress.empty() || leader.config.voters.size() == 1)
    return true;
  const auto appends_it = [&](const Fact& fact) {
    return fact.node == leader.id && fact.kind == FactKind::kAppend &&
           fact.core.index <= entry.index;
  };
  // No acknowledgement may be older than the facts.
  return moment.reports.acknowledgements &&
         (moment.whole_run || election_of(moment, leader) != nullptr ||
          moment.latest(appends_it) != nullptr);
}

}  // namespace analysis
