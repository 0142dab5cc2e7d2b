// When the network is partitioned, moves the nodes smoothly into groups, so that the user sees
// which nodes were separated.
#pragma once

#include <map>
#include <vector>

#include "app/pictures/desk_picture/ring.h"

namespace scene {

class Drift {
 public:
  // Replaces the nodes' final positions in `to` with their animated positions at time `now`, in
  // seconds. If `jumps` is true, there is no animation.
  void follow(RingLayout& to, double now, bool jumps);
  bool moving() const { return share_ < 1; }

 private:
  using Places = std::map<raft::NodeId, Point>;
  std::vector<std::vector<raft::NodeId>> groups_;
  Places from_, shown_;
  double begun_ = 0;
  float share_ = 1;
};

}  // namespace scene
