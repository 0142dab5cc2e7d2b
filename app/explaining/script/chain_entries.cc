#include "app/explaining/script/chain_entries.h"

#include <algorithm>
#include <string>
#include <variant>
#include <vector>

#include "app/explaining/script/chain_members.h"
#include "app/explaining/script/chain_requests.h"
#include "app/explaining/why/moment.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/majority.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/lists.h"
#include "kv/command.h"

namespace script {
namespace {

using analysis::EntryId;
using sim::Fact;
using sim::FactKind;
using why::tick_text;
using words::phrase;

const analysis::Life& life_of_entry(const Chain& chain, EntryId id) {
  raft::Entry entry;
  entry.index = id.index;
  entry.term = id.term;
  return chain.seen.lives.of(entry);
}

bool is_no_op(const raft::Entry& entry) {
  return entry.type == raft::EntryType::kNormal && entry.data.empty();
}

void tell_commit(Chain& chain, EntryId entry, const Fact& commit) {
  const std::string name = why::print(entry);
  const EntryId own{commit.core.index, commit.term};
  if (commit.term > entry.term && chain.past.append_of(own) != nullptr) {
    chain.say(phrase("nobody committed entry {1} in term {2}, but {3} held it, and won term {4}",
                     name, entry.term, commit.node, commit.term),
              {chain.past.append_of(entry, commit.node), chain.past.win_of(commit.term)});
    chain.say(phrase("{1} then committed entry {2} together with its own entry {3}", commit.node,
                     name, why::print(own)),
              {&commit});
    return chain.recall(phrase(
        "an entry that is not committed can still survive: a new leader keeps its whole log, and "
        "commits older entries together with one of its own term (§5.4.2)"));
  }
  const raft::ConfState* members = chain.past.members_before(commit);
  if (members == nullptr || !members->outgoing.empty() || commit.core.members.empty()) {
    return chain.say(
        phrase("{1} committed entry {2} at tick {3}", commit.node, name, tick_text(commit.at)),
        {&commit});
  }
  chain.say(phrase("{1} committed entry {2} when {3} of the {4} voters had confirmed it",
                   commit.node, name, commit.core.members.size(), members->voters.size()),
            {&commit});
  if (!members->learners.empty()) recall_learners(chain);
  const auto is_missing = [&](raft::NodeId voter) {
    return !analysis::lists(commit.core.members, voter) &&
           chain.seen.faults.between(commit.node, voter, commit.event, commit.event) != nullptr;
  };
  if (std::any_of(members->voters.begin(), members->voters.end(), is_missing))
    chain.recall(phrase("a leader needs only a majority, and does not wait for the rest (§5.3)"));
}

// Returns the truncation or the crash in which the node has lost its copy, or null.
const Fact* loss_of_copy(const Chain& chain, EntryId entry, raft::NodeId node) {
  const Fact* append = chain.past.append_of(entry, node);
  // A node may have booted with the entry.
  if (append == nullptr) {
    return chain.past.first([&](const Fact& fact) {
      return fact.node == node && fact.kind == FactKind::kTruncate &&
             EntryId{fact.core.index, fact.core.term} == entry;
    });
  }
  const Fact* loss = chain.past.first(
      [&](const Fact& fact) {
        return fact.node == node &&
               ((fact.kind == FactKind::kTruncate && fact.core.index <= entry.index) ||
                (fact.kind == FactKind::kRestart && fact.last < entry.index));
      },
      append->id);
  if (loss != nullptr && loss->kind == FactKind::kTruncate) return loss;
  if (loss != nullptr) return chain.past.latest(node, FactKind::kCrash, loss->id);
  const sim::NodeView& holder = *chain.view.node(node);
  const bool is_gone =
      holder.state == sim::NodeState::kDown && holder.reason.empty() && holder.last < entry.index;
  return is_gone ? chain.past.latest(node, FactKind::kCrash) : nullptr;
}

void recall_conflicts(Chain& chain) {
  chain.recall(
      phrase("only a committed entry is safe: a follower removes any entry that conflicts with its "
             "leader's log (§5.3)"));
}

void tell_loss(Chain& chain, EntryId entry, const Fact& loss) {
  if (loss.kind != FactKind::kCrash) {
    const Fact* win = chain.past.win_of(loss.term);
    if (win == nullptr || loss.core.other_term.value == 0) return chain.quote(&loss);
    chain.say(phrase("{1} won term {2} without entry {3}, so {4} removed it at tick {5}", win->node,
                     win->term, why::print(entry), loss.node, tick_text(loss.at)),
              {win, &loss});
    return recall_conflicts(chain);
  }
  chain.say(phrase("{1} lost entry {2} when it crashed at tick {3}", loss.node, why::print(entry),
                   tick_text(loss.at)),
            {chain.past.append_of(entry, loss.node), &loss});
  chain.recall(phrase("a crash loses the entries that the disk has not stored yet"));
}

// Tells how far an entry had come that no leader has committed. `rival` is the next leader's win.
void tell_copies(Chain& chain, EntryId entry, const analysis::Nodes& holders, const Fact& rival) {
  const Fact* append = chain.past.append_of(entry);
  const raft::ConfState* members = chain.past.members_before(append != nullptr ? *append : rival);
  if (members == nullptr) return;
  const auto missing =
      analysis::shortfall(*members, [&](raft::NodeId id) { return analysis::lists(holders, id); });
  if (!missing) {
    chain.say(phrase("{1} got entry {2}, but no leader committed it", words::named_nodes(holders),
                     why::print(entry)));
    return chain.recall(phrase(
        "copies on a majority do not commit an entry of an older term, so a later leader can still "
        "replace it (§5.4.2, figure 8)"));
  }
  if (append == nullptr) return;
  chain.say(phrase("only {1} got entry {2}, and a commit needs {3} of the {4} voters",
                   words::named_nodes(holders), why::print(entry), missing->need,
                   missing->voters.size()));
  for (const raft::NodeId voter : missing->voters) {
    if (!analysis::lists(holders, voter))
      chain.name_obstacle(append->node, voter, append->event, std::max(rival.event, append->event));
  }
}

const Fact* latest_compaction(const Chain& chain, raft::NodeId node, std::uint64_t before) {
  return chain.past.latest(
      [&](const Fact& fact) {
        const auto* note = std::get_if<kv::Note>(&fact.detail);
        return fact.node == node && (fact.kind == FactKind::kSnapshot ||
                                     (note != nullptr && note->kind == kv::NoteKind::kCompacted));
      },
      before);
}

// Returns the leader's append of the first committed entry that compacts the log this far, or null.
const Fact* proposal_to_compact(const Chain& chain, raft::Index through) {
  const auto compacts = [&](const raft::EntryPtr& entry) {
    if (entry == nullptr || entry->type != raft::EntryType::kNormal || entry->index <= through)
      return false;
    const auto command = kv::decode(entry->data);
    return command && command->op == kv::Op::kCompact && command->compact_index >= through &&
           chain.seen.lives.of(*entry).commit;
  };
  return chain.past.first([&](const Fact& fact) {
    return fact.kind == FactKind::kAppend && fact.role == raft::Role::kLeader &&
           std::any_of(fact.entries.begin(), fact.entries.end(), compacts);
  });
}

// True if a command that fits was given in one of these events.
bool has_command(const Chain& chain, std::uint64_t first, std::uint64_t last,
                 bool (*fits)(const session::RecordedCommand&)) {
  for (std::uint64_t event = first; event <= last; ++event) {
    const session::RecordedCommand* recorded = chain.seen.session.command_at(event);
    if (recorded != nullptr && fits(*recorded)) return true;
  }
  return false;
}

// Names the option by which the leader has proposed a compaction, with its value if that is known.
words::Phrase compaction_limit_words(const Chain& chain, const Fact& proposal) {
  const auto sets_limit = [](const session::RecordedCommand& command) {
    const auto* set = command.as<sim::SetOption>();
    return set != nullptr && set->key.starts_with("log-gc-");
  };
  const sim::NodeOptions& options = chain.view.node(proposal.node)->options;
  if ((options.log_gc_count > 0) == (options.log_gc_bytes > 0) ||
      has_command(chain, proposal.event + 1, chain.view.position.events, sets_limit))
    return phrase("log-gc-count or log-gc-bytes");
  return words::Phrase::as_is(options.log_gc_count > 0
                                  ? "log-gc-count " + std::to_string(options.log_gc_count)
                                  : "log-gc-bytes " + std::to_string(options.log_gc_bytes));
}

// Returns the leader's append of the entry, or null.
const Fact* tell_append(Chain& chain, EntryId entry) {
  const Fact* append = chain.past.append_of(entry);
  if (append != nullptr)
    chain.say(phrase("{1} appended entry {2} ({3})", append->node, why::print(entry),
                     words::entry_label(*life_of_entry(chain, entry).entry)),
              {append});
  return append;
}

}  // namespace

void tell_missed_entry(Chain& chain, EntryId entry, raft::NodeId node, std::uint64_t until) {
  if (const Fact* append = tell_append(chain, entry))
    chain.name_obstacle(append->node, node, append->event, until);
}

void tell_entry(Chain& chain, EntryId entry, raft::NodeId node) {
  const analysis::Life& life = life_of_entry(chain, entry);
  if (life.entry == nullptr) return;
  tell_append(chain, entry);
  if (life.commit) {
    const Fact* commit = chain.past.first([&](const Fact& fact) {
      return fact.kind == FactKind::kCommit && fact.event == *life.commit &&
             fact.core.index >= entry.index;
    });
    if (commit != nullptr) tell_commit(chain, entry, *commit);
    return;
  }
  analysis::Nodes holders;
  const Fact* loss = nullptr;
  bool has_crashed = false;
  for (const sim::NodeView& one : chain.view.nodes) {
    const Fact* own = loss_of_copy(chain, entry, one.id);
    if (own != nullptr || chain.past.append_of(entry, one.id) != nullptr) holders.push_back(one.id);
    has_crashed = has_crashed || (own != nullptr && own->kind == FactKind::kCrash);
    if (own != nullptr && (loss == nullptr || one.id == node)) loss = own;
  }
  // `why` explains an entry that can still be committed.
  const bool is_replaced = analysis::committed_index(chain.view) >= entry.index;
  if (!is_replaced && loss == nullptr) return;
  const Fact* rival = chain.past.first(
      [&](const Fact& fact) { return analysis::wins_election(fact) && fact.term > entry.term; });
  if (rival != nullptr && !has_crashed && chain.past.is_whole())
    tell_copies(chain, entry, holders, *rival);
  if (loss != nullptr) return tell_loss(chain, entry, *loss);
  const EntryId other{entry.index, analysis::committed_term(chain.view, entry.index)};
  if (other.term.value == 0) return;
  chain.say(phrase("entry {1} is committed in place of {2}", why::print(other), why::print(entry)),
            {chain.past.win_of(other.term), chain.past.append_of(other)});
  recall_conflicts(chain);
}

void tell_surplus(Chain& chain, const sim::NodeView& node, raft::Index expected,
                  raft::Index actual) {
  constexpr std::uint64_t kMostLookedAt = 16;
  std::vector<EntryId> no_ops;
  const sim::RequestView* write = nullptr;
  bool has_others = false;
  for (raft::Index at{actual.value - std::min(actual.value, kMostLookedAt) + 1}; at <= actual;
       ++at.value) {
    const EntryId id{at, analysis::term_at(chain.view, node, at)};
    const analysis::Life& life = life_of_entry(chain, id);
    if (life.entry == nullptr) continue;
    if (is_no_op(*life.entry)) no_ops.push_back(id);
    has_others = has_others || (life.label.empty() && !is_no_op(*life.entry));
    if (at > expected && write == nullptr) write = request_of(chain.seen, life);
  }
  if (write != nullptr) tell_write(chain, *write, node.id);
  if (chain.has_rule()) return;
  if (write != nullptr && analysis::committed_index(chain.view) < actual)
    chain.recall(phrase("a node appends an entry at once, before it is committed (§5.3)"));
  if (has_others)
    chain.recall(phrase("a change of members, a compaction and a read=log are entries, too"));
  const std::uint64_t surplus = actual.value - std::min(actual.value, expected.value);
  if (surplus > no_ops.size() && !has_others) return;
  for (std::size_t i = no_ops.size() - std::min<std::size_t>(no_ops.size(), surplus);
       i < no_ops.size(); ++i) {
    const Fact* append = chain.past.append_of(no_ops[i]);
    const Fact* win = chain.past.win_of(no_ops[i].term);
    if (append == nullptr || win == nullptr || append->event != win->event) continue;
    chain.say(phrase("entry {1} is the no-op that {2} appended when it won term {3}",
                     why::print(no_ops[i]), win->node, win->term),
              {win, append});
    chain.recall(
        phrase("each new leader first appends a no-op, and that entry takes an index (§8)"));
  }
}

void tell_short_log(Chain& chain, const sim::NodeView& node) {
  const Fact* append = chain.past.latest([&](const Fact& fact) {
    return fact.node == node.id && fact.kind == FactKind::kAppend && !fact.entries.empty() &&
           fact.entries.back() != nullptr && fact.entries.back()->index > node.last;
  });
  if (append == nullptr) return;
  const EntryId entry{append->entries.back()->index, append->entries.back()->term};
  const Fact* loss = loss_of_copy(chain, entry, node.id);
  if (loss != nullptr && loss->kind == FactKind::kCrash) return tell_loss(chain, entry, *loss);
  tell_entry(chain, entry, node.id);
}

void tell_late_commit(Chain& chain, const sim::NodeView& node) {
  const Fact* crash = chain.past.latest(node.id, FactKind::kCrash);
  const bool has_fallen = crash != nullptr && crash->commit > node.commit;
  if (has_fallen && std::holds_alternative<sim::DiskLost>(crash->detail)) {
    chain.say(
        phrase("{1} lost its disk when it crashed at tick {2}", node.id, tick_text(crash->at)),
        {crash});
  } else if (has_fallen) {
    chain.say(phrase("{1} had the commit index {2} when it crashed at tick {3}", node.id,
                     crash->commit, tick_text(crash->at)),
              {crash});
    chain.recall(
        phrase("a crash can set the commit index back, and the node learns it again from a leader "
               "(figure 2)"));
  } else if (node.commit < analysis::committed_index(chain.view)) {
    chain.recall(phrase(
        "a leader commits and answers once a majority has the entry; a follower applies it only "
        "after a later message reports the commit (§5.3)"));
  }
}

void tell_why_compacted(Chain& chain, const Fact& compaction) {
  const auto* note = std::get_if<kv::Note>(&compaction.detail);
  if (note == nullptr || note->kind != kv::NoteKind::kCompacted) return;
  const Fact* proposal = proposal_to_compact(chain, note->entry);
  if (proposal == nullptr) return;
  const auto is_order = [](const session::RecordedCommand& command) {
    return command.as<sim::Compact>() != nullptr;
  };
  if (has_command(chain, proposal->event, proposal->event, is_order)) {
    return chain.say(phrase("line {1} told {2} to compact the log",
                            line_of_event(chain.seen.lines, proposal->event), proposal->node));
  }
  // An own core may append the entry of a `compact` line in a later event.
  if (chain.view.config.program && has_command(chain, 1, proposal->event, is_order)) return;
  chain.say(phrase("{1}'s log had reached the limit {2}, so {1} started a compaction",
                   proposal->node, compaction_limit_words(chain, *proposal)));
}

void tell_compaction(Chain& chain, const sim::NodeView& node) {
  const Fact* compaction = latest_compaction(chain, node.id, analysis::Past::kNow);
  if (compaction == nullptr || node.first.value <= 1) return;
  if (compaction->kind == FactKind::kSnapshot) tell_snapshot(chain, {}, node.id);
  tell_why_compacted(chain, *compaction);
  chain.quote(compaction);
  chain.recall(phrase(
      "a snapshot replaces the entries that it covers, and later entries keep their indexes (§7)"));
}

void tell_snapshot(Chain& chain, raft::NodeId from, raft::NodeId to) {
  const Fact* sent = chain.past.latest([&](const Fact& fact) {
    return fact.has_core && fact.core.kind == raft::EventKind::kSnapshotSent &&
           (from == raft::kNoNode || fact.node == from) &&
           (to == raft::kNoNode || fact.core.peer == to);
  });
  if (sent == nullptr) return;
  const raft::NodeId node = sent->core.peer;
  const Fact* compaction = latest_compaction(chain, sent->node, sent->id);
  const Fact* state = chain.past.latest(
      [&](const Fact& fact) {
        using enum sim::FactKind;
        return fact.node == node && (fact.kind == kAppend || fact.kind == kSnapshot ||
                                     fact.kind == kRestart || fact.kind == kStart);
      },
      sent->id);
  if (compaction == nullptr || state == nullptr) return chain.quote(sent);
  const auto* note = std::get_if<kv::Note>(&compaction->detail);
  const raft::Index through = note != nullptr ? note->entry : compaction->core.index;
  if (state->last >= through) {
    chain.add(compaction);
    return chain.quote(sent);
  }
  tell_missed_entry(chain, {through, analysis::committed_term(chain.view, through)}, node,
                    sent->event);
  tell_why_compacted(chain, *compaction);
  chain.say(phrase("{1} lacked entry {2}, and {3} had compacted its log through that entry", node,
                   through, sent->node),
            {compaction});
  chain.say(phrase("so {1} sent {2} a snapshot", sent->node, node), {sent});
}

}  // namespace script
