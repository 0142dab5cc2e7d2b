// Animates each new message from its sender to its place in the picture. This shows the user which
// node replies to which message.
#pragma once

#include <cstdint>
#include <map>
#include <set>

#include "app/simulation/cluster/view.h"

namespace scene {

class Departures {
 public:
  // Returns the progress of each flying message, from 0 to 1. `now` is in seconds. If `jumps` is
  // true, there is no animation.
  std::map<std::uint64_t, float> follow(const sim::ClusterView& view, double now, bool jumps);
  bool moving() const { return !flying_.empty(); }

 private:
  std::set<std::uint64_t> flying_, known_;
  std::uint64_t event_ = 0;  // event count of the previous view
  double begun_ = 0;
};

}  // namespace scene
