#include "tests/claims/story/reading.h"

#include <algorithm>

namespace claims {

const Fact* Reading::fact(const std::function<bool(const Fact&)>& fits) const {
  return run->last(from.events + 1, to.events, fits);
}

bool Reading::deed(const std::function<bool(const Fact&)>& fits) const {
  const Fact* found = fact(fits);
  if (found == nullptr) return false;
  tells([&](const KnownRun::Given& given) {
    return run->first(given.event, given.event, fits) != nullptr;
  });
  names(found->node);
  return true;
}

bool Reading::tells(const std::function<bool(const KnownRun::Given&)>& fits) const {
  bool found = false;
  for (const KnownRun::Given& given : run->given()) {
    if (!has(given.event) || !fits(given)) continue;
    memory->told.insert(given.event);
    found = true;
  }
  return found;
}

std::size_t Reading::reach(NodeId id, Event at) const {
  return static_cast<std::size_t>(
      std::ranges::count_if(run->node(id, at).members.voters,
                            [&](NodeId voter) { return run->can_talk(id, voter, at); }));
}

std::size_t Reading::listeners(NodeId id) const {
  return static_cast<std::size_t>(std::ranges::count_if(node(id).members.voters, [&](NodeId voter) {
    return node(voter).runs() && run->gets_through(id, voter, now());
  }));
}

bool Reading::reaches_majority(NodeId id, Event at) const {
  return is_majority(run->node(id, at).members,
                     [&](NodeId voter) { return run->can_talk(id, voter, at); });
}

bool Reading::reaches(NodeId id, std::uint64_t count, std::uint64_t of) const {
  const raft::ConfState& members = node(id).members;
  return members.outgoing.empty() && members.voters.size() == of && reach(id, now()) == count &&
         listeners(id) == count;
}

const sim::RequestView& Reading::request() const {
  if (memory->request == nullptr) throw std::invalid_argument("no request has been named");
  return *memory->request;
}

bool is_split(const Reading& reading, std::uint64_t term) {
  std::vector<Event> starts;
  for (const Fact& fact : reading.run->facts()) {
    if (fact.kind != FactKind::kRole || fact.term.value != term || fact.event > reading.now())
      continue;
    if (fact.role == raft::Role::kLeader) return false;
    if (fact.role == raft::Role::kCandidate) starts.push_back(fact.event);
  }
  // A node may have stood before the boot, in the run that left its disk image.
  for (const NodeId id : reading.run->nodes(0)) {
    const NodeState& booted = reading.run->node(id, 0);
    if (booted.term == term && booted.vote == id) starts.push_back(0);
  }
  return starts.size() > 1 &&
         std::ranges::any_of(starts, [&](Event at) { return reading.run->can_elect(at); });
}

bool wins(const Reading& reading, NodeId node, std::uint64_t term) {
  return nullptr != reading.fact([&](const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.role == raft::Role::kLeader && fact.node == node &&
           fact.term.value == term;
  });
}

}  // namespace claims
