// Evaluates a predicate of the scenario language in one state (World) of the search.
#pragma once

#include <memory>
#include <unordered_map>

#include "app/checking/explore/world.h"
#include "app/simulation/cluster/view.h"
#include "app/simulation/scenario/predicate.h"

namespace explore {

class Goal {
 public:
  // REQUIRES: check_goal(predicate) succeeds.
  Goal(const scenario::Predicate& predicate, const Atlas& atlas, std::uint64_t nodes);
  ~Goal();
  Goal(const Goal&) = delete;
  Goal& operator=(const Goal&) = delete;
  bool holds(const World& world);

 private:
  struct Look;  // the cached view of one member state
  const Look& look_at(MemberNumber member);

  const scenario::Predicate& predicate_;
  const Atlas& atlas_;
  std::unordered_map<MemberNumber, std::unique_ptr<const Look>> looks_;
  sim::ClusterView view_;
};

}  // namespace explore
