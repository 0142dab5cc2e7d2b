#include "app/explaining/step/delivery.h"

#include <algorithm>

#include "kv/server.h"
#include "raft/raft.h"

namespace step {

Delivery::Delivery(const sim::Cluster& before, const sim::MessageView& message)
    : Trial(before, message), id_(message.id), from_(message.from.node), to_(message.to.node) {
  copy().watch(this);
}

void Delivery::await_reply() {
  handles_ = false;
  Trial::await_reply(stores_chunk_);
}

const sim::Fact* Delivery::effect(sim::FactKind kind) const {
  for (const sim::Fact& fact : facts()) {
    // A node that resumes takes all waiting messages in one event.
    if (fact.event != end()->event || (fact.kind == sim::FactKind::kReceive && &fact != end()))
      break;
    if (fact.kind == kind && fact.node == to_) return &fact;
  }
  return nullptr;
}

void Delivery::on_fact(const sim::Fact& fact) {
  if (fact.kind == sim::FactKind::kReceive) handles_ = fact.message == id_;
  Trial::on_fact(fact);
}

SeenRule& Delivery::add(AnyRule rule, bool answer, const raft::MistakeSet& mistakes) {
  rules_.push_back({&info_of(rule), answer});
  for (const raft::Mistake mistake : mistakes.list()) {
    if (rule_broken_by(mistake) == rule) rules_.back().mistake = mistake;
  }
  return rules_.back();
}

void Delivery::checked(const raft::RuleCheck& check) {
  const raft::Raft& core = check.core;
  const bool of_snapshot =
      check.rule >= raft::Rule::kSnapshotOld && check.rule <= raft::Rule::kInstallsSnapshot;
  if (core.config().id != to_ || !(handles_ || (stores_chunk_ && of_snapshot))) return;
  const raft::RaftLog& log = core.log();
  SeenRule& seen = add(check.rule, check.answer, core.config().mistakes);
  seen.number = check.subject.number;
  seen.term = core.term();
  seen.commit = log.held_commit();
  seen.vote = core.vote();
  seen.leader = core.leader();
  seen.leads = core.role() == raft::Role::kLeader;
  seen.damaged = log.damaged();
  seen.last = log.last_index();
  seen.last_term = log.last_term();
  if (const raft::Message* message = check.subject.message)
    seen.term_there = log.term_or_zero(message->index);
  if (const raft::Progress* peer = find_progress(core.progress(), from_)) seen.next = peer->next;
  seen.votes = analysis::tally(core.members(), [&core](raft::NodeId voter) {
    return std::any_of(core.votes().begin(), core.votes().end(),
                       [voter](const auto& vote) { return vote.first == voter && vote.second; });
  });
}

void Delivery::checked(const kv::RuleCheck& check) {
  const kv::Core& core = check.server.raft();
  if (end() == nullptr || core.id() != to_) return;
  const bool of_disk = check.rule == kv::Rule::kDiskFull || check.rule == kv::Rule::kDiskFails;
  const bool at_once = copy().position().events == end()->event;
  const bool of_snapshot = stores_chunk_ && check.rule == kv::Rule::kSnapshotDamaged;
  const bool of_chunk = handles_ && check.rule >= kv::Rule::kChunkDamaged;
  if (!of_chunk && !of_snapshot && !(of_disk && at_once && check.answer)) return;
  SeenRule& seen = add(check.rule, check.answer, core.mistakes());
  seen.number = check.first;
  seen.term = core.term();
  seen.commit = core.commit();
  stores_chunk_ = stores_chunk_ || check.rule == kv::Rule::kStoresChunk;
}

}  // namespace step
