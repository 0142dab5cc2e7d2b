// Messages that a move has sent fly to where they wait, so that one sees who answers what.
#pragma once

#include <cstdint>
#include <map>
#include <set>

#include "app/simulation/cluster/view.h"

namespace ui {

class Departures {
 public:
  // How far each message has flown that was sent a moment ago, from 0 to 1; `now` in seconds.
  // `jumps`: they are there at once.
  std::map<std::uint64_t, float> follow(const sim::ClusterView& view, double now, bool jumps);
  bool moving() const { return !flying_.empty(); }

 private:
  std::set<std::uint64_t> flying_, known_;
  std::uint64_t event_ = 0;  // of the view before
  double begun_ = 0;
};

}  // namespace ui
