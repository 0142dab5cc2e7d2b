#include "app/export/vector_clocks.h"

#include <algorithm>

#include "app/support/characters/json_writer.h"
#include "raft/node_name.h"

namespace exporter {

std::string VectorClocks::host(const sim::Fact& fact) {
  // A duplicate is made by the network, which has no clock.
  if (fact.kind == sim::FactKind::kDuplicate) return {};
  if (fact.node.value != 0) return raft::node_name(fact.node);
  if (fact.client != 0) return "c" + std::to_string(fact.client);
  return {};
}

std::string VectorClocks::count(const sim::Fact& fact) {
  using sim::FactKind;
  // Find the clock that the message carries. For a received, lost or duplicated message, `cause` is
  // the id of the fact that sent it.
  const auto carried = sent_.find(fact.cause);
  const bool ends = fact.kind == FactKind::kReceive || fact.kind == FactKind::kDrop;
  if (fact.kind == FactKind::kDuplicate && carried != sent_.end()) {
    const Clock copy = carried->second;
    sent_[fact.id] = copy;
  }
  const std::string name = host(fact);
  std::string out;
  if (!name.empty()) {
    Clock& clock = clocks_[name];
    if (fact.kind == FactKind::kReceive && carried != sent_.end()) {
      for (const auto& [place, count] : carried->second) {
        std::uint64_t& mine = clock[place];
        mine = std::max(mine, count);
      }
    }
    ++clock[name];
    if (fact.kind == FactKind::kSend) sent_[fact.id] = clock;
    json::Object counts;
    for (const auto& [place, count] : clock) counts.add(place, count);
    out = counts.text();
  }
  if (ends && carried != sent_.end()) sent_.erase(carried);
  return out;
}

}  // namespace exporter
