// Sets the playback speed for a part of a run, so that the user can follow it. Quiet periods pass
// quickly. Each notable event gets a short pause, even if several happen at the same instant.
#pragma once

#include <deque>
#include <vector>

#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/time.h"
#include "app/simulation/cluster/view.h"
#include "app/simulation/decisions/weight.h"

namespace explain {

class Pace {
 public:
  // The shortest and longest playback time in seconds, if anything notable happens.
  static constexpr double kLeast = 2, kMost = 6;

  // `facts` are sorted oldest first. Facts before `from` or after `to` are ignored.
  Pace(const std::deque<sim::Fact>& facts, const sim::Position& from, const sim::Position& to);

  // Pauses at each station but the last, and goes on to the next in at most `most` seconds.
  // REQUIRES: there is a station.
  Pace(const std::deque<sim::Fact>& facts, const std::vector<sim::Position>& stations, double most);

  // Stands still for this long before it begins.
  void wait_first(double seconds);
  // Jumps from `from` to `to` without taking time.
  void skip(const sim::Position& from, const sim::Position& to);

  // Returns the playback time, or 0 if there is nothing to see.
  double seconds() const { return keys_.back().second; }
  // Returns the run's position at this playback time. It never moves backwards.
  sim::Position at(double second) const;
  const sim::Position& end() const { return keys_.back().at; }

 private:
  // A key frame of the playback. Time passes evenly from one key frame to the next.
  struct Key {
    double second = 0;
    sim::Position at;
  };
  void lay(const std::deque<sim::Fact>& facts, const sim::Position& from, const sim::Position& to,
           decisions::Weight least);
  // Returns when the playback first reaches the position.
  double second_of(const sim::Position& at) const;
  void stay(double seconds);
  void pass(const sim::Position& to);

  std::vector<Key> keys_;
};

}  // namespace explain
