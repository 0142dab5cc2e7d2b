// A real cluster under random faults and requests, with all checks on.
#pragma once

#include <gtest/gtest.h>

#include "app/checking/readers/trace_write.h"
#include "app/simulation/checks/checker_set.h"
#include "app/simulation/cluster/cluster.h"
#include "raft/rng.h"

namespace random_acts {

class Watch : public sim::FactSink {
 public:
  void on_fact(const sim::Fact& fact) override {
    checkers.on_fact(fact);
    if (traced) trace += check::write_trace(fact) + "\n";
    ++facts;
  }
  check::CheckerSet checkers;
  bool traced = false;
  std::string trace;
  std::uint64_t facts = 0;
};

inline sim::Cluster boot(std::uint64_t seed) {
  sim::ClusterConfig config;
  config.seed = seed;
  auto cluster = sim::Cluster::boot(config);
  EXPECT_TRUE(cluster) << cluster.error().message;
  return *std::move(cluster);
}

// What is done besides the usual.
struct Acts {
  sim::ReadMode read = sim::ReadMode::kDefault;
  bool pauses = true;  // of a lease a paused node knows nothing
  bool changes = false;
};

inline raft::ConfChange random_change(raft::Rng& rng) {
  using raft::ConfChangeType;
  constexpr ConfChangeType kTypes[] = {ConfChangeType::kAddNode, ConfChangeType::kAddNode,
                                       ConfChangeType::kRemoveNode, ConfChangeType::kAddLearner};
  raft::ConfChange change;
  const std::uint64_t some = rng.below(4);  // none: leaves a joint configuration
  for (std::uint64_t i = 0; i < some; ++i) {
    const ConfChangeType type = kTypes[rng.below(4)];
    change.changes.push_back({type, {1 + rng.below(7)}});
  }
  change.transition = static_cast<raft::ConfTransition>(rng.below(3));
  return change;
}

// One random act; what cannot be done at the moment is not done.
inline void act_at_random(sim::Cluster& cluster, raft::Rng& rng, std::uint64_t& values,
                          const Acts& acts = {}) {
  const sim::NodeId node{1 + rng.below(5)};
  if (acts.changes && rng.chance(1, 8)) {
    const raft::ConfChange change = random_change(rng);
    (void)cluster.execute(sim::Change{change, false});
    return;
  }
  switch (rng.below(36)) {
    case 0:
      (void)cluster.execute(sim::Crash{node});
      return;
    case 1:
    case 2:
      (void)cluster.execute(sim::Restart{node});
      return;
    case 3: {
      const sim::NodeId other{1 + node.value % 5};
      (void)cluster.execute(sim::Partition{{{node, other}}});
      return;
    }
    case 4:
      (void)cluster.execute(sim::Heal{});
      return;
    case 5:
      if (!acts.pauses) return;
      (void)cluster.execute(rng.chance(1, 2) ? sim::Command(sim::Pause{node})
                                             : sim::Command(sim::Resume{node}));
      return;
    default:
      break;
  }
  sim::Request request;
  request.key = "k" + std::to_string(rng.below(3));
  request.value = "v" + std::to_string(++values);
  const std::uint64_t kind = rng.below(5);
  request.operation = kind == 0   ? sim::Operation::kGet
                      : kind == 1 ? sim::Operation::kAppend
                      : kind == 2 ? sim::Operation::kCas
                      : kind == 3 ? sim::Operation::kDelete
                                  : sim::Operation::kPut;
  if (kind == 2) request.expect = "v" + std::to_string(rng.below(values) + 1);
  if (kind == 0) request.read = acts.read;
  request.client = 1 + rng.below(6);
  (void)cluster.execute(request);
}

inline void run(sim::Cluster& cluster, Watch& watch, std::uint64_t until) {
  while (cluster.has_next() && cluster.next_instant().millis < until) {
    cluster.step();
    watch.checkers.after_event(cluster.view());
  }
  cluster.advance_clock({until});
}

}  // namespace random_acts
