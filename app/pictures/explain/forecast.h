// What a receiver will make of a message that is under way, as things stand: each step with its
// reason. It is tried out, on a copy of the cluster, or on a core that is made of what a trace
// tells.
#pragma once

#include <cstdint>
#include <vector>

#include "app/simulation/cluster/cluster.h"
#include "app/simulation/cluster/view.h"
#include "app/support/words/narrate.h"

namespace explain {

struct Forecast {
  enum class Answer : std::uint8_t { kNone, kYes, kNo };
  std::vector<words::Narration> steps;
  Answer answer = Answer::kNone;
  bool appends = false;      // entries enter its log
  bool truncates = false;    // entries leave it
  std::uint64_t commit = 0;  // its commit index afterwards, if it rises; else 0
  bool sure = true;          // false: it is not known; the steps say why
};

Forecast forecast(const sim::Cluster& cluster, const sim::MessageView& message);
// Of somebody else's run: what Raft's rules make of the message, if all that they need is told.
Forecast forecast(const sim::ClusterView& told, const sim::MessageView& message);

// Keeps the last forecast, since whoever points at a message asks in every frame.
class Forecasts {
 public:
  const Forecast& of(const sim::Cluster& cluster, const sim::MessageView& message);

 private:
  sim::Cluster::Moment moment_;
  std::uint64_t message_ = 0;
  Forecast kept_;
};

}  // namespace explain
