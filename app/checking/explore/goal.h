// Whether a predicate of the scenario language holds in a world of a search.
#pragma once

#include <memory>
#include <unordered_map>

#include "app/checking/explore/world.h"
#include "app/simulation/cluster/view.h"
#include "app/simulation/scenario/predicate.h"

namespace explore {

class Goal {
 public:
  // REQUIRES: check_goal(predicate).
  Goal(const scenario::Predicate& predicate, const Atlas& atlas, std::uint64_t nodes);
  ~Goal();
  Goal(const Goal&) = delete;
  Goal& operator=(const Goal&) = delete;
  bool holds(const World& world);

 private:
  struct Look;  // at a member
  const Look& look_at(MemberNumber member);

  const scenario::Predicate& predicate_;
  const Atlas& atlas_;
  std::unordered_map<MemberNumber, std::unique_ptr<const Look>> looks_;
  sim::ClusterView view_;
};

}  // namespace explore
