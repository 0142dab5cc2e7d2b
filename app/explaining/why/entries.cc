#include "app/explaining/why/entries.h"

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

#include "app/checking/drawn/fates.h"
#include "app/explaining/explain/entry_words.h"
#include "app/explaining/why/copies.h"
#include "app/explaining/why/elections.h"
#include "app/simulation/fact_words/narrate.h"
#include "raft/quorum.h"

namespace why {
namespace {

using scenario::Predicate;

template <class Junction>
Predicate both(Predicate a, Predicate b) {
  return {Junction{{std::make_shared<const Predicate>(std::move(a)),
                    std::make_shared<const Predicate>(std::move(b))}}};
}

Predicate has_applied(NodeId node, raft::Index index) {
  return {scenario::NumberIs{scenario::Number::kApplied, node, scenario::Comparison::kAtLeast,
                             index.value}};
}

bool covers(const Fact& fact, raft::Index index) {
  return fact.core.index <= index && index <= fact.core.other_index;
}

const Fact* appending_of(const Moment& moment, EntryId entry) {
  return moment.latest([&](const Fact& fact) {
    return fact.kind == FactKind::kAppend && covers(fact, entry.index) &&
           std::any_of(fact.entries.begin(), fact.entries.end(), [&](const raft::EntryPtr& one) {
             return one && EntryId{one->index, one->term} == entry;
           });
  });
}

// Returns the fact in which a leader first committed this index, or null if that is too long ago.
const Fact* commit_of(const Moment& moment, raft::Index index) {
  for (const Fact& fact : moment.facts) {
    // A new leader commits again what it did not know to be committed.
    const bool reaches = fact.kind == FactKind::kCommit && fact.core.index >= index;
    if (reaches && fact.core.other_index < index && fact.role == raft::Role::kLeader) return &fact;
    if (fact.commit >= index) return nullptr;
  }
  return nullptr;
}

bool is_committed(const Moment& moment, raft::Index index) {
  return scenario::committed_term(moment.view, index).value != 0 ||
         std::any_of(moment.view.nodes.begin(), moment.view.nodes.end(),
                     [&](const NodeView& node) { return index <= node.snapshot_index; });
}

// Returns the newest leader if it has the entry, or else null.
const NodeView* leader_with(const Moment& moment, EntryId entry) {
  const NodeView* leader = moment.view.node(moment.view.leader);
  return leader != nullptr && has_entry(moment, *leader, entry) ? leader : nullptr;
}

// Names the entry with its command, if any log still has that: "entry 4:3 (put x=1, …)".
Phrase entry_name(const Moment& moment, EntryId entry) {
  for (const NodeView& node : moment.view.nodes) {
    if (entry.index < node.first || !has_entry(moment, node, entry)) continue;
    return phrase("entry {1} ({2})", print(entry),
                  explain::entry_words(*node.log->entry(entry.index)));
  }
  return phrase("entry {1}", print(entry));
}

Phrase known_copies(const NodeView& leader, const Shortfall& missing) {
  if (missing.have == 0)
    return phrase("{1} knows of no copy and needs {2}", leader.id, missing.need);
  if (missing.have == 1)
    return phrase("{1} knows of 1 copy and needs {2}", leader.id, missing.need);
  return phrase("{1} knows of {2} copies and needs {3}", leader.id, missing.have, missing.need);
}

// Explains why the leader has not committed an entry whose copies it counts.
void count_copies(const Moment& moment, const NodeView& leader, EntryId entry, Answer& answer) {
  answer.nodes = copy_lines(moment, &leader, entry);
  if (leader.progress.empty() && leader.config.voters.size() > 1) {
    answer.reason =
        phrase("{1} has not committed it, and does not report which copies it knows of", leader.id);
    return;
  }
  const auto missing =
      shortfall(leader.config, [&](NodeId node) { return counts_copy(leader, node, entry.index); });
  if (!require(answer, phrase("The leader knows that a majority has it (§5.3)."), !missing)) {
    answer.reason = known_copies(leader, *missing);
    return name_the_missing(answer, *missing);
  }
  const Fact* held = moment.latest([&](const Fact& fact) {
    return fact.node == leader.id && fact.term == leader.term && fact.has_core &&
           fact.core.kind == raft::EventKind::kCommitHeld &&
           fact.core.reason == raft::Reason::kFormerLease;
  });
  add_event(answer, held);
  if (held == nullptr) {
    answer.reason = phrase("{1} knows that a majority has it, but has not committed it", leader.id);
    return;
  }
  require(answer, phrase("The previous leader's lease has expired (thesis §6.4.1)."), false);
  answer.reason = phrase(
      "{1} knows that a majority has it, but waits until the previous leader's lease has expired",
      leader.id);
}

// Returns the leader's first entry of its own term. A user's core may not have appended one.
std::optional<EntryId> first_own_entry(const Moment& moment, const NodeView& leader) {
  std::optional<EntryId> first;
  for (raft::Index index = leader.last;
       index > leader.commit && term_at(moment, leader, index) == leader.term;
       index = raft::previous_index(index)) {
    first = EntryId{index, leader.term};
  }
  return first;
}

void replaced(const Moment& moment, EntryId entry, EntryId winner, Answer& answer) {
  const Fact* commit = commit_of(moment, entry.index);
  add_event(answer, commit);
  answer.never = moment.keeps_rules;
  answer.reason =
      since(phrase("{1} is committed in its place", entry_name(moment, winner)), commit);
  answer.more.push_back(
      answer.never
          ? phrase("a committed entry is never replaced, so entry {1} can never commit",
                   print(entry))
          : phrase("Raft never replaces a committed entry, but this run has broken its rules"));
}

// True if no log that can still win holds the entry. The rule is about disks, so it needs a moment
// in which no write is under way.
bool is_doomed(const Moment& moment, EntryId entry) {
  const auto& nodes = moment.view.nodes;
  const auto writes = [](const NodeView& node) { return node.pending_epochs > 0; };
  const auto has_it = [&](const NodeView& node) { return has_entry(moment, node, entry); };
  if (!moment.keeps_rules || leader_with(moment, entry) != nullptr ||
      std::any_of(nodes.begin(), nodes.end(), writes) ||
      std::none_of(nodes.begin(), nodes.end(), has_it)) {
    return false;
  }
  const auto drawing = drawn::drawing_of(moment.view);
  if (!drawing) return false;
  const drawn::Fates fates(*drawing);
  return fates.assumption().empty() && fates.of({entry.index, entry.term}) == drawn::Fate::kDoomed;
}

void missing_at_leader(const Moment& moment, const NodeView& leader, EntryId entry,
                       Answer& answer) {
  const raft::Term other = term_at(moment, leader, entry.index);
  answer.reason = other.value == 0
                      ? phrase("{1} leads term {2}, and its log ends at index {3}", leader.id,
                               leader.term, leader.last)
                      : phrase("{1} leads term {2}, and has {3} in its place", leader.id,
                               leader.term, entry_name(moment, {entry.index, other}));
  add_event(answer, election_of(moment, leader));
  for (const NodeView& node : moment.view.nodes) {
    if (node.role != sim::RoleName::kLeader || !has_entry(moment, node, entry)) continue;
    answer.more.push_back(
        phrase("{1} has the entry, and believes that it still leads term {2}", node.id, node.term));
  }
}

// The entry is committed and in the node's log, but the node's commit index is lower.
void not_heard(const Moment& moment, const NodeView& node, EntryId entry, Answer& answer) {
  answer.reason =
      phrase("entry {1} is committed, but {2} has not heard of that", entry.index, node.id);
  const NodeView* leader = leader_with(moment, entry);
  if (leader == nullptr) {
    answer.more.push_back(phrase("no leader has the entry and could tell it"));
    return;
  }
  if (leader->commit < entry.index) {
    Answer inner = first_commit_of(moment, *leader);
    answer.more.push_back(
        phrase("the leader {1} learns it only by committing an entry of its own term", leader->id));
    answer.more.push_back(inner.reason);
    answer.nodes.clear();
    return take_details(answer, std::move(inner));
  }
  const sim::MessageView* news = moment.message([&](const sim::MessageView& one) {
    return goes(one, leader->id, node.id) && one.term == leader->term && one.message != nullptr &&
           one.message->commit >= entry.index;
  });
  std::optional<NodeLine> line = blocked(moment, node.id, leader->id);
  if (!line && news != nullptr) line = travelling(moment, node.id, *news);
  if (!line) line = not_running(moment, *leader);
  if (!line && (node.term > leader->term || !counts_copy(*leader, node.id, entry.index)))
    line = copy_line(moment, leader, node, entry);
  answer.more.push_back(line ? line->text
                             : phrase("{1}'s next heartbeat carries the commit index", leader->id));
  if (line && line->cause) answer.events.push_back(*line->cause);
}

// Says why the node lacks an entry, and adds the lines of all nodes.
Phrase why_lacking(const Moment& moment, const NodeView& node, EntryId entry, Answer& answer) {
  const NodeView* leader = leader_with(moment, entry);
  answer.nodes = copy_lines(moment, leader, entry);
  if (auto line = not_running(moment, node)) return line->text;
  if (leader != nullptr) {
    const auto paused = not_running(moment, *leader);
    return paused ? paused->text : copy_line(moment, leader, node, entry).text;
  }
  if (moment.view.leader != raft::kNoNode)
    return phrase("no leader has the entry and could send it");
  Answer inner = no_leader(moment);
  answer.more.push_back(inner.reason);
  take_details(answer, std::move(inner));
  return phrase("there is no leader");
}

// The leader, or else the node with the most up-to-date log.
const NodeView& best_log(const Moment& moment) {
  if (const NodeView* leader = moment.view.node(moment.view.leader)) return *leader;
  const auto rank = [&](const NodeView& node) {
    return std::pair(term_at(moment, node, node.last), node.last);
  };
  return *std::max_element(moment.view.nodes.begin(), moment.view.nodes.end(),
                           [&](const NodeView& a, const NodeView& b) { return rank(a) < rank(b); });
}

Error no_such_entry(const Moment& moment, EntryId asked) {
  std::set<raft::Term> terms;
  raft::Index last;
  for (const NodeView& node : moment.view.nodes) {
    terms.insert(term_at(moment, node, asked.index));
    last = std::max(last, node.last);
  }
  terms.erase(raft::Term{});
  std::string there;
  for (const raft::Term term : terms) there += " " + print({asked.index, term});
  const std::string exist = !there.empty() ? "at that index the logs have" + there
                            : last.value == 0
                                ? "all logs are empty"
                                : "the logs have the entries 1 to " + print({last, {}});
  return {Code::kNotFound, "there is no entry " + print(asked) + "; " + exist};
}

}  // namespace

Result<EntryId> meant_entry(const Moment& moment, EntryId asked, NodeId node) {
  const raft::Term committed = scenario::committed_term(moment.view, asked.index);
  raft::Term newest;
  bool exists = committed.value != 0 && committed == asked.term;
  for (const NodeView& one : moment.view.nodes) {
    newest = std::max(newest, term_at(moment, one, asked.index));
    exists = exists || has_entry(moment, one, asked);
  }
  if (asked.term.value != 0) {
    // An entry that every log has lost may be older than the facts.
    const bool forgotten =
        !moment.knows_whole_run() && committed.value != 0 && asked.term <= moment.view.term;
    if (exists || forgotten || appending_of(moment, asked) != nullptr) return asked;
    return no_such_entry(moment, asked);
  }
  if (is_committed(moment, asked.index)) return EntryId{asked.index, committed};
  for (const NodeId id : {node, moment.view.leader}) {
    const NodeView* one = moment.view.node(id);
    const raft::Term term = one != nullptr ? term_at(moment, *one, asked.index) : raft::Term{};
    if (term.value != 0) return EntryId{asked.index, term};
  }
  if (newest.value != 0) return EntryId{asked.index, newest};
  return no_such_entry(moment, asked);
}

Answer first_commit_of(const Moment& moment, const NodeView& leader) {
  Answer answer;
  const auto own = first_own_entry(moment, leader);
  if (!own) {
    answer.reason = phrase("{1} has no entry of its own term yet", leader.id);
    return answer;
  }
  count_copies(moment, leader, *own, answer);
  answer.reason = phrase("that is entry {1}: {2}", own->index, answer.reason);
  return answer;
}

Answer not_committed(const Moment& moment, EntryId entry) {
  Answer answer{.goal = Predicate{scenario::IsCommitted{entry.index, entry.term}}};
  const EntryId winner{entry.index, scenario::committed_term(moment.view, entry.index)};
  if (winner == entry) {
    const Fact* commit = commit_of(moment, entry.index);
    add_event(answer, commit);
    answer.holds = false;
    answer.reason = since(phrase("entry {1} is committed", entry.index), commit);
    answer.nodes = copy_lines(moment, nullptr, entry);
    if (entry.term.value == 0) answer.goal.reset();  // `committed` knows only entries with a term
    return answer;
  }
  const NodeView* leader = moment.view.node(moment.view.leader);
  answer.nodes = copy_lines(moment, leader_with(moment, entry), entry);
  if (!require(answer, phrase("No other entry is committed at its index (§5.4.3)."),
               winner.term.value == 0)) {
    replaced(moment, entry, winner, answer);
  } else if (!require(answer, phrase("A leader runs."), leader != nullptr && is_up(*leader))) {
    if (leader != nullptr) {
      answer.reason = phrase("the leader {1}", not_running(moment, *leader)->text);
    } else {
      Answer inner = no_leader(moment);
      answer.reason = phrase("only a leader commits, and there is none: {1}", inner.reason);
      take_details(answer, std::move(inner));
    }
  } else if (!require(answer, phrase("The leader has the entry."),
                      has_entry(moment, *leader, entry))) {
    missing_at_leader(moment, *leader, entry, answer);
  } else if (leader->mistakes.has(raft::Mistake::kCommitOldTermByCount) ||
             require(answer, phrase("The entry is from the leader's own term (§5.4.2)."),
                     entry.term == leader->term)) {
    count_copies(moment, *leader, entry, answer);
  } else {
    Answer inner = first_commit_of(moment, *leader);
    answer.reason = phrase(
        "entry {1} is from term {2}, so {3} commits it only with an entry of its own term {4}",
        entry.index, entry.term, leader->id, leader->term);
    answer.more.push_back(inner.reason);
    if (!inner.nodes.empty()) answer.nodes.clear();
    take_details(answer, std::move(inner));
  }
  if (winner.term.value == 0 && is_doomed(moment, entry)) {
    answer.never = true;
    answer.more.insert(
        answer.more.begin(),
        phrase("entry {1} is in no log that can still win an election, so it can never commit",
               print(entry)));
  }
  return answer;
}

Answer not_applied(const Moment& moment, const NodeView& node, EntryId entry) {
  Answer committed = not_committed(moment, entry);
  Answer answer{.goal = has_applied(node.id, entry.index)};
  if (committed.goal) answer.goal = both<scenario::And>(*committed.goal, *answer.goal);
  if (!committed.holds && node.applied >= entry.index) {
    const Fact* applying = moment.latest([&](const Fact& fact) {
      return fact.node == node.id && fact.kind == FactKind::kApply && covers(fact, entry.index);
    });
    add_event(answer, applying);
    answer.holds = false;
    answer.reason = since(phrase("{1} has applied entry {2}", node.id, entry.index), applying);
    return answer;
  }
  if (!require(answer, phrase("The entry is committed (§5.3)."), !committed.holds)) {
    // If another entry is committed there, the index alone would be misleading.
    const EntryId named = is_committed(moment, entry.index) ? entry : EntryId{entry.index, {}};
    answer.reason = phrase("entry {1} is not committed: {2}", print(named), committed.reason);
    answer.never = committed.never;
    take_details(answer, std::move(committed));
    return answer;
  }
  answer.events = std::move(committed.events);
  answer.nodes = copy_lines(moment, leader_with(moment, entry), entry);
  if (!require(answer, phrase("The node runs."), is_up(node))) {
    answer.reason = not_running(moment, node)->text;
  } else if (!require(answer, phrase("The node has the entry."), has_entry(moment, node, entry))) {
    answer.reason = phrase("entry {1} is committed, but {2} lacks it: {3}", entry.index, node.id,
                           why_lacking(moment, node, entry, answer));
  } else if (!require(answer, phrase("The node knows that it is committed."),
                      node.commit >= entry.index)) {
    not_heard(moment, node, entry, answer);
  } else {
    answer.reason =
        phrase("{1} knows that entry {2} is committed, and has applied entries up to {3}", node.id,
               entry.index, node.applied);
    if (node.durable < entry.index || node.disk_full)
      answer.more.push_back(writing(moment, node, phrase("entry {1}", entry.index)).text);
  }
  return answer;
}

Answer behind(const Moment& moment, const NodeView& node) {
  const NodeView& best = best_log(moment);
  const auto best_entry = [&](raft::Index index) {
    return EntryId{index, term_at(moment, best, index)};
  };
  raft::Index shared = std::min(node.last, best.last);
  while (shared > node.commit && !has_entry(moment, node, best_entry(shared)))
    shared = raft::previous_index(shared);
  const raft::Index commit = std::min(best.commit, best.last);
  Answer answer{.goal = has_applied(node.id, commit)};
  if (shared == best.last && node.applied >= commit) {
    answer.holds = false;
    answer.reason = phrase("{1} is not behind: it has entries up to {2}, and has applied up to {3}",
                           node.id, node.last, node.applied);
    return answer;
  }
  if (shared == best.last) {
    answer = not_applied(moment, node, best_entry(raft::next_index(node.applied)));
    answer.goal = has_applied(node.id, commit);
    answer.more.push_back(phrase("{1} has all entries of {2}, but has applied only up to {3}",
                                 node.id, best.id, node.applied));
    answer.never = false;
    return answer;
  }
  // Without a majority the last entries cannot be applied. Then the leader's match index shows that
  // they have arrived, if it can be trusted.
  const Predicate matches{
      scenario::MatchIs{best.id, node.id, scenario::Comparison::kAtLeast, best.last.value}};
  const bool trusted = moment.keeps_rules && !scenario::evaluate(matches, moment.view);
  const Predicate applied = has_applied(node.id, best.last);
  answer.goal =
      trusted ? both<scenario::Or>(both<scenario::And>(*answer.goal, matches), applied) : applied;
  const raft::Index first = raft::next_index(shared);
  require(answer, phrase("The node has all entries of the newest log."), false);
  answer.reason = phrase(
      "{1} lacks {2}: {3}", node.id,
      first == best.last ? phrase("entry {1}", first) : phrase("entries {1}–{2}", first, best.last),
      why_lacking(moment, node, best_entry(first), answer));
  if (first <= best.snapshot_index) {
    answer.more.push_back(phrase(
        "{1}'s log starts at index {2}, so only a snapshot can fill the gap", best.id, best.first));
  }
  if (node.damage) answer.more.push_back(words::trouble(node));
  return answer;
}

}  // namespace why
