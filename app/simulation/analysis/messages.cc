#include "app/simulation/analysis/messages.h"

#include "app/simulation/analysis/entries.h"

#include <algorithm>

#include "app/simulation/analysis/reach.h"

namespace analysis {

Course course_of(const ClusterView& view, const sim::MessageView& message) {
  if (message.unwritten) return Course::kUnsent;
  if (!message.due || (*message.due >= message.sent + kUntilDelivered && !message.at_receiver))
    return Course::kHeld;
  const sim::LinkView* link = link_of(view, message.from, message.to);
  if (!message.at_receiver && link != nullptr && link->cut) return Course::kLostAtCut;
  if (message.fate == sim::Fate::kLostOnWay) return Course::kLostOnWay;
  const NodeView* receiver = view.node(message.to.node);
  if (receiver == nullptr || is_up(*receiver)) return Course::kArrives;
  return receiver->state == sim::NodeState::kPaused ? Course::kWaitsForResume
                                                    : Course::kLostAtReceiver;
}

std::vector<const sim::MessageView*> in_order_of_arrival(const ClusterView& view) {
  std::vector<const sim::MessageView*> order;
  for (const sim::MessageView& message : view.messages) order.push_back(&message);
  std::stable_sort(order.begin(), order.end(),
                   [](const sim::MessageView* a, const sim::MessageView* b) {
                     if (!a->due || !b->due) return a->due.has_value() && !b->due.has_value();
                     return *a->due < *b->due;
                   });
  return order;
}

bool does_not_fit(const ClusterView& view, const sim::MessageView& message) {
  const sim::NodeView* receiver = view.node(message.to.node);
  if (message.type != "append" || message.message == nullptr || receiver == nullptr ||
      receiver->unknown.last || receiver->unknown.commit || message.term < receiver->term)
    return false;
  const raft::Index previous = message.message->index;
  if (previous > receiver->last) return true;
  const raft::Term there = term_in_log(*receiver, previous);
  return previous > receiver->commit && there.value != 0 && there != message.message->log_term;
}

bool changes_office(const ClusterView& view, const sim::MessageView& message) {
  const sim::NodeView* receiver = view.node(message.to.node);
  if (receiver == nullptr || receiver->state != sim::NodeState::kUp || receiver->unknown.term ||
      receiver->unknown.role || is_vote_type(message.type) || is_lost(course_of(view, message)))
    return false;
  const bool campaigns =
      receiver->role == sim::RoleName::kCandidate || receiver->role == sim::RoleName::kPreCandidate;
  return message.term > receiver->term ||
         (campaigns && message.term == receiver->term && !is_reply_type(message.type));
}

float share_flown(const sim::MessageView& message, sim::Instant now) {
  if (!message.due || *message.due <= message.sent) return 1;
  const auto done = static_cast<float>(now.millis - std::min(now.millis, message.sent.millis));
  return std::min(1.0F, done / static_cast<float>((*message.due - message.sent).millis));
}

sim::MessageView message_of(const Fact& fact) {
  sim::MessageView message;
  message.id = fact.message;
  message.type = fact.message_type;
  message.from = fact.from;
  message.to = fact.to;
  message.message = fact.content.get();
  message.chunk = fact.chunk;
  message.chunks = fact.chunks;
  message.answer_unknown = fact.content == nullptr;
  if (fact.content != nullptr) message.term = fact.content->term;
  return message;
}

Losses losses_on(const Moment& moment, NodeId from, NodeId to) {
  Losses losses;
  for (auto fact = moment.facts.rbegin(); fact != moment.facts.rend(); ++fact) {
    if (fact->kind == FactKind::kRestart && fact->node == to) break;
    if (!goes(*fact, from, to)) continue;
    if (fact->kind == FactKind::kReceive) break;
    if (fact->kind == FactKind::kDrop && losses.count++ == 0) losses.newest = &*fact;
  }
  return losses;
}

}  // namespace analysis
