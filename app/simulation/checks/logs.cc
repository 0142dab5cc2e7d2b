#include "app/simulation/checks/logs.h"

#include <iterator>

namespace check {

using words::phrase;
using words::Phrase;

namespace {

// How many of the newest elections are kept, to check that their winners hold each committed entry.
// An old leader would have to miss more elections than that for a violation to go unnoticed.
constexpr std::uint64_t kElectionsKept = 64;

}  // namespace

void LogChecks::on_fact(const sim::Fact& fact, const Model& model, Findings& findings) {
  using sim::FactKind;
  const NodeModel& node = model.node(fact.node);
  const bool leads = fact.role == Role::kLeader;
  if (is_start(fact.kind)) {
    matcher_.seen(fact, node.disk, true, findings);
    disk_matcher_.seen(fact, node.disk, true, findings);
    if (fact.kind == FactKind::kStart) booted(fact);
  } else if (fact.kind == FactKind::kDurable) {
    disk_matcher_.seen(fact, node.disk, true, findings);
  } else if (fact.kind == FactKind::kAppend && !fact.entries.empty()) {
    removed(fact, node, fact.entries.front()->index, findings);
    matcher_.seen(fact, node.log, false, findings);
  } else if (fact.kind == FactKind::kTruncate) {
    removed(fact, node, fact.core.index, findings);
  } else if (fact.kind == FactKind::kRole && leads) {
    led(fact, node, findings);
  } else if (fact.kind == FactKind::kCommit && leads) {
    committed(fact, node, findings);
  }
}

// Call this when the node removes or overwrites its entries from `first` on.
void LogChecks::removed(const sim::Fact& fact, const NodeModel& node, Index first,
                        Findings& findings) {
  // The node must be leader before and after the fact. One message can depose a leader and
  // overwrite its entries, and that is allowed.
  if (node.role != Role::kLeader || fact.role != Role::kLeader || !node.log.has(first)) return;
  const Phrase what = entry_name(first, node.log.term_at(first));
  findings.add(Property::kLeaderAppendOnly, fact,
               fact.kind == sim::FactKind::kAppend
                   ? phrase("{1}, leader of term {2}, overwrites {3} of its own log", fact.node,
                            fact.term, what)
                   : phrase("{1}, leader of term {2}, removes {3} of its own log", fact.node,
                            fact.term, what),
               holds_note(fact.node, node.log, first), {fact.node});
}

// What a node has committed when it boots counts as committed in its current term.
void LogChecks::booted(const sim::Fact& fact) {
  for (const raft::EntryPtr& entry : fact.entries) {
    if (entry->index != fact.commit) continue;
    Commit& known = commits_[fact.term];
    if (known.index < entry->index) known = {entry->index, entry->term, source_of(fact)};
  }
}

void LogChecks::led(const sim::Fact& fact, const NodeModel& node, Findings& findings) {
  const Source source = source_of(fact);
  const auto at = elections_.insert_or_assign(fact.term, Election{source, node.log}).first;
  for (const auto& [term, commit] : commits_) {
    if (term >= fact.term) break;
    require(fact, fact.term, source, at->second.log, term, commit, false, findings);
  }
  while (elections_.size() > kElectionsKept) elections_.erase(elections_.begin());
}

void LogChecks::committed(const sim::Fact& fact, const NodeModel& node, Findings& findings) {
  const Index index = fact.commit;
  const Term term = node.log.term_at(index);
  if (!node.log.has(index)) return;
  const Commit commit{index, term, source_of(fact)};
  const auto known = commits_.find(fact.term);
  if (known != commits_.end() && known->second.index >= index) return;
  for (auto later = elections_.upper_bound(fact.term); later != elections_.end(); ++later) {
    require(fact, later->first, later->second.source, later->second.log, fact.term, commit, true,
            findings);
  }
  for (auto older = commits_.begin(); older != commits_.end() && older->first <= fact.term;) {
    older = older->second.index <= index ? commits_.erase(older) : std::next(older);
  }
  commits_[fact.term] = commit;
}

void LogChecks::require(const sim::Fact& now, Term led, const Source& leader, const NodeLog& log,
                        Term committed_in, const Commit& commit, bool leader_first,
                        Findings& findings) {
  if (log.holds(commit.index, commit.term)) return;
  const Phrase what = entry_name(commit.index, commit.term);
  const NodeId by = commit.source.node;
  findings.add(Property::kLeaderCompleteness, now,
               phrase("{1}, leader of term {2}, lacks {3}, which {4} committed in term {5}",
                      leader.node, led, what, by, committed_in),
               leader_first ? note_of(leader, phrase("{1} leads term {2}", leader.node, led))
                            : note_of(commit.source, phrase("{1} commits {2} in term {3}", by, what,
                                                            committed_in)),
               {leader.node, commit.source.node});
}

}  // namespace check
