// Correct code has no difference, in its runs or in their traces. RAFTARIUM_CORE names another
// correct core to try, and RAFTARIUM_TRACES a folder with its traces.
#include <cstdlib>
#include <filesystem>

#include "app/checking/fuzz/campaign.h"
#include "tests/addons/own_raft/differences/runs.h"
#include "tests/seeds.h"

namespace differences_test {
namespace {

constexpr fuzz::Profile kProfiles[] = {fuzz::Profile::kNetwork, fuzz::Profile::kMembership,
                                       fuzz::Profile::kClocks, fuzz::Profile::kDisk,
                                       fuzz::Profile::kAll};

// Returns how many events the campaigns had.
std::uint64_t expect_spared(const std::string& core, std::uint64_t seeds, std::uint64_t ticks) {
  std::uint64_t events = 0;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const fuzz::RunSpec spec{seed, ticks, kProfiles[(seed - 1) % std::size(kProfiles)], {}, core};
    const fuzz::Played played = fuzz::play(spec);
    EXPECT_EQ(listed(session::differences_of(played.session)), "") << fuzz::command_of(spec);
    EXPECT_EQ(listed(trace_of(played.session).differences()), "") << fuzz::command_of(spec);
    events += played.session.position().events;
  }
  return events;
}

TEST(CorrectCode, ACoreHasNoDifferenceInCampaigns) {
  const Core shipped;
  const char* const other = std::getenv("RAFTARIUM_CORE");
  EXPECT_GT(expect_spared(other != nullptr ? other : shipped.command(), seeds_wanted(1), 200),
            1000U);
  const char* const folder = std::getenv("RAFTARIUM_TRACES");
  if (folder == nullptr) return;
  EXPECT_FALSE(std::filesystem::is_empty(folder));
  for (const auto& file : std::filesystem::directory_iterator(folder)) {
    EXPECT_EQ(listed(explain::TraceRun::open(file.path().string())->differences()), "") << file;
  }
}

TEST(CorrectCode, TheTracesOfTheBuiltInCoreHaveNone) {
  EXPECT_GT(expect_spared("", seeds_wanted(5), 300), 1000U);
}

// This leader sends appends as heartbeats, waits for each reply, and goes back by one entry.
TEST(CorrectCode, ALeaderAsInThePaperHasNone) {
  const Core paper(Changes{{"        progress.next = self.last + 1  #", "        #"},
                           {"self.send(to, Msg.HEARTBEAT, commit=min(self.commit, progress.match))",
                            "self.send_append(to)"},
                           {"reject=True, index=self.commit)", "reject=True, index=previous)"},
                           {"progress.next = max(progress.match, m[\"index\"]) + 1\n            "
                            "self.send_append(m[\"from\"])",
                            "progress.next -= m[\"index\"] == progress.next - 1 > progress.match"},
                           {"if progress.next <= self.last:", "if False:"}});
  EXPECT_GT(expect_spared(paper.command(), seeds_wanted(1), 100), 1000U);
}

// As when a lab counts its entries from 0, and begins with a matchIndex of 0.
TEST(CorrectCode, AMatchThatMeansSomethingElseGetsNoVerdict) {
  const Core core(Changes{{"\"match\": p.match,", "\"match\": p.match + 2,"}});
  const session::Session session = core.run("nodes 3\ncampaign n1\nuntil leader n1\ntick 3\n");
  EXPECT_EQ(listed(session::differences_of(session)), "");
}

// Links hold or delay what a campaign lets through after a few ticks.
TEST(CorrectCode, ACoreHasNoneWhenMuchArrivesLate) {
  const Core shipped;
  const char* const other = std::getenv("RAFTARIUM_CORE");
  session::RunOptions options;
  options.core = other != nullptr ? other : shipped.command();
  const std::string lags =
      "nodes 3\nset election-tick 40\nset snapshot-chunk 64\nnetwork perfect\ncampaign n1\n"
      "until leader n1\ntick 5\ncut n1 n3\nput x 1\nput y 2\nput z 3\ntick 12\n";
  for (const std::string snapshot : {"", "compact\ntick 12\n"}) {
    if (snapshot.empty() && seeds_wanted(1) == 1) continue;
    for (const std::string late :
         {"hold n3->n1\ntick 25\nrelease n3->n1\n", "hold n1->n3\ntick 15\nrelease n1->n3\n",
          "link n3->n1 delay=17 dup=1/2\ntick 60\n", "set sync-latency 3\ntick 20\n"}) {
      const auto outcome = session::run_scenario_text(
          lags + snapshot + "heal\n" + late + "tick 30\n", "test", options);
      ASSERT_EQ(outcome.exit, session::Exit::kOk) << outcome.message;
      EXPECT_EQ(listed(session::differences_of(*outcome.session)), "") << snapshot << late;
      EXPECT_EQ(listed(trace_of(*outcome.session).differences()), "") << snapshot << late;
    }
  }
}

}  // namespace
}  // namespace differences_test
