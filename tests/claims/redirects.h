// The claim that both `why` and Result make about a client that ignores a redirect.
#pragma once

#include <variant>

#include "tests/claims/record.h"

namespace claims {

// True if the reply comes from a node that followed `leader`, the client's last timeout was at that
// leader, and the client sends nothing in answer.
inline bool ignores_redirect(const Record& record, const Fact& reply, NodeId leader) {
  if (reply.kind != FactKind::kReceive || reply.to.client == 0) return false;
  const auto by_client = [&](const Fact& fact) {
    return fact.kind == FactKind::kSend && fact.from == reply.to;
  };
  const Fact* sent = record.first(0, reply.event, [&](const Fact& fact) {
    return fact.kind == FactKind::kSend && fact.message == reply.message;
  });
  const Fact* retry = record.last(0, reply.event, [&](const Fact& fact) {
    return by_client(fact) && std::holds_alternative<sim::TriesAgain>(fact.detail);
  });
  // A copy of a message has no sending of its own.
  return (sent == nullptr || record.node(sent->node, sent->event).leader == leader) &&
         retry != nullptr && std::get<sim::TriesAgain>(retry->detail).silent == leader &&
         record.first(reply.event, reply.event, by_client) == nullptr;
}

}  // namespace claims
