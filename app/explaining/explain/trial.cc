#include "app/explaining/explain/trial.h"

#include "app/simulation/analysis/facts.h"
#include "app/simulation/analysis/messages.h"

namespace explain {

Trial::Trial(const sim::Cluster& before, const sim::MessageView& message)
    : id_(message.id), receiver_(message.to.node), copy_(before.clone()) {
  copy_.set_fact_sink(this);
}

void Trial::await_reply(bool all_writes) {
  constexpr int kMostWrites = 64;
  if (end() == nullptr || analysis::is_reply_type(end()->message_type)) return;
  for (int writes = 0; writes < kMostWrites && (all_writes || reply() == nullptr); ++writes) {
    if (!copy_.execute(sim::Sync{receiver_})) break;
  }
}

const sim::Fact* Trial::reply() const {
  return end() == nullptr ? nullptr : reply_to(facts_, *end());
}

void Trial::on_fact(const sim::Fact& fact) {
  const bool ends = fact.kind == sim::FactKind::kReceive || fact.kind == sim::FactKind::kDrop;
  if (!facts_.empty() || (ends && fact.message == id_)) facts_.push_back(fact);
}

const sim::Fact* reply_to(const std::deque<sim::Fact>& facts, const sim::Fact& arrival) {
  if (analysis::is_reply_type(arrival.message_type)) return nullptr;
  for (auto fact = analysis::fact_after(facts, arrival.id); fact != facts.end(); ++fact) {
    if (fact->kind != sim::FactKind::kSend || fact->from != arrival.to ||
        fact->to != arrival.from || !analysis::is_reply_type(fact->message_type))
      continue;
    const sim::Fact* cause = analysis::arrival_before(facts, fact->cause);
    if (cause != nullptr && cause->id == arrival.id) return &*fact;
  }
  return nullptr;
}

}  // namespace explain
