#include "app/simulation/analysis/moment.h"

namespace analysis {

const Fact* Moment::latest(const std::function<bool(const Fact&)>& fits, std::uint64_t from) const {
  for (auto fact = facts.rbegin(); fact != facts.rend() && fact->id >= from; ++fact) {
    if (fits(*fact)) return &*fact;
  }
  return nullptr;
}

const Fact* Moment::latest(NodeId node, FactKind kind) const {
  return latest([&](const Fact& fact) { return fact.node == node && fact.kind == kind; });
}

const sim::MessageView* Moment::message(
    const std::function<bool(const sim::MessageView&)>& fits) const {
  const sim::MessageView* first = nullptr;
  for (const sim::MessageView& one : view.messages) {
    if (!fits(one)) continue;
    if (first == nullptr || (one.due && (!first->due || *one.due < *first->due))) first = &one;
  }
  return first;
}

bool goes(const sim::MessageView& message, NodeId from, NodeId to) {
  return message.from.node == from && message.to.node == to;
}

bool goes(const Fact& fact, NodeId from, NodeId to) {
  return fact.from.node == from && fact.to.node == to;
}

const Fact* arrival_behind(const Moment& moment, const Fact& fact) {
  const Fact* arrival = arrival_before(moment.facts, fact.id);
  return arrival != nullptr && arrival->event == fact.event ? arrival : nullptr;
}

}  // namespace analysis
