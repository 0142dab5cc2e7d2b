#include "app/simulation/checks/model.h"

#include <algorithm>
#include <utility>

namespace check {

Source source_of(const sim::Fact& fact) { return {fact.id, fact.node, fact.at}; }

FactNote note_of(const Source& source, words::Phrase text) {
  return {source.fact, source.node, source.at, std::move(text)};
}

words::Phrase entry_name(Index index, Term term) {
  if (term.value == 0) return words::phrase("entry {1}", index);
  return words::phrase("entry {1} (term {2})", index, term);
}

FactNote holds_note(NodeId node, const NodeLog& log, Index index) {
  if (log.term_at(index).value == 0) {
    return note_of(log.source(index), words::phrase("{1} holds entry {2}", node, index));
  }
  return note_of(log.source(index),
                 words::phrase("{1} holds entry {2} (term {3})", node, index, log.term_at(index)));
}

bool same_entry(const raft::EntryPtr& a, const raft::EntryPtr& b) {
  if (a == b) return true;  // logs of one process share their entries
  if (!may_be_same(a->term, b->term)) return false;
  return (a->type == b->type && a->data == b->data) || a->data == kUnknownContent ||
         b->data == kUnknownContent;
}

// ---------------------------------------------------------------- NodeLog

Term NodeLog::term_at(Index index) const {
  if (index == base_) return base_term_;
  return has(index) ? at(index)->term : Term{};
}

bool NodeLog::holds(Index index, Term term) const {
  return index < base_ || (index <= last() && may_be_same(term_at(index), term));
}

void NodeLog::append(raft::EntryPtr entry, const Source& source) {
  node_ = source.node;
  cells_.push_back({std::move(entry), source.fact, source.at});
}

void NodeLog::truncate_from(Index first) {
  if (first > last()) return;
  if (first <= base_) return cells_.clear();
  cells_.truncate(place(first));
}

void NodeLog::reset(Index base, Term base_term) {
  cells_.clear();
  base_ = base;
  base_term_ = base_term;
}

// ---------------------------------------------------------------- Model

bool tells_state(const sim::Fact& fact) {
  if (fact.node == raft::kNoNode) return false;
  switch (fact.kind) {
    case sim::FactKind::kCrash:  // a node that is down has no state
    case sim::FactKind::kHalt:
    case sim::FactKind::kDrop:
    case sim::FactKind::kDuplicate:  // the network does this, and the sender may be down
    case sim::FactKind::kCommand:
    case sim::FactKind::kRequest:
      return false;
    case sim::FactKind::kStart:
    case sim::FactKind::kRestart:
    case sim::FactKind::kPause:
    case sim::FactKind::kResume:
    case sim::FactKind::kTerm:
    case sim::FactKind::kRole:
    case sim::FactKind::kVote:
    case sim::FactKind::kAppend:
    case sim::FactKind::kApply:
    case sim::FactKind::kTruncate:
    case sim::FactKind::kCommit:
    case sim::FactKind::kDurable:
    case sim::FactKind::kSnapshot:
    case sim::FactKind::kSend:
    case sim::FactKind::kReceive:
    case sim::FactKind::kConfig:
    case sim::FactKind::kNote:
      return true;
  }
  return false;
}

const NodeModel* Model::find(NodeId node) const {
  const auto found = nodes_.find(node);
  return found == nodes_.end() ? nullptr : &found->second;
}

const NodeModel& Model::node(NodeId id) const {
  static const NodeModel kFresh;
  const NodeModel* known = find(id);
  return known != nullptr ? *known : kFresh;
}

namespace {

void append_all(NodeLog& log, const std::vector<raft::EntryPtr>& entries, Source source) {
  for (const raft::EntryPtr& entry : entries) {
    // If the model has not seen the start of a log, the log begins at the first entry seen.
    if (log.last().value == 0 && entry->index.value > 1) {
      log.reset(raft::previous_index(entry->index), {});
    }
    if (entry->index > raft::next_index(log.last())) return;
    log.truncate_from(entry->index);
    if (entry->index > log.last()) log.append(entry, source);
  }
}

// Copies the entries of `log` up to `upto` to `disk`. Logs that agree at one index agree before it,
// so the backward search stops at the first match.
void store(const NodeLog& log, Index upto, NodeLog& disk) {
  upto = std::min(upto, log.last());
  // Ignore a write that began before a snapshot replaced the log.
  if (upto < log.base()) return;
  if (!disk.holds(log.base(), log.term_at(log.base()))) {
    disk.reset(log.base(), log.term_at(log.base()));
  }
  Index agreed = upto;
  while (agreed > log.base() && agreed > disk.base() &&
         !(disk.has(agreed) && disk.term_at(agreed) == log.term_at(agreed))) {
    agreed = raft::previous_index(agreed);
  }
  if (agreed >= upto) return;
  disk.truncate_from(raft::next_index(agreed));
  for (Index i = raft::next_index(agreed); i <= upto; i = raft::next_index(i)) {
    if (log.has(i) && i == raft::next_index(disk.last())) disk.append(log.at(i), log.source(i));
  }
}

void start(NodeModel& node, const sim::Fact& fact) {
  const NodeLog before = std::exchange(node.disk, {});
  if (fact.entries.empty() && fact.base.value == 0) {
    // A trace does not list the entries that were read back. Use the disk's known entries up to the
    // fact's last index.
    node.disk = before;
    node.disk.truncate_from(raft::next_index(fact.last));
  } else {
    const bool has_base = fact.base.value > 0;
    const Index base = has_base ? fact.base : raft::previous_index(fact.entries.front()->index);
    node.disk.reset(base, has_base ? fact.base_term : before.term_at(base));
    for (const raft::EntryPtr& entry : fact.entries) {
      const bool known = before.has(entry->index) && same_entry(before.at(entry->index), entry);
      node.disk.append(entry, known ? before.source(entry->index) : source_of(fact));
    }
  }
  node.log = node.disk;
  node.role = Role::kFollower;
  // Everything that the node has read from its disk is durable.
  node.durable_term = fact.term;
  node.durable_vote = fact.vote;
  node.durable_applied = fact.applied;
  node.durable_source = source_of(fact);
  node.disk_lied = false;
}

}  // namespace

void Model::update(const sim::Fact& fact) {
  if (fact.node == raft::kNoNode) return;
  NodeModel& node = nodes_[fact.node];
  const Source source = source_of(fact);
  const bool starts = is_start(fact.kind);
  if (tells_state(fact)) {
    if (starts || fact.term != node.term) node.term_source = source;
    if (starts || fact.commit != node.commit) node.commit_source = source;
    if (starts || fact.applied != node.applied) node.applied_source = source;
    node.term = fact.term;
    node.role = fact.role;
    node.commit = fact.commit;
    node.applied = fact.applied;
  }
  if (starts) return start(node, fact);
  switch (fact.kind) {
    case sim::FactKind::kCrash:
      node.role = Role::kFollower;
      if (std::holds_alternative<sim::DiskLost>(fact.detail)) {
        // The node comes back with an empty disk, so forget its earlier votes and entries. Later
        // violations name the lost disk as their cause.
        node.disk.reset({}, {});
        node.durable_term = {};
        node.durable_vote = {};
        node.durable_applied = {};
      }
      return;
    case sim::FactKind::kAppend:
      return append_all(node.log, fact.entries, source);
    case sim::FactKind::kTruncate:
      return node.log.truncate_from(fact.core.index);
    case sim::FactKind::kSnapshot:
      // A log that holds the snapshot's last entry may keep the entries after it. `fact.last` shows
      // whether it did.
      if (!node.log.holds(fact.core.index, fact.core.term) || fact.last == fact.core.index)
        node.log.reset(fact.core.index, fact.core.term);
      return;
    case sim::FactKind::kDurable:
      append_all(node.disk, fact.entries, source);
      store(node.log, fact.core.index, node.disk);
      node.durable_term = fact.durable_term;
      node.durable_vote = fact.durable_vote;
      node.durable_applied = fact.durable_applied;
      node.durable_source = source;
      node.disk_lied = fact.disk_lied;
      return;
    case sim::FactKind::kStart:
    case sim::FactKind::kRestart:
    case sim::FactKind::kPause:
    case sim::FactKind::kResume:
    case sim::FactKind::kHalt:
    case sim::FactKind::kTerm:
    case sim::FactKind::kRole:
    case sim::FactKind::kVote:
    case sim::FactKind::kApply:
    case sim::FactKind::kCommit:
    case sim::FactKind::kSend:
    case sim::FactKind::kReceive:
    case sim::FactKind::kDrop:
    case sim::FactKind::kDuplicate:
    case sim::FactKind::kConfig:
    case sim::FactKind::kCommand:
    case sim::FactKind::kRequest:
    case sim::FactKind::kNote:
      return;
  }
}

}  // namespace check
