#include "app/explaining/why/entries.h"

#include <algorithm>
#include <set>
#include <utility>

#include "app/checking/drawn/fates.h"
#include "app/explaining/why/copies.h"
#include "app/explaining/why/elections.h"
#include "app/explaining/why/logs.h"
#include "app/explaining/why/members.h"
#include "app/explaining/why/unreported.h"
#include "raft/quorum.h"

namespace why {
namespace {

Phrase known_copies(const NodeView& leader, const Shortfall& missing) {
  if (missing.have == 0)
    return phrase("{1} knows of no copy and needs {2}", leader.id, missing.need);
  if (missing.have == 1)
    return phrase("{1} knows of 1 copy and needs {2}", leader.id, missing.need);
  return phrase("{1} knows of {2} copies and needs {3}", leader.id, missing.have, missing.need);
}

// Explains why the leader has not committed an entry whose copies it counts.
void explain_copies(const Moment& moment, const NodeView& leader, EntryId entry, Answer& answer) {
  answer.nodes = copy_lines(moment, &leader, entry);
  if (!knows_copies(moment, leader, entry)) {
    answer.reason =
        phrase("{1} has not committed it, and does not report which copies it knows of", leader.id);
    return;
  }
  const auto missing = shortfall(
      leader.config, [&](NodeId node) { return counts_copy(moment, leader, node, entry.index); });
  if (!require(answer, phrase("The leader knows that a majority has it (§5.3)."), !missing)) {
    answer.reason = known_copies(leader, *missing);
    for (const NodeView& node : moment.view.nodes) {
      const auto outside = no_voter(moment, leader, node.id);
      if (outside && has_entry(moment, node, entry))
        answer.more.push_back(phrase("{1}, so its copy does not count", *outside));
    }
    return name_the_missing(answer, *missing);
  }
  answer.counts_majority = true;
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

void replaced(const Moment& moment, EntryId entry, const Commit& winner, Answer& answer) {
  add_event(answer, winner.fact);
  answer.never = moment.keeps_rules;
  answer.reason =
      since(phrase("{1} is committed in its place", entry_name(moment, winner.entry)), winner.fact);
  answer.more.push_back(
      answer.never ? phrase("a committed entry is never replaced, so entry {1} can never commit",
                            print(entry))
                   : phrase("a committed entry stays only if all nodes keep Raft's rules and no "
                            "disk loses data, which is not certain here"));
}

// True if no log that can still win holds the entry. The rule is about disks, so it needs a moment
// in which no write is under way.
bool is_doomed(const Moment& moment, EntryId entry) {
  const auto& nodes = moment.view.nodes;
  const auto writes = [](const NodeView& node) {
    return node.pending_epochs > 0 || has_full_disk(node);
  };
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
    if (!leads(node) || !has_entry(moment, node, entry)) continue;
    answer.more.push_back(
        phrase("{1} has the entry, and believes that it still leads term {2}", node.id, node.term));
  }
}

// Figure 8: an entry of an old term is not safe, however many nodes have it.
void warn_of_rival(const Moment& moment, EntryId entry, Answer& answer) {
  for (const NodeView& rival : moment.view.nodes) {
    const raft::Term own = term_at(moment, rival, entry.index);
    if (own.value == 0 || own == entry.term || !raft::is_voter(rival.config, rival.id)) continue;
    if (!analysis::newer_logs_against(moment.view, rival).empty()) continue;
    return answer.more.push_back(
        phrase("{1} can still be elected, and would replace the entry with its own {2} (figure 8)",
               rival.id, print({entry.index, own})));
  }
}

// `commits` are those at the entry's index. They lack the entry if only a snapshot has it.
Answer already_committed(const Moment& moment, EntryId entry, const std::vector<Commit>& commits) {
  Answer answer{.holds = false, .nodes = copy_lines(moment, nullptr, entry)};
  // The predicate `committed` knows only entries with a term.
  if (entry.term.value != 0)
    answer.goal = scenario::Predicate{scenario::IsCommitted{entry.index, entry.term}};
  answer.reason = phrase("entry {1} is committed",
                         print(moment.keeps_rules ? EntryId{entry.index, {}} : entry));
  for (const Commit& commit : commits) {
    add_event(answer, commit.fact);
    if (commit.entry == entry) {
      answer.reason = since(answer.reason, commit.fact);
      continue;
    }
    answer.more.push_back(
        since(phrase("{1} is committed at the same index", entry_name(moment, commit.entry)),
              commit.fact));
  }
  return answer;
}

// Returns what a trace lacks to say that the entry is not committed, and why.
std::optional<Phrase> gap_before_commit(const Moment& moment, EntryId entry) {
  if (auto gap = unreported_leader(moment)) return gap;
  if (const NodeView* leader = moment.view.node(moment.view.leader)) {
    if (auto gap = unreported(moment, *leader, NodeValue::kCommit)) return gap;
    return unreported_entry(moment, *leader, entry.index);
  }
  const auto& nodes = moment.view.nodes;
  const bool is_reported = std::any_of(nodes.begin(), nodes.end(),
                                       [](const NodeView& node) { return !node.unknown.commit; });
  return is_reported ? std::nullopt : unreported(moment, nodes.front(), NodeValue::kCommit);
}

// A trace may report that an index is committed, but not which entry is there. The same holds for
// the snapshot in a disk image.
std::optional<Phrase> gap_in_commit(const Moment& moment, raft::Index index) {
  if (!is_committed(moment, index)) return std::nullopt;
  return moment.is_trace()
             ? phrase("the trace does not report which entry is committed at index {1}", index)
             : phrase(
                   "index {1} was compacted before this run, so it is not known which entry is "
                   "committed there",
                   index);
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
  const std::vector<Commit> commits = commits_at(moment, asked.index);
  const raft::Term committed = commits.empty() ? raft::Term{} : commits.back().entry.term;
  raft::Term newest;
  bool exists = std::any_of(commits.begin(), commits.end(),
                            [asked](const Commit& commit) { return commit.entry == asked; });
  for (const NodeView& one : moment.view.nodes) {
    newest = std::max(newest, term_at(moment, one, asked.index));
    exists = exists || has_entry(moment, one, asked);
  }
  if (asked.term.value != 0) {
    // An entry that every log has lost may be older than the facts.
    const bool forgotten =
        !moment.whole_run && committed.value != 0 && asked.term <= moment.view.term;
    if (exists || forgotten || appending_of(moment, asked) != nullptr) return asked;
    return no_such_entry(moment, asked);
  }
  if (const NodeView* one = moment.view.node(node); one != nullptr && one->applied >= asked.index)
    return EntryId{asked.index, term_at(moment, *one, asked.index)};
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
  explain_copies(moment, leader, *own, answer);
  answer.reason = phrase("that is entry {1}: {2}", own->index, answer.reason);
  return answer;
}

Answer not_committed(const Moment& moment, EntryId entry) {
  const std::vector<Commit> commits = commits_at(moment, entry.index);
  const auto is_it = [entry](const Commit& commit) { return commit.entry == entry; };
  if (entry.term.value == 0 || std::any_of(commits.begin(), commits.end(), is_it))
    return already_committed(moment, entry, commits);
  Answer answer{.goal = scenario::Predicate{scenario::IsCommitted{entry.index, entry.term}}};
  const NodeView* leader = moment.view.node(moment.view.leader);
  answer.nodes = copy_lines(moment, leader_with(moment, entry), entry);
  if (commits.empty()) {
    std::optional<Phrase> gap = gap_in_commit(moment, entry.index);
    if (gap && !moment.is_trace()) answer.nodes.clear();
    if (!gap) gap = gap_before_commit(moment, entry);
    if (gap) return {.reason = *gap, .nodes = std::move(answer.nodes), .reported = false};
  }
  if (!require(answer, phrase("No other entry is committed at its index (§5.4.3)."),
               commits.empty())) {
    replaced(moment, entry, commits.back(), answer);
  } else if (!require(answer, phrase("A leader runs."), leader != nullptr && is_up(*leader))) {
    if (leader != nullptr) {
      answer.reason = since(phrase("the leader {1} is paused", leader->id),
                            moment.latest(leader->id, FactKind::kPause));
    } else {
      Answer inner = no_leader(moment);
      answer.reason = phrase("only a leader commits, and there is none: {1}", inner.reason);
      take_details(answer, std::move(inner));
    }
  } else if (!require(answer, phrase("The leader has the entry."),
                      has_entry(moment, *leader, entry))) {
    missing_at_leader(moment, *leader, entry, answer);
    tell_removal(moment, *leader, entry, answer);
  } else if (leader->mistakes.has(raft::Mistake::kCommitOldTermByCount) ||
             require(answer, phrase("The entry is from the leader's own term (§5.4.2)."),
                     entry.term == leader->term)) {
    explain_copies(moment, *leader, entry, answer);
  } else {
    Answer inner = first_commit_of(moment, *leader);
    answer.reason = phrase(
        "entry {1} is from term {2}, so {3} commits it only with an entry of its own term {4}",
        entry.index, entry.term, leader->id, leader->term);
    answer.more.push_back(inner.reason);
    if (!inner.nodes.empty()) answer.nodes.clear();
    take_details(answer, std::move(inner));
    warn_of_rival(moment, entry, answer);
  }
  if (commits.empty() && is_gone(moment, entry)) {
    answer.never = true;
    answer.more.insert(
        answer.more.begin(),
        phrase("no log has entry {1} any more, so it can never commit", print(entry)));
    add_event(answer, moment.latest([&](const Fact& fact) {
      return fact.kind == FactKind::kTruncate && fact.core.index <= entry.index;
    }));
  } else if (commits.empty() && is_doomed(moment, entry)) {
    answer.never = true;
    answer.more.insert(
        answer.more.begin(),
        phrase("entry {1} is in no log that can still win an election, so it can never commit",
               print(entry)));
  }
  return answer;
}

}  // namespace why
