#include "app/simulation/analysis/clients.h"
#include <set>

namespace analysis {
namespace {

// Follows the latest message between the two since the request began, from the fact `after` on.
Leg leg_between(const Moment& moment, const sim::RequestView& request, sim::Endpoint from,
                sim::Endpoint to, std::uint64_t after) {
  const auto is_on_link = [&](const auto& one) { return one.from == from && one.to == to; };
  Leg leg;
  leg.sent = moment.latest(
      [&](const Fact& fact) {
        return fact.kind == FactKind::kSend && is_on_link(fact) && fact.event >= request.call_event;
      },
      after);
  if (leg.sent == nullptr) return leg;
  std::set<std::uint64_t> copies{leg.sent->message};
  for (auto fact = fact_after(moment.facts, leg.sent->id); fact != moment.facts.end(); ++fact) {
    if (fact->kind == FactKind::kDuplicate && fact->cause == leg.sent->id)
      copies.insert(fact->message);
    if (!is_on_link(*fact) || !copies.contains(fact->message)) continue;
    if (fact->kind == FactKind::kReceive && leg.arrived == nullptr) leg.arrived = &*fact;
    if (fact->kind == FactKind::kDrop && leg.lost == nullptr) leg.lost = &*fact;
  }
  leg.in_flight =
      moment.message([&](const sim::MessageView& one) { return copies.contains(one.id); });
  return leg;
}

}  // namespace

std::optional<Wait> wait_of(const ClusterView& view, const sim::RequestView& request) {
  if (request.outcome != sim::Outcome::kPending) return std::nullopt;
  const std::uint64_t later_timeouts = sim::kMaxTimeouts - request.timeouts - 1;
  if (request.request.via == raft::kNoNode)
    return Wait{request.timer, request.backing_off || later_timeouts > 0};
  return Wait{request.timer + sim::Duration{later_timeouts * view.config.client_timeout.millis}};
}

const sim::RequestView* request_of(const ClusterView& view, std::uint64_t client,
                                   std::uint64_t sequence) {
  for (std::size_t i = view.requests.size(); client != 0 && i-- > 0;) {
    const sim::RequestView& request = view.requests[i];
    if (request.client == client && request.sequence <= sequence)
      return request.sequence == sequence ? &request : nullptr;
  }
  return nullptr;
}

Attempt attempt_of(const Moment& moment, const sim::RequestView& request) {
  const sim::Endpoint client{{}, request.client}, server{request.asked};
  const auto is_copied = [&](const Fact& fact) {
    return fact.kind == FactKind::kDuplicate && fact.event >= request.call_event &&
           (fact.from == client || fact.to == client);
  };
  Attempt attempt;
  attempt.is_only_one = request.request.via != raft::kNoNode && moment.latest(is_copied) == nullptr;
  attempt.request = leg_between(moment, request, client, server, 0);
  const Fact* received = attempt.request.arrived;
  if (received == nullptr) return attempt;
  attempt.answer = leg_between(moment, request, server, client, received->id);
  // An answer that has arrived and has not moved the client was for an earlier attempt.
  if (attempt.answer.arrived != nullptr && !request.backing_off) attempt.answer = {};
  for (auto fact = fact_after(moment.facts, received->id); fact != moment.facts.end(); ++fact) {
    if (fact->node != request.asked) continue;
    if (fact->kind == FactKind::kCrash) attempt.crashed = &*fact;
    if (fact->kind == FactKind::kAppend && fact->cause == received->id) attempt.appended = &*fact;
  }
  return attempt;
}

}  // namespace analysis
