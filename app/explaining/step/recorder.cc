#include <algorithm>
#include <utility>

#include "app/explaining/step/parts.h"
#include "raft/raft.h"
#include "storage/sim_disk.h"

namespace step {
namespace {

When open_if(bool needed) { return {needed ? When::Kind::kNotSoon : When::Kind::kNotNeeded}; }

bool is_open(const When& when) { return when.kind == When::Kind::kNotSoon; }

// A snapshot leaves in chunks.
bool sends_one_of(const sim::Fact& fact, const std::vector<raft::Message>& messages) {
  return fact.kind == sim::FactKind::kSend &&
         std::any_of(messages.begin(), messages.end(), [&](const raft::Message& message) {
           const bool same = fact.content ? fact.content->type == message.type
                                          : fact.chunks > 0 && message.snapshot;
           return same && fact.to.node == message.to;
         });
}

TakenReady::Pause pause_of(const raft::Raft& leader, const raft::Progress& follower) {
  using enum TakenReady::Pause;
  if (follower.state == raft::ProgressState::kSnapshot) return kSnapshot;
  if (follower.next < leader.log().first_index()) return kSnapshot;
  if (leader.config().dialect == raft::Dialect::kFigure2) return kReply;
  return follower.state == raft::ProgressState::kProbe ? kProbe : kInflight;
}

}  // namespace

Recorder::Recorder(sim::Cluster& cluster, std::uint64_t end) : cluster_(cluster), end_(end) {
  cluster.watch(this);
  cluster.set_fact_sink(this);
}

sim::NodeWatcher& Recorder::of(raft::NodeId node) {
  return nodes_.try_emplace(node, *this, node).first->second;
}

void Recorder::close() { closed_ = true; }

void Recorder::settle(When& when, const sim::Position& at) const {
  if (is_open(when)) when = {at.events > end_ ? When::Kind::kExpected : When::Kind::kAt, at};
}

void Recorder::settle_write(raft::NodeId node, TakenReady& taken, const sim::Position& at) const {
  const storage::SimDisk& disk = cluster_.disk(node);
  if (is_open(taken.durable) && (disk.faults().lie || disk.has_lied())) taken.disk_lies = true;
  settle(taken.durable, at);
}

void Recorder::on_fact(const sim::Fact& fact) {
  using sim::FactKind;
  if (!closed_) facts_.push_back(fact);
  if (closed_ && (fact.kind == FactKind::kSend || fact.kind == FactKind::kDurable))
    later_.push_back(fact);
  const sim::Position at{fact.at, fact.event};
  if (fact.kind == FactKind::kReceive || fact.kind == FactKind::kDrop)
    ends_.try_emplace(fact.message, at, fact.kind == FactKind::kDrop);
  const auto node = nodes_.find(fact.node);
  if (node == nodes_.end()) return;
  for (TakenReady& taken : node->second.readies) {
    if (sends_one_of(fact, taken.ready.messages)) settle(taken.sent, at);
    // A node can still stop between the end of its write and sending.
    if (taken.round <= node->second.finished_round &&
        sends_one_of(fact, taken.ready.messages_after_sync))
      settle(taken.sent_after_sync, at);
    const auto& committed = taken.ready.committed_entries;
    if (fact.kind == FactKind::kApply && !committed.empty() &&
        fact.core.other_index >= committed.back()->index)
      settle(taken.applied, at);
    if (const auto* note = std::get_if<kv::Note>(&fact.detail);
        note != nullptr && note->kind == kv::NoteKind::kPlacedSnapshot && is_open(taken.applied) &&
        note->entry >= committed.back()->index)
      taken.applied = {When::Kind::kOvertaken, at};
    if (fact.kind != FactKind::kCrash && fact.kind != FactKind::kHalt) continue;
    for (When* part : taken.parts()) {
      if (is_open(*part)) *part = {When::Kind::kNever, at};
    }
  }
}

// A paused node learns of a finished write only when it resumes, so look at the disk itself.
void Recorder::expect(const sim::Due& due) {
  const auto node = nodes_.find({due.subject});
  if (due.phase != sim::Phase::kSync || node == nodes_.end()) return;
  for (TakenReady& taken : node->second.readies) {
    if (taken.round <= due.round)
      settle_write(node->first, taken, {cluster_.next_instant(), cluster_.position().events + 1});
  }
}

bool Recorder::waits() const {
  for (const auto& [id, node] : nodes_) {
    for (const TakenReady& taken : node.readies) {
      const auto times = taken.times();
      if (std::any_of(times.begin(), times.end(), is_open)) return true;
    }
  }
  return false;
}

std::optional<Link> Recorder::end_of(std::uint64_t message) const {
  const auto found = ends_.find(message);
  if (found == ends_.end()) return std::nullopt;
  const auto& [at, lost] = found->second;
  return end_link(at, lost, at.events > end_);
}

void Recorder::complete(NodeAccount& node, const raft::Message* input) const {
  const auto found = nodes_.find(node.node);
  if (found == nodes_.end()) return;
  node.rules = found->second.rules.finished(input);
  node.readies = found->second.readies;
  node.transactions = found->second.transactions;
}

void Recorder::Node::checked(const raft::RuleCheck& check) {
  if (!recorder.closed_) rules.add(check);
  if (check.rule == raft::Rule::kAppendsOwn) {
    for (const auto& [peer, progress] : check.core.progress()) {
      if (peer != id) pauses[peer] = pause_of(check.core, progress);
    }
  }
  // The core checks the first of these rules just before it moves `stabled`.
  if (check.rule == raft::Rule::kWriteOfOlderTerm) stabled = check.core.log().durable();
  if (check.rule != raft::Rule::kStable) return;
  for (TakenReady& taken : readies) {
    const bool ends_now = taken.reported.at.events == recorder.cluster_.position().events;
    if (ends_now && !taken.new_stabled && !taken.ready.entries.empty() &&
        taken.ready.id.last_index.value == check.subject.number)
      taken.new_stabled = {"stabled", Value::of(stabled), Value::of(check.subject.number)};
  }
}

void Recorder::Node::checked(const kv::RuleCheck& check) {
  using enum kv::Rule;
  if (!recorder.closed_) rules.add(check);
  if (readies.empty()) return;
  if (check.rule == kWrites || check.rule == kApplies || check.rule == kAppliesAgain)
    writing = Writing{stored_by(check.server), check.rule != kWrites};
  // The server checks this rule after each write.
  if (check.rule == kDiskFull && writing) end_write(check.server);
}

void Recorder::Node::end_write(const kv::Server& server) {
  const Writing ended = *std::exchange(writing, std::nullopt);
  if (ended.sql.empty()) return;
  const Stored after = stored_by(server);
  for (TakenReady& taken : readies) {
    std::optional<StoreWrite>& write = ended.applies ? taken.apply : taken.save;
    if (write || !is_open(ended.applies ? taken.applied : taken.durable)) continue;
    if (ended.applies && after.applied < taken.ready.committed_entries.back()->index) continue;
    write = StoreWrite{recorder.cluster_.position().events, ended.sql};
    describe(*write, ended.before, after, ended.applies ? nullptr : &taken.ready);
    if (ended.applies)
      taken.new_applied = {"applied", Value::of(ended.before.applied), Value::of(after.applied)};
  }
}

void Recorder::Node::took(const raft::Ready& ready, std::uint64_t round) {
  const bool empty = !ready.soft_state && !ready.hard_state && ready.read_states.empty() &&
                     ready.entries.empty() && !ready.snapshot && ready.committed_entries.empty() &&
                     ready.messages.empty() && ready.messages_after_sync.empty();
  if (recorder.closed_ || empty) return;
  readies.push_back({ready, round, open_if(ready.must_sync || ready.snapshot),
                     open_if(!ready.committed_entries.empty()), open_if(!ready.messages.empty()),
                     open_if(!ready.messages_after_sync.empty()),
                     recorder.cluster_.disk(id).faults().lie,
                     open_if(ready.must_sync || ready.snapshot)});
  if (ready.soft_state && ready.soft_state->role != raft::Role::kLeader) pauses.clear();
  for (const auto* messages : {&ready.messages, &ready.messages_after_sync}) {
    for (const raft::Message& message : *messages) {
      if (!message.entries.empty()) pauses.erase(message.to);
    }
  }
  for (const auto& [peer, pause] : std::exchange(pauses, {}))
    readies.back().paused[pause].push_back(peer);
}

void Recorder::Node::finished(std::uint64_t round) {
  finished_round = round;
  for (TakenReady& taken : readies) {
    if (taken.round != round) continue;
    recorder.settle_write(id, taken, recorder.cluster_.position());
    recorder.settle(taken.reported, recorder.cluster_.position());
  }
}

void Recorder::Node::ran(storage::Transaction transaction) {
  const std::vector<std::string>& sql = transaction.statements;
  if (writing && transaction.committed)
    writing->sql.insert(writing->sql.end(), sql.begin(), sql.end());
  if (!recorder.closed_) transactions.push_back(std::move(transaction));
}

}  // namespace step
