#include "app/addons/own_raft/trace_checks/trace_holders.h"

#include <algorithm>
#include <utility>

namespace check {

using sim::FactKind;
using words::phrase;

TraceHolders::TraceHolders(const Seen& seen, const ToldLogs& logs, const Model& model,
                           TraceDifferences& differences)
    : model_(model),
      logs_(logs),
      differences_(differences),
      peers_(seen.peers),
      // With several files, clock skew may put a commit before the appends that it relies on.
      counts_(!seen.config && !seen.several_files) {}

void TraceHolders::look(const TraceRecord& record, const sim::Fact& fact) {
  switch (fact.kind) {
    case FactKind::kAppend:
    case FactKind::kTruncate:
      // The node may be in a later term, in which its acknowledgements no longer bind it.
      if (!is_term_certain(record)) promises_.erase(fact.node);
      return see_removal(fact);
    case FactKind::kSnapshot:
      return;  // the snapshot may hold the removed entry
    case FactKind::kCrash:
    case FactKind::kStart:
    case FactKind::kRestart:
      settle_removal_at_crash(fact.node);
      promises_.erase(fact.node);
      return;
    default:
      settle_removal(fact.node, record.last);
  }
  if (fact.kind == FactKind::kSend) see_answer(record, fact);
  if (fact.kind == FactKind::kCommit && fact.role == Role::kLeader) see_commit(fact);
}

void TraceHolders::finish() {
  while (!removals_.empty()) settle_removal(removals_.begin()->first, std::nullopt);
}

void TraceHolders::see_answer(const TraceRecord& record, const sim::Fact& fact) {
  if (record.type != "append-reply" || !record.index || record.reject == true) return;
  if (!is_term_certain(record) || record.message_term.value_or(fact.term) != fact.term) return;
  if (!model_.node(fact.node).log.has(*record.index)) return;
  Promise& known = promises_[fact.node];
  if (known.term == fact.term && known.index >= *record.index) return;
  known = {fact.term, *record.index, source_of(fact)};
}

// A term has one leader, and a leader never removes entries. So a follower must not remove an entry
// that it acknowledged in the same term.
void TraceHolders::see_removal(const sim::Fact& fact) {
  const NodeModel& node = model_.node(fact.node);
  // A truncation may start before the first entry that the trace has shown.
  const Index first = fact.kind == FactKind::kTruncate
                          ? std::max(fact.core.index, raft::next_index(node.log.base()))
                          : fact.core.index;
  if (!node.log.has(first) || removals_.count(fact.node) > 0) return;
  const auto given = promises_.find(fact.node);
  const bool acknowledged =
      given != promises_.end() && given->second.term == fact.term && given->second.index >= first;
  // An applied entry is committed, even if no line says `commit`.
  const Index committed = std::min(std::max(node.commit, node.applied), node.log.last());
  const Index index = acknowledged ? given->second.index : committed;
  if (index < first || !node.log.has(index)) return;
  const Term term = node.log.term_at(index);
  words::Phrase text =
      acknowledged
          ? phrase(
                "{1} removes {2}, which it has acknowledged in term {3}: its leader counts on it",
                fact.node, entry_name(index, term), fact.term)
          : phrase("{1} removes {2}, which is committed", fact.node, entry_name(index, term));
  FactNote earlier =
      acknowledged ? note_of(given->second.source,
                             phrase("{1} acknowledges entries up to {2}", fact.node, index))
                   : note_of(node.applied > node.commit ? node.applied_source : node.commit_source,
                             phrase("{1} has committed up to {2}", fact.node, index));
  Violation violation = violation_at(Property::kLeaderCompleteness, fact, std::move(text),
                                     std::move(earlier), {fact.node});
  const Index lost = committed >= first ? committed : Index{};
  removals_.try_emplace(fact.node,
                        Removal{index, term, std::move(violation), lost, node.log.term_at(lost)});
}

// Handles a crash right after a removal. The node may have been about to append the entries again,
// so this reports only the removal of a committed entry. Programs often panic after such a removal.
void TraceHolders::settle_removal_at_crash(NodeId node) {
  const auto waiting = removals_.find(node);
  if (waiting == removals_.end()) return;
  Removal& removal = waiting->second;
  if (removal.committed.value > 0 &&
      !model_.node(node).log.holds(removal.committed, removal.committed_term)) {
    differences_.report(BrokenRule::kRemovesEntry, std::move(removal.violation));
  }
  removals_.erase(waiting);
}

// Reports the node's pending removal, unless the entry is back in its log. Some programs truncate
// their log and at once append the same entries again, which is harmless.
void TraceHolders::settle_removal(NodeId node, std::optional<Index> last) {
  const auto waiting = removals_.find(node);
  if (waiting == removals_.end()) return;
  Removal& removal = waiting->second;
  const bool is_there =
      model_.node(node).log.holds(removal.index, removal.term) || (last && *last >= removal.index);
  if (!is_there) differences_.report(BrokenRule::kRemovesEntry, std::move(removal.violation));
  removals_.erase(waiting);
  if (!is_there) promises_.erase(node);
}

void TraceHolders::see_commit(const sim::Fact& fact) {
  const NodeModel& leader = model_.node(fact.node);
  const auto peers = peers_.find(fact.node);
  const bool rises = fact.commit > leader.commit && leader.log.has(fact.commit);
  if (!counts_ || !rises || peers == peers_.end()) return;
  const Term term = leader.log.term_at(fact.commit);
  // A node whose log is unknown may hold any entry.
  const auto lacks = [&](NodeId id) {
    const NodeLog& log = model_.node(id).log;
    return id != fact.node && logs_.end_of(id, model_) && fact.commit != log.base() &&
           !log.holds(fact.commit, term);
  };
  const std::size_t servers = peers->second.size() + 1 - peers->second.count(fact.node);
  const auto lacking =
      static_cast<std::size_t>(std::count_if(peers->second.begin(), peers->second.end(), lacks));
  if (2 * (servers - lacking) > servers) return;
  const auto [reported, first] = reported_.try_emplace(fact.node, fact.term);
  if (!first && std::exchange(reported->second, fact.term) == fact.term) return;
  Violation violation = violation_at(
      Property::kLeaderCompleteness, fact,
      phrase("{1}, leader of term {2}, commits {3}, which {4} of {5} servers do not hold",
             fact.node, fact.term, entry_name(fact.commit, term), lacking, servers),
      holds_note(fact.node, leader.log, fact.commit), {fact.node});
  differences_.report(BrokenRule::kCommitsWithoutMajority, std::move(violation));
}

}  // namespace check
