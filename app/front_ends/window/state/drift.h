// Nodes go where the islands of a cut network are, so that one sees who was parted from whom.
#pragma once

#include <map>
#include <vector>

#include "app/pictures/scene/ring.h"

namespace ui {

class Drift {
 public:
  // The places of `to` as they are drawn at `now`, in seconds. `jumps`: they are there at once.
  void follow(scene::RingLayout& to, double now, bool jumps);
  bool moving() const { return share_ < 1; }

 private:
  using Places = std::map<raft::NodeId, scene::Point>;
  std::vector<std::vector<raft::NodeId>> groups_;
  Places from_, shown_;
  double begun_ = 0;
  float share_ = 1;
};

}  // namespace ui
