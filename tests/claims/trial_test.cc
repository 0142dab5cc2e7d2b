// The trials, on runs whose answers are known, and the generator of untidy runs.
#include "tests/claims/trial.h"

#include <gtest/gtest.h>

#include "tests/claims/untidy.h"

namespace claims {
namespace {

session::Recording led_by_n1(const std::string& lines) {
  return run_of_text("nodes 3\nnetwork perfect\ncampaign n1\ntick 5\n" + lines + "\n").recording;
}
sim::Cluster tried_after(const std::string& lines) {
  return session::Session::replay(led_by_n1(lines))->cluster().clone();
}

TEST(ClaimsTrial, AnyObstacleStopsCommitsAndElections) {
  for (const std::string obstacle : {"hold n1->n2", "cut n2->n1", "link n1->n2 loss=1/1",
                                     "pause n2", "set n2 sync-latency 1000"}) {
    EXPECT_TRUE(trial::commits(tried_after(obstacle), {1})) << obstacle;
    EXPECT_FALSE(trial::commits(tried_after(obstacle + "\ncrash n3"), {1})) << obstacle;
    const std::string leaderless = obstacle + "\ncrash n1\nrestart n1";
    EXPECT_TRUE(trial::elects(tried_after(leaderless))) << obstacle;
    EXPECT_FALSE(trial::elects(tried_after(leaderless + "\ncrash n3"))) << obstacle;
  }
  EXPECT_TRUE(trial::commits(tried_after("link n1->n2 loss=1/2\ncrash n3"), {1}));
}

TEST(ClaimsTrial, ALaggardCannotWin) {
  const sim::Cluster now = tried_after("crash n3\nput x 1\ntick 5\ncrash n1\nrestart n3");
  EXPECT_TRUE(trial::can_win(now, {2}));
  EXPECT_FALSE(trial::can_win(now, {3}));
}

TEST(ClaimsTrial, ACandidateMayWaitForAnEntryInFlight) {
  EXPECT_TRUE(trial::can_win(tried_after("put x 1\nuntil last n1 = 2\ncrash n1"), {2}));
}

TEST(ClaimsTrial, EachDirectionHasItsOwnAnswer) {
  const sim::Cluster now = tried_after("hold n1->n2");
  EXPECT_EQ(trial::receivers(now, {1}), (std::map<NodeId, bool>{{{2}, false}, {{3}, true}}));
  EXPECT_EQ(trial::receivers(now, {2}), (std::map<NodeId, bool>{{{1}, true}, {{3}, true}}));
}

TEST(ClaimsTrial, AMessageOutlivesItsSender) {
  const auto after = [](const std::string& line) {
    const sim::Cluster now = tried_after("put x 1\nuntil in-flight append n1->n2 = 1\n" + line);
    std::uint64_t id = 0;
    for (const sim::MessageView& one : now.view().messages) {
      if (one.type == "append" && one.to.node == NodeId{2}) id = one.id;
    }
    return trial::arrives(now, id);
  };
  EXPECT_EQ(after("crash n1"), true);
  EXPECT_EQ(after("crash n2"), false);
  EXPECT_EQ(after("hold n1->n2"), std::nullopt);
}

TEST(ClaimsTrial, AnEntryIsLostOnceAnotherIsCommittedInItsPlace) {
  const std::string stranded = "partition {n1}\nput x 1 via n1\ntick 2\n";
  EXPECT_FALSE(trial::is_lost(tried_after(stranded + "crash n1"), {2, 1}));
  EXPECT_TRUE(trial::loses(tried_after(stranded), {1}).empty());
  const sim::Cluster replaced = tried_after(stranded + "campaign n2\ntick 6");
  EXPECT_TRUE(trial::is_lost(replaced, {2, 1}));
  EXPECT_EQ(trial::loses(replaced, {1}), std::set<std::uint64_t>{2});
}

TEST(ClaimsTrial, OnlyAClientThatChoosesItsNodeRetries) {
  EXPECT_EQ(trial::retry(tried_after("crash n1\nput x 1\ntick 3"), 1), sim::Instant{25000});
  EXPECT_EQ(trial::retry(tried_after("crash n1\nput x 1 via n1\ntick 3"), 1), std::nullopt);
}

TEST(ClaimsTrial, ACrashKeepsWhatIsOnTheDisk) {
  EXPECT_EQ(trial::crash_keeps(tried_after("put x 1\ntick 20"), {2}).values.at("x"), "1");
  EXPECT_EQ(trial::crash_keeps(tried_after("put x 1\nuntil last n2 = 2"), {2}).last, 1U);
}

TEST(ClaimsTrial, AReplayShowsWhichCommandAViolationNeeds) {
  const session::Recording run = led_by_n1(
      "mistake no-dedupe on\nmistake vote-without-log-check on\ncut n1 n3\nput x 1\n"
      "until commit n1 = 2\ncrash n1\ncampaign n3\ntick 6");
  EXPECT_EQ(trial::replay_without(run, {}).cluster().digest(), run.main.end->digest);
  const auto violates_without = [&](std::size_t command) {
    return trial::violates(trial::replay_without(run, {run.main.commands[command].at.events + 1}),
                           check::Property::kLeaderCompleteness);
  };
  EXPECT_TRUE(violates_without(2));
  EXPECT_FALSE(violates_without(3));
}

TEST(UntidyRuns, HaveEachPlotAndSlipAndPlayFromTheirText) {
  std::set<std::string_view> met;
  std::set<std::uint64_t> sizes;
  std::uint64_t hash = 0;
  for (std::uint64_t seed = 1; seed <= 81; ++seed) {
    const UntidyRun run = untidy_run(seed);
    for (const char letter : run.scenario) hash = 31 * hash + static_cast<unsigned char>(letter);
    EXPECT_EQ(run_of_text(run.scenario).recording.main.end, run.recording.main.end) << run.scenario;
    met.insert(run.plots.begin(), run.plots.end());
    met.insert(run.slips.begin(), run.slips.end());
    sizes.insert(run.recording.config.nodes);
  }
  // All compilers must agree on this. It changes with the sketches.
  EXPECT_EQ(hash, 1393725912856303042U);
  EXPECT_EQ(met.size(), untidy_plots().size() + untidy_slips().size());
  EXPECT_EQ(sizes, (std::set<std::uint64_t>{3, 4, 5, 6, 7}));
}

}  // namespace
}  // namespace claims
