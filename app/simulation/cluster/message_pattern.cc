#include "app/simulation/cluster/message_pattern.h"

#include "raft/types.h"

namespace sim {

using words::phrase;
using words::Phrase;

bool MessagePattern::matches(std::string_view its_type, Endpoint its_from, Endpoint its_to) const {
  const auto fits = [](Endpoint asked, Endpoint is) { return asked == Endpoint{} || asked == is; };
  const auto is_snapshot = [](std::string_view name) {
    return name == "snapshot" || name == "snapshot-chunk";
  };
  return (type == its_type || (is_snapshot(type) && is_snapshot(its_type))) &&
         fits(from, its_from) && fits(to, its_to);
}

Phrase MessagePattern::why_impossible() const {
  if (type == "request") {
    const bool fits = from.node == raft::kNoNode && to.client == 0;
    return fits ? Phrase() : phrase("a request goes from a client to a node, as in c1->n1");
  }
  if (type == "reply") {
    const bool fits = from.client == 0 && to.node == raft::kNoNode;
    return fits ? Phrase() : phrase("a reply goes from a node to a client, as in n1->c1");
  }
  if (from.client != 0 || to.client != 0) {
    return phrase("a client has only messages of the types request and reply");
  }
  if (from == to && from != Endpoint{}) return phrase("a node sends no message to itself");
  if (type == "transfer") {
    return phrase("the command transfer goes straight to the leader, which then sends timeout-now");
  }
  return {};
}

}  // namespace sim
