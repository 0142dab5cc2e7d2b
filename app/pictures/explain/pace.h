// How a stretch of a run is shown so that one can follow it: quiet time passes quickly, and
// whatever is worth a sentence gets a moment of its own, also where all of it happens at one
// instant.
#pragma once

#include <deque>
#include <vector>

#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/time.h"

namespace explain {

class Pace {
 public:
  // The shortest and the longest time that a stretch takes in which something is to be seen.
  static constexpr double kLeast = 2, kMost = 6;

  // `facts`: those of the stretch, oldest first; others are left out.
  Pace(const std::deque<sim::Fact>& facts, const sim::Position& from, const sim::Position& to);

  // 0: there is nothing to be seen.
  double seconds() const { return keys_.back().second; }
  // Where the run stands so long after the stretch began: never further back than before.
  sim::Position at(double second) const;
  const sim::Position& end() const { return keys_.back().at; }

 private:
  // Between two of them time passes evenly; the events of one have happened once it is reached.
  struct Key {
    double second = 0;
    sim::Position at;
  };
  void lay(const std::deque<sim::Fact>& facts, const sim::Position& from, const sim::Position& to,
           int least_weight);
  void stay(double seconds);
  void pass(const sim::Position& to);

  std::vector<Key> keys_;
};

}  // namespace explain
