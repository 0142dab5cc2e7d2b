// Real clusters under faults: Raft is right, so no check may say otherwise.
#include <gtest/gtest.h>

#include "app/simulation/checks/checker_set.h"
#include "app/simulation/checks/history.h"
#include "app/simulation/checks/linearizability.h"
#include "app/simulation/cluster/cluster.h"
#include "raft/rng.h"
#include "tests/check/random_acts.h"

namespace {

using namespace random_acts;

void expect_clean(const check::CheckerSet& checkers, std::uint64_t seed) {
  for (const auto& violation : checkers.violations()) {
    ADD_FAILURE() << "seed " << seed << ", event " << violation.event << ": "
                  << check::property_name(violation.property) << ": " << violation.text.english()
                  << "; " << violation.earlier.text.english() << " / "
                  << violation.later.text.english();
  }
}

TEST(ClusterChecks, FortySeedsUnderFaultsBreakNothing) {
  std::uint64_t facts = 0;
  std::uint64_t answered = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    sim::Cluster cluster = boot(seed);
    Watch watch;
    cluster.set_fact_sink(&watch);
    (void)cluster.execute(sim::SetNetwork{seed % 2 == 0 ? "lossy" : "adversarial"});
    raft::Rng rng(seed, 77);
    std::uint64_t values = 1;
    for (std::uint64_t tick = 0; tick < 300; tick += 2) {
      run(cluster, watch, tick * 1000);
      act_at_random(cluster, rng, values);
      watch.checkers.after_event(cluster.view());
    }
    expect_clean(watch.checkers, seed);
    const auto view = cluster.view();
    const check::History history = check::history_of(view.requests);
    const auto report = check::check_linearizability(history);
    EXPECT_EQ(report.verdict, check::Verdict::kLinearizable)
        << "seed " << seed << report.text.english();
    facts += watch.facts;
    for (const auto& request : view.requests) answered += request.outcome == sim::Outcome::kOk;
  }
  EXPECT_GT(facts, 100000u);
  EXPECT_GT(answered, 300u);
}

// Plays a seed; returns how many reads were answered. Members that are in no majority any more may
// stand still for ever: of that liveness rightly says nothing.
std::uint64_t play(std::uint64_t seed, const Acts& acts, const std::vector<sim::SetOption>& options,
                   std::uint64_t* configurations = nullptr) {
  sim::Cluster cluster = boot(seed);
  Watch watch;
  cluster.set_fact_sink(&watch);
  for (const sim::SetOption& option : options) EXPECT_TRUE(cluster.execute(option));
  (void)cluster.execute(sim::SetNetwork{seed % 2 == 0 ? "lossy" : "lan"});
  raft::Rng rng(seed, 78);
  std::uint64_t values = 1;
  for (std::uint64_t tick = 0; tick < 300; tick += 2) {
    run(cluster, watch, tick * 1000);
    act_at_random(cluster, rng, values, acts);
    watch.checkers.after_event(cluster.view());
  }
  expect_clean(watch.checkers, seed);
  const auto view = cluster.view();
  const auto report = check::check_linearizability(check::history_of(view.requests));
  EXPECT_NE(report.verdict, check::Verdict::kNotLinearizable)
      << "seed " << seed << report.text.english();
  std::uint64_t reads = 0;
  for (const auto& request : view.requests) {
    reads += sim::is_read(request.request.operation) && request.outcome == sim::Outcome::kOk;
  }
  if (configurations != nullptr) {
    std::uint64_t most = 1;
    for (const auto& node : view.nodes) {
      for (raft::Index i = node.first; i <= node.applied; i = raft::next_index(i)) {
        *configurations += node.log->entry(i)->type != raft::EntryType::kNormal;
      }
      most = std::max(most, node.id.value);
    }
    EXPECT_GE(most, 5u);
  }
  return reads;
}

TEST(ClusterChecks, ReadsByIndexAndByLeaseUnderFaultsAreNeverStale) {
  for (const sim::ReadMode mode : {sim::ReadMode::kIndex, sim::ReadMode::kLease}) {
    std::uint64_t reads = 0;
    const bool lease = mode == sim::ReadMode::kLease;
    std::vector<sim::SetOption> options;
    if (lease) options.push_back({{}, "check-quorum", "on"});
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
      reads += play(seed, {mode, !lease, false}, options);
    }
    EXPECT_GT(reads, 100u);
  }
}

TEST(ClusterChecks, MembersThatComeAndGoUnderFaultsBreakNothing) {
  std::uint64_t configurations = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    play(seed, {sim::ReadMode::kDefault, true, true},
         {{{}, "log-gc-count", seed % 3 == 0 ? "5" : "0"}}, &configurations);
  }
  EXPECT_GT(configurations, 100u);
}

}  // namespace
