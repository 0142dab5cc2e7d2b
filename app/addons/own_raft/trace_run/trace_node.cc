#include "app/addons/own_raft/trace_run/trace_node.h"

#include <algorithm>
#include <utility>

namespace explain {
namespace {

using sim::FactKind;
using sim::NodeState;
using sim::RoleName;

std::optional<RoleName> role_of(const std::string& word) {
  for (const RoleName role : {RoleName::kNone, RoleName::kFollower, RoleName::kPreCandidate,
                              RoleName::kCandidate, RoleName::kLeader, RoleName::kLearner}) {
    if (sim::role_name(role) == word) return role;
  }
  return std::nullopt;
}

}  // namespace

raft::EntryPtr entry_of(const check::TraceEntry& told) {
  raft::Entry entry;
  entry.index = told.index;
  entry.term = told.term;
  entry.data = told.text;
  return std::make_shared<const raft::Entry>(std::move(entry));
}

raft::Role core_role(std::string_view name) {
  if (name == "leader") return raft::Role::kLeader;
  if (name == "candidate") return raft::Role::kCandidate;
  return name == "pre-candidate" ? raft::Role::kPreCandidate : raft::Role::kFollower;
}

raft::EntryPtr TraceLog::entry(raft::Index index) const {
  if (index.value < first_ || index.value >= first_ + entries_.size()) return nullptr;
  return entries_[static_cast<std::size_t>(index.value - first_)];
}

void TraceLog::put(const std::vector<check::TraceEntry>& entries) {
  for (const check::TraceEntry& told : entries) {
    const std::uint64_t index = told.index.value;
    if (entries_.empty()) first_ = index;
    if (index < first_ || index > first_ + entries_.size()) continue;
    entries_.resize(static_cast<std::size_t>(index - first_));
    entries_.push_back(entry_of(told));
  }
}

void TraceLog::cut_from(std::uint64_t index) {
  if (index <= first_) return clear();
  entries_.resize(std::min(entries_.size(), static_cast<std::size_t>(index - first_)));
}

void TraceLog::compact_to(std::uint64_t index) {
  if (index < first_) return;
  if (index >= first_ + entries_.size()) {
    entries_.clear();
  } else {
    entries_.erase(entries_.begin(),
                   entries_.begin() + static_cast<std::ptrdiff_t>(index + 1 - first_));
  }
  first_ = index + 1;
}

void TraceLog::clear() {
  entries_.clear();
  first_ = 1;
}

void TraceNode::take(const check::TraceRecord& record) {
  if (!record.known) {
    has_term = has_term || !record.term_unknown;
    term = std::max(term, record.term);
    if (record.kind == "compact" && record.index && record.index->value > snapshot_index) {
      snapshot_index = record.index->value;
      snapshot_term = record.entry_term.value_or(raft::Term{});
      log.compact_to(snapshot_index);
    }
    return;
  }
  const FactKind kind = *record.known;
  // A crash loses the state in memory. It stays unknown until the trace reports it again.
  if (kind == FactKind::kCrash) {
    state = NodeState::kDown;
    role = RoleName::kNone;
    vote_before_crash = vote.value_or(vote_before_crash);
    vote.reset();
    commit.reset();
    applied.reset();
    has_term = has_term || !record.term_unknown;
    term = std::max(term, record.term);
    if (durable) log.cut_from(*durable + 1);
    if (durable) last = durable;
    return;
  }
  const bool starts = kind == FactKind::kStart || kind == FactKind::kRestart;
  if (starts) {
    state = NodeState::kUp;
    role.reset();
    // Many traces report a restart, but not the crash before it.
    commit.reset();
    applied.reset();
    stored = record.last ? std::optional(record.last->value) : std::nullopt;
    if (!record.entries.empty()) log.clear();
    log.put(record.entries);
    if (record.last) log.cut_from(record.last->value + 1);
  }
  if (kind == FactKind::kPause) state = NodeState::kPaused;
  if (kind == FactKind::kResume) state = NodeState::kUp;
  if (kind == FactKind::kHalt) state = NodeState::kHalted;
  // The line of a halt or of a copied message may lack the node's state, and then has the term 0.
  const bool only_rises = kind == FactKind::kHalt || kind == FactKind::kDuplicate;
  if (only_rises ? record.term > term : record.term != term) {
    term = record.term;
    vote.reset();
    vote_before_crash = {};
    answered.clear();
  }
  has_term = !record.term_unknown;
  if (kind == FactKind::kReceive && record.type == "vote-reply" && record.from &&
      record.reject != true && record.message_term.value_or(term) == term) {
    answered.insert(record.from->node);
  }
  if (record.role) {
    const auto told = role_of(*record.role);
    if (told != role) role_since = record.at;
    role = told;
  }
  if (kind == FactKind::kVote && record.candidate && record.granted == true &&
      record.pre_vote != true)
    vote = record.candidate;
  if (record.vote) vote = record.vote;
  if (record.commit) commit = record.commit->value;
  if (record.applied) applied = record.applied->value;
  if (starts || kind == FactKind::kCommit)
    commit_before = std::exchange(commit_at_line, commit.value_or(0));
  if (record.config) config = &*record.config;
  take_log(record, kind);
}

void TraceNode::take_log(const check::TraceRecord& record, FactKind kind) {
  // In a "durable" line, `last` refers to the disk and not to the log.
  if (record.last && kind != FactKind::kDurable) last = record.last->value;
  switch (kind) {
    case FactKind::kAppend:
      log.put(record.entries);
      if (record.entries.empty()) break;
      if (stored)
        stored = std::min(*stored, raft::previous_index(record.entries.front().index).value);
      if (!record.last) last = record.entries.back().index.value;
      break;
    case FactKind::kApply:
      if (!record.applied && !record.entries.empty()) applied = record.entries.back().index.value;
      break;
    case FactKind::kTruncate:
      if (!record.from_index || record.from_index->value == 0) break;
      log.cut_from(record.from_index->value);
      // The entries that take these places are not on the disk yet.
      if (durable) durable = std::min(*durable, record.from_index->value - 1);
      if (stored) stored = std::min(*stored, record.from_index->value - 1);
      if (!record.last) last = record.from_index->value - 1;
      break;
    case FactKind::kDurable:
      if (record.last) stored = durable = record.last->value;
      break;
    case FactKind::kSnapshot:
      if (!record.index) break;
      snapshot_index = record.index->value;
      snapshot_term = record.entry_term.value_or(raft::Term{});
      log.compact_to(snapshot_index);
      break;
    default:
      break;
  }
}

sim::NodeView TraceNode::view(raft::NodeId id) {
  sim::NodeView out;
  out.id = id;
  out.state = state;
  out.role = role.value_or(RoleName::kNone);
  out.role_since = role_since;
  out.term = term;
  out.vote = vote.value_or(raft::NodeId{});
  out.commit.value = commit.value_or(0);
  out.applied.value = applied.value_or(0);
  out.durable.value = durable.value_or(0);
  out.first.value = log.empty() ? std::max<std::uint64_t>(1, snapshot_index + 1) : log.first();
  out.last.value = std::max(last.value_or(0), log.empty() ? snapshot_index : log.last());
  // If the trace reported a lower last index, ignore the entries after it.
  if (last && !log.empty() && log.last() > *last) out.last.value = *last;
  out.snapshot_index.value = snapshot_index;
  out.snapshot_term = snapshot_term;
  out.log = &log;
  static const kv::Rows no_rows;
  out.rows = &no_rows;
  out.unknown.term = !has_term;
  out.unknown.role = !role;
  out.unknown.vote = !vote;
  out.unknown.leader = true;
  out.unknown.commit = !commit;
  out.unknown.applied = !applied;
  out.unknown.durable = !durable;
  out.unknown.last = !last && log.empty();
  out.unknown.disk = true;
  return out;
}

Knowledge TraceNode::knowledge(raft::NodeId id) {
  Knowledge out{view(id), std::nullopt};
  out.node.log = nullptr;
  if (const raft::EntryPtr entry = log.entry(out.node.last)) {
    if (entry->term.value > 0) out.last_term = entry->term;
  } else if (snapshot_term.value > 0 && out.node.last.value == snapshot_index) {
    out.last_term = snapshot_term;
  }
  return out;
}

}  // namespace explain
