// Tells how logs are repaired, filled and compacted, and how the members change.
#include <algorithm>
#include <set>

#include "app/simulation/teller/deeds.h"
#include "app/simulation/teller/narrate.h"
#include "app/simulation/teller/reason.h"
#include "app/teaching/story/telling/plot.h"
#include "app/teaching/story/telling/step_words.h"
#include "app/teaching/story/telling/wording.h"
#include "app/teaching/story/telling/write_words.h"
#include "raft/quorum.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

// A node with a mistake may cut its log without a conflict.
bool is_replacement(const raft::Event& cut) {
  return cut.other_term.value != 0 && cut.other_term != cut.term;
}

// Returns the first uncommitted write that a node has removed, and all nodes that have done so.
OpenEntry removed_write(const Passage& passage) {
  const auto has = [](const OpenEntry* entry, raft::NodeId node) {
    return entry != nullptr && std::count(entry->holders.begin(), entry->holders.end(), node) > 0;
  };
  for (const OpenEntry& old : passage.before.open) {
    const Life& life = passage.lives().of(*old.entry);
    if (life.label.empty() || life.is_committed(passage.span.to.events)) continue;
    std::set<raft::NodeId> nodes;
    for (const Headline* one : passage.all(News::kOverwrite)) {
      const raft::NodeId node = one->fact.node;
      if (is_replacement(one->fact.core) && one->fact.core.index <= old.entry->index &&
          has(&old, node) && !has(passage.after.find(*old.entry), node))
        nodes.insert(node);
    }
    if (!nodes.empty()) return {old.entry, {nodes.begin(), nodes.end()}};
  }
  return {};
}

std::vector<raft::NodeId> nodes_with(const Passage& passage, News news) {
  std::set<raft::NodeId> nodes;
  for (const Headline* one : passage.all(news)) nodes.insert(one->fact.node);
  return {nodes.begin(), nodes.end()};
}

template <class Kind>
std::vector<const Headline*> settings_like(const Passage& passage) {
  std::vector<const Headline*> found = passage.all(News::kSetting);
  std::erase_if(
      found, [](const Headline* one) { return !one->is<Kind>() || one->refuser != raft::kNoNode; });
  return found;
}

// Tells how the leader has searched for the place up to which the node's log matches its own. Empty
// unless the node has refused appends. `repair` is its first change of the log after that.
Phrase walk_back_words(const Passage& passage, const sim::Fact& repair) {
  std::set<raft::Index> refused;
  const auto all = passage.played.chronicle.decisions(0, repair.event);
  for (auto one = all.rbegin(); one != all.rend() && one->term >= repair.term; ++one) {
    const raft::Event& step = one->core;
    if (step.kind != raft::EventKind::kProgressLowered || step.peer != repair.node ||
        step.reason != raft::Reason::kNone || one->term != repair.term)
      continue;
    // Each step goes further back, so a lower one belongs to an earlier search.
    if (step.index < repair.core.index || (!refused.empty() && step.index < *refused.rbegin()))
      break;
    refused.insert(step.index);
  }
  if (refused.empty()) return {};
  const raft::Index match = raft::previous_index(repair.core.index);
  return refused.size() == 1 ? phrase(
                                   "{1} has refused an append, so the leader went back from entry "
                                   "{2} to entry {3}, where the logs match.",
                                   repair.node, *refused.rbegin(), match)
                             : phrase(
                                   "{1} has refused {4} appends, so the leader walked back from "
                                   "entry {2} to entry {3}, where the logs match.",
                                   repair.node, *refused.rbegin(), match, refused.size());
}

Phrase compacted_words(raft::NodeId node) {
  return phrase(
      "{1} needs entries that the leader has compacted. So the leader sends a snapshot of its "
      "store "
      "instead.",
      node);
}

// A snapshot is made when it is needed, so it may reach beyond the compacted entries.
Phrase extent_words(const Passage& passage, const sim::Fact& send) {
  for (const sim::MessageView& one : passage.played.session.view().messages) {
    if (one.id == send.message && one.snapshot != nullptr)
      return phrase("That snapshot includes all entries up to {1}.", one.snapshot->index);
  }
  return {};
}

Phrase members_title(const raft::ConfState& old, const raft::ConfState& now) {
  if (!now.outgoing.empty()) return phrase("The old and the new voters decide together");
  std::vector<Phrase> changes;
  for (const raft::NodeId id : raft::member_ids(now)) {
    if (raft::is_voter(now, id) && !raft::is_voter(old, id))
      changes.push_back(phrase("{1} becomes a voter", id));
    if (raft::is_learner(now, id) && !raft::is_learner(old, id))
      changes.push_back(phrase("{1} becomes a learner", id));
  }
  for (const raft::NodeId id : raft::member_ids(old)) {
    if (!raft::is_member(now, id)) changes.push_back(phrase("{1} is no longer a member", id));
  }
  return changes.size() == 1 ? changes.front()
                             : phrase("The voters are now {1}", all_of(now.voters));
}

}  // namespace

StepWords overwrite_step(const Passage& passage, const Headline& overwrite) {
  const sim::Fact& fact = overwrite.fact;
  const Phrase how = then(walk_back_words(passage, fact), rule_words(fact));
  if (const OpenEntry lost = removed_write(passage); lost.entry != nullptr) {
    const std::size_t copies = passage.before.find(*lost.entry)->holders.size();
    const bool was_widespread = passage.before.majority > 0 && copies >= passage.before.majority;
    const Phrase fate =
        was_widespread
            ? phrase(
                  "Entry {1} of term {2} was in {3} logs, a majority, but it was never committed.",
                  lost.entry->index, lost.entry->term, copies)
            : phrase("Entry {1} of term {2} was never committed.", lost.entry->index,
                     lost.entry->term);
    StepWords point{removal_title(passage, lost),
                    survival_words(passage, *lost.entry),
                    {},
                    entry_focus(lost.entry->index) + ", " + plain_focus(lost.holders.front())};
    for (const Headline* answer : passage.all(News::kAnswer)) {
      const sim::RequestView& request = *passage.request_of(*answer);
      if (!point.text.empty()) break;
      point.text = request.outcome == sim::Outcome::kRefused
                       ? phrase("“{1}” is refused, so no promise to a client is violated.",
                                request_name(request))
                       : outcome_words(request);
    }
    point.text = then(then(fate, how), point.text);
    return point;
  }
  StepWords point{.focus = entry_focus(fact.core.index) + ", show only"};
  if (!is_replacement(fact.core)) {
    point.title = words::headline_of(fact).what;
    return point;
  }
  raft::Entry old;
  old.index = fact.core.index;
  old.term = fact.core.term;
  const bool committed = passage.lives().of(old).is_committed(fact.event - 1);
  point.title = committed ? phrase("{1} overwrites a committed entry", fact.node)
                          : phrase("{1} replaces entries", fact.node);
  // A leader that resumes may append a write, and lose it in the same step.
  if (const Life& life = passage.lives().of(old); !committed && !life.label.empty() &&
                                                  life.first_append > passage.span.from.events &&
                                                  passage.after.find(old) == nullptr)
    point.title = removal_title(passage, {life.entry, {fact.node}});
  point.text = then(phrase("The leader has another entry at index {1}.", old.index), how);
  return point;
}

StepWords inherited_step(const Passage& passage, const Headline& commit) {
  const raft::Entry& entry = *commit.fact.entries.front();
  if (!passage.after.is_committed(entry)) return {};
  const bool by_rule = passage.after.committed.at(commit.fact.core.index) == commit.fact.term;
  return {phrase("The new leader commits {1}", entry_name(passage, entry, passage.span.to.events)),
          then(phrase("{1} has this entry from term {2} in its log.", commit.fact.node, entry.term),
               by_rule ? phrase("It counts the copies of its own entry {1}, and that commits the "
                                "older one, too.",
                                commit.fact.core.index)
                       : Phrase()),
          {},
          entry_focus(entry.index)};
}

StepWords catch_up_step(const Passage& passage, const Headline& append) {
  const std::vector<raft::NodeId> nodes = nodes_with(passage, News::kCaughtUp);
  raft::Index first = append.fact.core.index;
  // A node that resumes may have appends of several leaders.
  for (const Headline* one : passage.all(News::kCaughtUp)) {
    if (one->fact.core.peer == append.fact.core.peer) first = std::min(first, one->fact.core.index);
  }
  const bool one = nodes.size() == 1;
  Phrase more = passage.all(News::kHeal).empty() ? Phrase() : reunion_words(passage);
  const Phrase walk =
      one && first == append.fact.core.index ? walk_back_words(passage, append.fact) : Phrase();
  if (more.empty() && walk.empty() && !passage.has_had(News::kCaughtUp))
    more = phrase("A leader keeps trying until each follower has its log.");
  return {one ? phrase("{1} catches up", nodes.front()) : phrase("{1} catch up", all_of(nodes)),
          then(then(walk, phrase("The leader {1} sends what is missing, from entry {2} on.",
                                 append.fact.core.peer, first)),
               more),
          {},
          plain_focus(one ? nodes.front() : raft::kNoNode)};
}

StepWords walk_back_step(const Passage& passage) {
  const Point* walk = chosen_point(passage.played, PointKind::kWalkBack);
  if (walk == nullptr) return {};
  const auto focus = [walk](raft::Index index) {
    return entry_focus(index) + ", " + plain_focus(walk->node) + ", show match";
  };
  if (passage.span.has(walk->seen)) {
    sim::Fact append;
    append.event = walk->seen.events;
    append.node = walk->node;
    append.term = walk->term;
    append.core.index = raft::next_index(walk->index);
    return {
        phrase("The logs of {1} and {2} match at entry {3}", walk->winner, walk->node, walk->index),
        then(walk_back_words(passage, append),
             walk->drops_tail
                 ? phrase("{1} replaces its later entries with the leader's.", walk->node)
                 : phrase("The leader {1} sends what is missing, from entry {2} on.", walk->winner,
                          append.core.index)),
        {},
        focus(walk->index)};
  }
  StepWords point;
  for (const sim::Position& turn : walk->turns) {
    if (!passage.span.has(turn)) continue;
    for (const LeaderDecision& one :
         passage.played.chronicle.decisions(turn.events - 1, turn.events)) {
      if (one.core.kind != raft::EventKind::kProgressLowered || one.core.peer != walk->node)
        continue;
      point = {phrase("The logs of {1} and {2} differ at entry {3}", one.node, walk->node,
                      one.core.index),
               then(as_sentence(words::done_by(walk->node, words::deed::refuses_entries(one.node))),
                    as_sentence(words::describe(one.core))),
               {},
               focus(one.core.index)};
    }
  }
  return point;
}

StepWords old_majority_step(const Passage& passage) {
  const OpenEntry* open = old_entry_on_majority(passage, passage.after);
  if (open == nullptr) return {};
  const OpenEntry* earlier = passage.before.find(*open->entry);
  const auto is_weightier = [](const Headline& one) { return one.news > News::kCaughtUp; };
  if ((earlier != nullptr && earlier->disks >= passage.before.majority) ||
      std::any_of(passage.headlines().begin(), passage.headlines().end(), is_weightier))
    return {};
  const sim::NodeView& leader = *passage.after.leaders().back();
  return {
      phrase("Now {1} is on {2} of {3} disks",
             entry_name(passage, *open->entry, passage.span.to.events), open->disks,
             passage.after.view.nodes.size()),
      phrase("That is a majority. The entry is from term {1}, and the leader {2} is in term {3}.",
             open->entry->term, leader.id, leader.term),
      {},
      entry_focus(open->entry->index) + ", " + plain_focus() + ", show count"};
}

StepWords compaction_step(const Passage& passage, const Headline& compaction) {
  const raft::Index through = std::get<kv::Note>(compaction.fact.detail).entry;
  return {
      phrase("The log is compacted up to entry {1}", through),
      passage.after.view.config.is_figure_2()
          ? phrase("A node stores a snapshot, and drops the entries that it covers.")
          : phrase("The entry “compact” lets each node drop these older entries. Its store holds "
                   "their result."),
      {},
      plain_focus(),
      settings_like<sim::Compact>(passage)};
}

StepWords sending_step(const Passage& passage, const Headline& snapshot) {
  const std::string focus = message_focus(passage, snapshot.fact);
  if (focus.empty()) return {};
  return {
      words::done_by(snapshot.fact.from.node, words::deed::sends_snapshot(snapshot.fact.to.node)),
      then(compacted_words(snapshot.fact.to.node), extent_words(passage, snapshot.fact)),
      {},
      focus};
}

StepWords snapshot_step(const Passage& passage, const Headline& snapshot) {
  const std::vector<raft::NodeId> nodes = nodes_with(passage, News::kSnapshot);
  const bool one = nodes.size() == 1;
  return {one ? phrase("{1} catches up with a snapshot", snapshot.fact.node)
              : phrase("{1} catch up with a snapshot", all_of(nodes)),
          passage.has_had(News::kSnapshotSent) && !passage.has_had(News::kSnapshot)
              ? phrase("The snapshot replaces the old log and store. Only later entries are sent "
                       "one by one.")
              : compacted_words(snapshot.fact.node),
          {},
          plain_focus(one ? nodes.front() : raft::kNoNode)};
}

StepWords members_step(const Passage& passage, const Headline& change) {
  const raft::ConfState& now = change.fact.config;
  const sim::NodeView* before = passage.before.view.node(change.fact.node);
  if (before == nullptr || now.voters.empty() ||
      passage.after.view.node(change.fact.node)->config != now)
    return {};
  StepWords point{members_title(before->config, now),
                  {},
                  {},
                  plain_focus(),
                  settings_like<sim::Change>(passage)};
  const Phrase how =
      before->config.outgoing.empty()
          ? phrase("The leader has committed this change as an entry of the log.")
          : phrase("A second entry, C-new, ends the joint phase: now only the new voters count.");
  if (!now.outgoing.empty()) {
    point.text = phrase(
        "Each decision now needs a majority of the old voters {1}, and also of the new voters {2}.",
        all_of(now.outgoing), all_of(now.voters));
    point.text = then(phrase("The voters change in two steps."), point.text);
  } else if (now.voters == before->config.voters &&
             now.learners.size() > before->config.learners.size()) {
    point.text = phrase(
        "A learner gets the log, but has no vote, so no commit waits while it catches up. A "
        "majority is still {1} of {2}.",
        analysis::majority_of(now.voters.size()), now.voters.size());
  } else {
    point.text = then(how, phrase("A majority is now {1} of {2} voters.",
                                  analysis::majority_of(now.voters.size()), now.voters.size()));
  }
  return point;
}

}  // namespace story
