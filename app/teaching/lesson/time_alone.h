// Finds out whether waiting is enough to reach a goal. Time passes on a copy of the cluster, so the
// run itself does not change.
#pragma once

#include <deque>
#include <functional>
#include <optional>

#include "app/simulation/cluster/cluster.h"
#include "app/simulation/scenario/predicate.h"

namespace lesson {

struct Commands;

// True if the block sends no command to the cluster.
bool only_waits(const Commands& commands);

class TimeAlone : private sim::FactSink {
 public:
  // The goal counts as reached if it comes true within `patience`.
  TimeAlone(const sim::Cluster& now, scenario::Predicate goal, sim::Duration patience);
  TimeAlone(const TimeAlone&) = delete;
  TimeAlone& operator=(const TimeAlone&) = delete;

  // Simulates while `more` returns true. Returns true once the result is known.
  bool look_ahead(const std::function<bool()>& more);
  const sim::Position& from() const { return from_; }
  // The event after which the goal holds, or nullopt.
  const std::optional<sim::Position>& reached() const { return reached_; }
  // The facts that the copy has reported so far. They end at reached() if the goal was reached.
  const std::deque<sim::Fact>& facts() const { return facts_; }

 private:
  void on_fact(const sim::Fact& fact) override { facts_.push_back(fact); }

  sim::Cluster copy_;
  scenario::Predicate goal_;
  sim::Position from_;
  sim::Instant end_;
  std::optional<sim::Position> reached_;
  std::deque<sim::Fact> facts_;
};

}  // namespace lesson
