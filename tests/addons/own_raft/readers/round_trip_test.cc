// What a real cluster writes is read back whole.
#include "app/addons/own_raft/readers/history_file.h"
#include "app/addons/own_raft/readers/trace_file.h"
#include "tests/check/random_acts.h"

namespace random_acts {
namespace {

TEST(ClusterChecks, TheHistoryOfEachSeedIsReadBackWhole) {
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    sim::Cluster cluster = boot(seed);
    Watch watch;
    raft::Rng rng(seed, 77);
    std::uint64_t values = 1;
    for (std::uint64_t tick = 0; tick < 100; tick += 2) {
      run(cluster, watch, tick * 1000);
      act_at_random(cluster, rng, values);
    }
    const check::History history = check::history_of(cluster.view().requests);
    const auto again = check::read_history(check::write_history(history));
    ASSERT_TRUE(again) << again.error().message;
    EXPECT_EQ(*again, history);
  }
}

TEST(ClusterChecks, ATraceOfARunIsCheckedLikeTheRun) {
  bool snapshots = false;
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    sim::Cluster cluster = boot(seed);
    Watch watch;
    watch.traced = true;
    cluster.set_fact_sink(&watch);
    (void)cluster.execute(sim::SetNetwork{"lossy"});
    if (seed % 2 == 0) (void)cluster.execute(sim::SetOption{{}, "log-gc-count", "5"});
    raft::Rng rng(seed, 77);
    std::uint64_t values = 1;
    for (std::uint64_t tick = 0; tick < 160; tick += 2) {
      run(cluster, watch, tick * 1000);
      act_at_random(cluster, rng, values);
    }
    const auto trace = check::read_trace(watch.trace);
    ASSERT_TRUE(trace) << trace.error().message;
    EXPECT_EQ(trace->size(), watch.facts);
    snapshots = snapshots || watch.trace.find(R"("kind":"snapshot")") != std::string::npos;
    const auto report = check::check_trace(*trace);
    for (const auto& violation : report.violations) {
      ADD_FAILURE() << "seed " << seed << ": " << check::property_name(violation.property) << ": "
                    << violation.text.english() << " (fact " << violation.later.id << ")";
    }
    for (const auto& remark : report.remarks) ADD_FAILURE() << remark;
    EXPECT_GE(report.checked.size(), 8u);  // membership only where somebody restarts
  }
  EXPECT_TRUE(snapshots);
}

}  // namespace
}  // namespace random_acts
