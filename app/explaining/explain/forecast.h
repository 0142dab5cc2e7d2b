// Predicts what the receiver of a message in flight would do with it now, step by step and with
// reasons. It delivers the message to a copy of the cluster, or to a core rebuilt from a trace.
#pragma once

#include <cstdint>
#include <vector>

#include "app/simulation/cluster/cluster.h"
#include "app/simulation/cluster/view.h"
#include "app/simulation/teller/narrate.h"

namespace explain {

struct Forecast {
  enum class Answer : std::uint8_t { kNone, kYes, kNo };
  std::vector<words::Narration> steps;
  Answer answer = Answer::kNone;
  bool appends = false;      // the receiver appends entries
  bool truncates = false;    // the receiver removes entries
  std::uint64_t commit = 0;  // its new commit index; 0 if unchanged
  bool sure = true;          // false: the outcome is unknown, and the steps say why
};

Forecast forecast(const sim::Cluster& cluster, const sim::MessageView& message);
// For a trace: predicts by Raft's rules, if the trace has all the data that they need. `watcher`
// sees these rules. If the trace omits vote, leader or commit index, it sees them for one possible
// value.
Forecast forecast(const sim::ClusterView& told, const sim::MessageView& message,
                  raft::RuleWatcher* watcher = nullptr);

// Caches the last forecast, because a panel asks for it in every frame.
class Forecasts {
 public:
  const Forecast& of(const sim::Cluster& cluster, const sim::MessageView& message);

 private:
  sim::Cluster::Moment moment_;
  std::uint64_t message_ = 0;
  Forecast kept_;
};

}  // namespace explain
