#include "app/explaining/why/catching_up.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "app/explaining/why/copies.h"
#include "app/explaining/why/elections.h"
#include "app/explaining/why/entries.h"
#include "app/explaining/why/logs.h"
#include "app/explaining/why/members.h"
#include "app/explaining/why/unreported.h"
#include "app/simulation/analysis/applying.h"
#include "app/simulation/teller/narrate.h"
#include "raft/quorum.h"

namespace why {
namespace {

using scenario::Predicate;

template <class Junction>
Predicate both(Predicate a, Predicate b) {
  return {Junction{{std::make_shared<const Predicate>(std::move(a)),
                    std::make_shared<const Predicate>(std::move(b))}}};
}

Predicate reaches(scenario::Number number, NodeId node, raft::Index index) {
  return {scenario::NumberIs{number, node, scenario::Comparison::kAtLeast, index.value}};
}

Predicate has_applied(NodeId node, raft::Index index) {
  return reaches(scenario::Number::kApplied, node, index);
}

// Returns the fact in which the node applied this index. Null if it has lost that since.
const Fact* applying_of(const Moment& moment, const NodeView& node, raft::Index index) {
  const auto applies = [index](const Fact& fact) {
    return fact.kind == FactKind::kApply && fact.core.index <= index &&
           index <= fact.core.other_index;
  };
  const Fact* last = moment.latest([&](const Fact& fact) {
    return fact.node == node.id &&
           (applies(fact) || (fact.kind == FactKind::kRestart && fact.applied < index));
  });
  return last != nullptr && applies(*last) ? last : nullptr;
}

// REQUIRES: the node has applied this index.
EntryId applied_entry(const Moment& moment, const NodeView& node, raft::Index index) {
  // Only a node that breaks Raft's rules replaces an entry that it has applied.
  const Fact* applying = moment.keeps_rules ? nullptr : applying_of(moment, node, index);
  if (applying != nullptr) {
    for (const raft::EntryPtr& entry : applying->entries) {
      if (entry && entry->index == index) return {index, entry->term};
    }
  }
  return {index, term_at(moment, node, index)};
}

// Returns what a trace lacks to say whether a leader has an entry at this index.
std::optional<Phrase> gap_at_leader(const Moment& moment, raft::Index index) {
  if (auto gap = unreported_leader(moment)) return gap;
  const NodeView* leader = moment.view.node(moment.view.leader);
  return leader != nullptr ? unreported_entry(moment, *leader, index) : std::nullopt;
}

// Says what became of the leader's commit index. The user's code may fail to send or to take it.
Phrase last_news(const Moment& moment, const NodeView& leader, const NodeView& node,
                 raft::Index index, Answer& answer) {
  const Fact* restart = moment.latest(node.id, FactKind::kRestart);
  const Fact* news = moment.latest(
      [&](const Fact& fact) {
        const raft::Message* message = fact.content.get();
        return fact.kind == FactKind::kReceive && goes(fact, leader.id, node.id) &&
               message != nullptr && message->term == leader.term && message->commit >= index &&
               message->commit != kUnreportedIndex;
      },
      restart != nullptr ? restart->id : 0);
  add_event(answer, news);
  if (news != nullptr) {
    return phrase("{1} brought it the commit index {2} at tick {3}", message_name(news),
                  news->content->commit, tick_text(news->at));
  }
  return moment.is_trace()
             ? phrase("the trace reports no message that brings {1} that commit index", node.id)
             : phrase("{1}'s messages have not brought {2} that commit index", leader.id, node.id);
}

// The entry is committed and in the node's log, but the node's commit index is lower.
void not_heard(const Moment& moment, const NodeView& node, EntryId entry, Answer& answer) {
  const bool knew = moment.latest([&](const Fact& fact) {
    return fact.node == node.id && fact.commit >= entry.index;
  }) != nullptr;
  answer.reason =
      knew ? phrase("entry {1} is committed, but {2} forgot that in a crash", entry.index, node.id)
           : phrase("entry {1} is committed, but {2} has not heard of that", entry.index, node.id);
  if (!moment.is_built_in()) {
    answer.reason = phrase("entry {1} is committed, but {2}'s commit index is {3}", entry.index,
                           node.id, node.commit);
  }
  const NodeView* leader = leader_with(moment, entry);
  if (const auto gap = gap_at_leader(moment, entry.index)) return answer.more.push_back(*gap);
  if (leader == nullptr) {
    answer.more.push_back(phrase("no leader has the entry and could tell it"));
    return;
  }
  if (const auto gap = unreported(moment, *leader, NodeValue::kCommit))
    return answer.more.push_back(*gap);
  if (leader->commit < entry.index && term_at(moment, *leader, leader->commit) == leader->term) {
    // Only a mistake lets another node commit ahead of such a leader.
    answer.more.push_back(phrase("the leader {1} has not committed it", leader->id));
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
           !raft::is_reply(one.message->type) && one.message->commit >= entry.index &&
           one.message->commit != kUnreportedIndex;
  });
  std::optional<NodeLine> line = closed(moment, node.id, leader->id, node.id);
  if (!line && node.term > leader->term) line = in_newer_term(moment, *leader, node);
  if (!line && !moment.is_built_in()) line = refusal_line(moment, *leader, node);
  if (!line && news != nullptr) line = travelling(moment, node.id, *news);
  if (!line) line = not_running(moment, *leader);
  // A heartbeat carries the commit index only as far as the leader knows that the logs match.
  if (!line && knows_copies(moment, *leader, entry) &&
      !counts_copy(moment, *leader, node.id, entry.index))
    line = copy_line(moment, leader, node, entry);
  if (!moment.is_built_in() && (!line || line->standing == Standing::kOnItsWay))
    answer.more.push_back(last_news(moment, *leader, node, entry.index, answer));
  if (!line && !moment.is_built_in()) return;
  answer.more.push_back(line ? line->text
                             : phrase("{1}'s next heartbeat carries the commit index", leader->id));
  if (line && line->cause) answer.events.push_back(*line->cause);
}

// Says why the node lacks an entry, and adds the lines of all nodes.
Phrase why_lacking(const Moment& moment, const NodeView& node, EntryId entry, Answer& answer) {
  const NodeView* leader = leader_with(moment, entry);
  answer.nodes = copy_lines(moment, leader, entry);
  tell_removal(moment, node, entry, answer);
  if (auto line = not_running(moment, node)) return line->text;
  if (const auto gap = gap_at_leader(moment, entry.index); gap && leader == nullptr) return *gap;
  if (leader != nullptr) {
    const auto paused = not_running(moment, *leader);
    return paused ? paused->text : copy_line(moment, leader, node, entry).text;
  }
  if (const NodeView& informed = best_informed(moment);
      !informed.config.voters.empty() && !raft::is_member(informed.config, node.id))
    return phrase("{1}, so it gets no entries", *no_voter(moment, informed, node.id));
  if (analysis::is_deaf(moment.view, node))
    return phrase("no link to {1} delivers messages", node.id);
  if (moment.view.leader != raft::kNoNode)
    return phrase("no leader has the entry and could send it");
  Answer inner = no_leader(moment);
  answer.more.push_back(inner.reason);
  take_details(answer, std::move(inner));
  return phrase("there is no leader");
}

// The leader, unless a newer leader has written to some log. Or else the node with the newest log.
const NodeView& best_log(const Moment& moment) {
  const NodeView& newest =
      *std::max_element(moment.view.nodes.begin(), moment.view.nodes.end(),
                        [&](const NodeView& a, const NodeView& b) { return has_newer_log(b, a); });
  const NodeView* leader = moment.view.node(moment.view.leader);
  const bool current = leader != nullptr && term_at(moment, newest, newest.last) <= leader->term;
  return current ? *leader : newest;
}

// After a violation, a node may have applied an entry that is not in the best log.
std::optional<Answer> has_diverged(const Moment& moment, const NodeView& node,
                                   const NodeView& best) {
  if (moment.keeps_rules || node.id == best.id) return std::nullopt;
  const Phrase who =
      best.id == moment.view.leader ? phrase("the leader {1}", best.id) : phrase("{1}", best.id);
  raft::Index from = std::max({node.snapshot_index, best.snapshot_index, raft::Index{1}});
  if (moment.is_trace()) from = std::max({from, node.first, best.first});
  const auto is_reported = [&](raft::Index index) {
    return !unreported_entry(moment, node, index) && !unreported_entry(moment, best, index);
  };
  for (raft::Index index = from; index <= node.applied && is_reported(index);
       index = raft::next_index(index)) {
    const EntryId own{index, term_at(moment, node, index)},
        other{index, term_at(moment, best, index)};
    if (own == other || own.term.value == 0 || applied_entry(moment, node, index) != own) continue;
    Answer answer;
    answer.reason =
        other.term.value == 0
            ? phrase("{1} has applied {2}, which {3} lacks", node.id, entry_name(moment, own), who)
            : phrase("{1} has applied another entry than {2} has: {3}, not {4}", node.id, who,
                     entry_name(moment, own), entry_name(moment, other));
    if (const auto stopped = not_running(moment, node)) answer.more.push_back(stopped->text);
    add_event(answer, applying_of(moment, node, index));
    answer.nodes = copy_lines(moment, nullptr, own);
    return answer;
  }
  for (raft::Index index = from; index <= node.last && is_reported(index);
       index = raft::next_index(index)) {
    const EntryId name{index, term_at(moment, node, index)};
    const raft::EntryPtr own = entry_in_log(node, name), other = entry_in_log(best, name);
    if (!own || !other || !commands_differ(moment, *own, *other)) continue;
    return Answer{.reason = phrase("{1} has another command in entry {2} than {3} has", node.id,
                                   print(name), who),
                  .nodes = copy_lines(moment, nullptr, name)};
  }
  return std::nullopt;
}

// Says why the first entry after the node's durable ones is not on its disk.
Phrase not_stored(const Moment& moment, const NodeView& node) {
  if (const auto stopped = not_running(moment, node)) return stopped->text;
  return writing_entry(moment, node, raft::next_index(node.durable)).text;
}

// Adds when the node's state machine gets to a committed entry, if it takes time.
void tell_apply_turn(const NodeView& node, raft::Index index, Answer& answer) {
  const auto turn = analysis::apply_turn(node, index);
  if (!turn) return;
  const std::string tick = tick_text(turn->due);
  answer.more.push_back(
      turn->exact
          ? phrase("applying takes time on {1} (apply-latency), and entry {2} is due at tick {3}",
                   node.id, turn->index, tick)
          : phrase("applying takes time on {1} (apply-latency), and entry {2} is due by tick {3}",
                   node.id, turn->index, tick));
}

Answer leader_is_not_behind(const Moment& moment, const NodeView& leader) {
  Answer answer{.holds = false,
                .reason = phrase("{1} is the leader, so it is not behind", leader.id)};
  if (leader.durable < leader.last) answer.more.push_back(not_stored(moment, leader));
  if (leader.applied < leader.commit && !leader.unknown.applied) {
    answer.more.push_back(phrase("{1} has committed up to {2}, but has applied only up to {3}",
                                 leader.id, leader.commit, leader.applied));
    tell_apply_turn(leader, leader.commit, answer);
  }
  return answer;
}

// The node has all entries of the best log, at least in memory.
Answer has_all_entries(const Moment& moment, const NodeView& node, const NodeView& best) {
  const raft::Index commit = std::min(best.commit, best.last);
  Answer answer{.goal = has_applied(node.id, commit)};
  if (node.durable < best.last) {
    require(answer, phrase("The node has stored these entries."), false);
    answer.goal =
        both<scenario::And>(*answer.goal, reaches(scenario::Number::kDurable, node.id, best.last));
    answer.reason =
        node.durable < node.snapshot_index
            ? phrase("{1} has its snapshot only in memory: {2}", node.id, not_stored(moment, node))
            : phrase("{1} has entry {2} only in memory: {3}", node.id,
                     raft::next_index(node.durable), not_stored(moment, node));
    return answer;
  }
  std::optional<Phrase> gap = unreported(moment, node, NodeValue::kApplied);
  if (!gap && node.applied < best.last) gap = unreported(moment, best, NodeValue::kCommit);
  // A node applies only entries that it has stored, but it may still be writing a snapshot.
  const bool ends_in_snapshot = node.last.value != 0 && node.snapshot_index == node.last;
  const bool may_be_writing =
      node.unknown.durable && (node.applied < best.last || ends_in_snapshot);
  if (!gap && moment.is_trace() && may_be_writing && node.applied >= commit)
    gap = phrase("the trace does not report what {1} has stored", node.id);
  if (gap)
    return not_reported(
        phrase("{1} has entries up to {2}, and lacks none; {3}", node.id, node.last, *gap));
  if (node.applied >= commit) {
    answer.holds = false;
    answer.reason = phrase("{1} is not behind: it has entries up to {2}, and has applied up to {3}",
                           node.id, node.last, node.applied);
    return answer;
  }
  const raft::Index next = raft::next_index(node.applied);
  answer = not_applied(moment, node, {next, term_at(moment, best, next)});
  answer.goal = has_applied(node.id, commit);
  // A damaged log gets shorter when the node reads it.
  if (node.disk_fault != sim::DiskFaultKind::kOk) {
    answer.goal =
        both<scenario::And>(*answer.goal, reaches(scenario::Number::kDurable, node.id, best.last));
  }
  answer.never = false;
  if (node.id != best.id && answer.reported) {
    answer.more.push_back(phrase("{1} has all entries of {2}, but has applied only up to {3}",
                                 node.id, best.id, node.applied));
  }
  return answer;
}

// Returns what a trace lacks to compare the node's log with the best one.
std::optional<Phrase> gap_in_logs(const Moment& moment, const NodeView& node,
                                  const NodeView& best) {
  for (const NodeView& other : moment.view.nodes) {
    if (best.id == moment.view.leader) break;
    if (auto gap = unreported_entry(moment, other, other.last)) return gap;
  }
  for (const NodeView* one : {&node, &best}) {
    // A shorter log lacks entries, whatever their terms are.
    const bool is_shorter = node.last < best.last;
    if (auto gap = unreported_entry(moment, *one, is_shorter ? raft::Index{} : best.last))
      return gap;
  }
  return std::nullopt;
}

// The refusals may show even if the logs do not.
Answer behind_unreported(const Moment& moment, const NodeView& node, const Phrase& gap) {
  Answer answer = not_reported(gap);
  const NodeView* leader = moment.view.node(moment.view.leader);
  if (const auto refused = leader != nullptr ? refusal_line(moment, *leader, node) : std::nullopt) {
    answer.more.push_back(refused->text);
    answer.nodes.push_back(*refused);
  }
  return answer;
}

// Returns what a trace lacks to say how far the node has got with a committed entry.
std::optional<Phrase> gap_before_applying(const Moment& moment, const NodeView& node,
                                          EntryId entry) {
  if (!is_up(node)) return std::nullopt;
  if (auto gap = unreported_entry(moment, node, entry.index)) return gap;
  if (!has_entry(moment, node, entry)) return std::nullopt;
  if (auto gap = unreported(moment, node, NodeValue::kCommit)) return gap;
  return node.commit < entry.index ? std::nullopt : unreported(moment, node, NodeValue::kApplied);
}

}  // namespace

Answer not_applied(const Moment& moment, const NodeView& node, EntryId entry) {
  Answer committed = not_committed(moment, entry);
  Answer answer{.goal = has_applied(node.id, entry.index)};
  if (committed.goal) answer.goal = both<scenario::And>(*committed.goal, *answer.goal);
  const bool passed = node.applied >= entry.index;
  const EntryId applied = passed ? applied_entry(moment, node, entry.index) : EntryId{};
  if (passed && (applied == entry || !committed.holds)) {
    const Fact* applying = applying_of(moment, node, entry.index);
    add_event(answer, applying);
    answer.holds = applied != entry && applied.term.value != 0 && entry.term.value != 0;
    answer.reason = since(answer.holds ? phrase("{1} has applied {2} in its place", node.id,
                                                entry_name(moment, applied))
                                       : phrase("{1} has applied entry {2}", node.id, entry.index),
                          applying);
    return answer;
  }
  if (!committed.reported) return committed;
  if (const auto gap = gap_before_applying(moment, node, entry); gap && !committed.holds)
    return not_reported(*gap);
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
    answer.reason = phrase("entry {1} is committed, but {2} lacks it: {3}",
                           print(moment.keeps_rules ? EntryId{entry.index, {}} : entry), node.id,
                           why_lacking(moment, node, entry, answer));
  } else if (!require(answer, phrase("The node knows that it is committed."),
                      node.commit >= entry.index)) {
    not_heard(moment, node, entry, answer);
  } else {
    answer.reason =
        phrase("{1} knows that entry {2} is committed, and has applied entries up to {3}", node.id,
               entry.index, node.applied);
    if (node.durable < entry.index) {
      answer.more.push_back(writing_entry(moment, node, entry.index).text);
    } else if (has_full_disk(node)) {
      answer.more.push_back(writing(moment, node, phrase("its latest changes")).text);
    } else {
      tell_apply_turn(node, entry.index, answer);
    }
  }
  return answer;
}

Answer behind(const Moment& moment, const NodeView& node) {
  const NodeView& best = best_log(moment);
  if (node.id == best.id && node.id == moment.view.leader)
    return leader_is_not_behind(moment, node);
  if (const auto gap = gap_in_logs(moment, node, best))
    return behind_unreported(moment, node, *gap);
  if (auto diverged = has_diverged(moment, node, best)) return *std::move(diverged);
  const auto best_entry = [&](raft::Index index) {
    return EntryId{index, term_at(moment, best, index)};
  };
  raft::Index shared = std::min(node.last, best.last);
  while (shared > node.snapshot_index && !has_entry(moment, node, best_entry(shared)) &&
         (shared > node.commit || !moment.keeps_rules) && !unreported_entry(moment, node, shared) &&
         !unreported_entry(moment, best, shared)) {
    shared = raft::previous_index(shared);
  }
  if (shared == best.last) return has_all_entries(moment, node, best);
  // Without a majority the last entries cannot be applied. Then the leader's match index shows that
  // they have arrived, if it can be trusted.
  const Predicate matches{scenario::NumberIs{
      scenario::Number::kMatch, best.id, scenario::Comparison::kAtLeast, best.last.value, node.id}};
  const bool trusted = moment.keeps_rules && !scenario::evaluate(matches, moment.view);
  const Predicate applied = both<scenario::And>(
      has_applied(node.id, best.last), reaches(scenario::Number::kDurable, node.id, best.last));
  const Predicate arrived =
      both<scenario::And>(has_applied(node.id, std::min(best.commit, best.last)), matches);
  Answer answer{.goal = trusted ? both<scenario::Or>(arrived, applied) : applied};
  const raft::Index first = raft::next_index(shared);
  require(answer, phrase("The node has all entries of the newest log."), false);
  answer.reason = phrase(
      "{1} lacks {2}: {3}", node.id,
      first == best.last ? phrase("entry {1}", first) : phrase("entries {1}–{2}", first, best.last),
      why_lacking(moment, node, best_entry(first), answer));
  if (best.id != moment.view.leader) {
    answer.more.push_back(phrase("no log is newer than that of {1}", best.id));
  }
  if (first <= node.last) {
    answer.more.push_back(
        phrase("{1} has entry {2} instead", node.id, print({first, term_at(moment, node, first)})));
  }
  // A trace may leave out later compactions.
  if (first <= best.snapshot_index && !moment.is_trace()) {
    answer.more.push_back(phrase(
        "{1}'s log starts at index {2}, so only a snapshot can fill the gap", best.id, best.first));
  }
  if (node.damage) answer.more.push_back(phrase("{1}: {2}", node.id, words::trouble(node)));
  return answer;
}

}  // namespace why
