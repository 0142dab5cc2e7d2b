// Finds out whether a goal is reached if nobody does anything more: time passes on a copy of the
// cluster, and the run itself stands still.
#pragma once

#include <deque>
#include <functional>
#include <optional>

#include "app/simulation/cluster/cluster.h"
#include "app/simulation/scenario/predicate.h"

namespace lesson {

struct Commands;

// Whether they only let time pass, or look.
bool only_waits(const Commands& commands);

class TimeAlone : private sim::FactSink {
 public:
  // The goal counts as reached if it comes true within `patience`.
  TimeAlone(const sim::Cluster& now, scenario::Predicate goal, sim::Duration patience);
  TimeAlone(const TimeAlone&) = delete;
  TimeAlone& operator=(const TimeAlone&) = delete;

  // Goes on as long as `more` holds; true: the answer is known.
  bool look_ahead(const std::function<bool()>& more);
  const sim::Position& from() const { return from_; }
  // Behind which event the goal holds; nullopt: behind none.
  const std::optional<sim::Position>& reached() const { return reached_; }
  // What happens up to there.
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
