#include "app/explaining/step/delivery.h"

#include <variant>

#include "kv/server.h"
#include "raft/raft.h"

namespace step {

Delivery::Delivery(const sim::Cluster& before, const sim::MessageView& message)
    : Trial(before, message), id_(message.id), to_(message.to.node) {
  copy().watch(this);
}

void Delivery::await_reply() {
  handles_ = false;
  Trial::await_reply(stores_chunk_);
}

std::vector<decisions::Decision> Delivery::take_decisions() {
  const sim::ClusterView view = copy().view();
  recorder_.end(copy().position(), &view);
  std::vector<decisions::Decision> all = recorder_.event().decisions;
  std::erase_if(all, [this](const decisions::Decision& one) {
    return one.who.node != to_ || (std::holds_alternative<decisions::WorldRule>(one.rule) &&
                                   one.rank() < decisions::Rank::kFault);
  });
  return all;
}

void Delivery::on_fact(const sim::Fact& fact) {
  // A node that resumes takes all waiting messages in one event.
  if (fact.kind == sim::FactKind::kReceive) handles_ = fact.message == id_;
  Trial::on_fact(fact);
  if (stores_chunk_ || (end() != nullptr && fact.event == end()->event)) recorder_.on_fact(fact);
}

template <class Check>
void Delivery::add(const Check& check, const raft::MistakeSet& mistakes) {
  const decisions::Seen seen = decisions::seen_by(check);
  rules_.push_back({&info_of(check.rule, seen.dialect), check.answer, seen});
  for (const raft::Mistake mistake : mistakes.list()) {
    if (rule_broken_by(mistake) == AnyRule(check.rule)) rules_.back().mistake = mistake;
  }
  recorder_.of(to_).checked(check);
}

void Delivery::checked(const raft::RuleCheck& check) {
  const bool of_snapshot =
      check.rule >= raft::Rule::kSnapshotOld && check.rule <= raft::Rule::kInstallsSnapshot;
  if (check.core.config().id == to_ && (handles_ || (stores_chunk_ && of_snapshot)))
    add(check, check.core.config().mistakes);
}

void Delivery::checked(const kv::RuleCheck& check) {
  const kv::Core& core = check.server.raft();
  if (end() == nullptr || core.id() != to_) return;
  const bool of_disk = check.rule == kv::Rule::kDiskFull || check.rule == kv::Rule::kDiskFails;
  const bool at_once = copy().position().events == end()->event;
  const bool of_snapshot = stores_chunk_ && check.rule == kv::Rule::kSnapshotDamaged;
  const bool of_chunk = handles_ && check.rule >= kv::Rule::kChunkDamaged;
  if (!of_chunk && !of_snapshot && !(of_disk && at_once && check.answer)) return;
  add(check, core.mistakes());
  stores_chunk_ = stores_chunk_ || check.rule == kv::Rule::kStoresChunk;
}

}  // namespace step
