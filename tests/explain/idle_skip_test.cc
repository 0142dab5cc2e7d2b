// Plays untidy runs at the usual speed, and compares what was skipped with what has happened.
#include "app/presenting/idle_skip.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "tests/claims/untidy.h"

namespace presenting {
namespace {

// Changes whenever an entry is committed or applied, or a leader comes or goes. No timer foretells
// when a leader resigns over its stalled disk.
std::string progress_in(const sim::ClusterView& view) {
  std::string text;
  for (const sim::NodeView& node : view.nodes) {
    text += std::to_string(node.commit.value) + " " + std::to_string(node.applied.value) +
            (node.role == sim::RoleName::kLeader && node.options.sync_latency < sim::ticks(10)
                 ? " leads,"
                 : ",");
  }
  return text;
}

// Chance, slow links and held messages make waits that no timer foretells.
bool has_unsure_link(const sim::ClusterView& view) {
  return std::any_of(view.links.begin(), view.links.end(), [](const auto& link) {
    return link.held || link.quality.delay.high > sim::ticks(2) || link.quality.loss.numerator > 0;
  });
}

// Returns the seconds that were spent on skips.
double expect_only_idle_time_skipped(const claims::Run& recorded) {
  constexpr double kFrame = 0.2, kLongestWait = 12;
  session::Session run = *session::Session::replay(recorded.recording);
  const sim::Instant end = run.position().at;
  EXPECT_TRUE(run.seek(session::AtEvent{0}));
  double waited = 0, skipped = 0;
  for (IdleSkip skip; run.position().at < end;) {
    const std::string before = progress_in(run.view());
    const std::size_t commands = run.commands().size();
    const bool has_skipped = skip.pass(run, kFrame, 0.5);
    if (!has_skipped) run.tick({100});
    skipped += has_skipped ? kFrame : 0;
    waited += kFrame;
    if (has_skipped || run.commands().size() != commands || has_unsure_link(run.view())) waited = 0;
    if (progress_in(run.view()) == before) continue;
    EXPECT_TRUE(!has_skipped && waited < kLongestWait)
        << "at tick " << sim::screen_text(run.position().at) << ", after " << waited
        << " seconds: " << before << " to " << progress_in(run.view()) << "\n"
        << recorded.scenario;
    waited = 0;
  }
  return skipped;
}

TEST(IdleSkip, HidesNoProgressAndLeavesNoLongWaitInUntidyRuns) {
  double skipped = 0;
  for (const std::uint64_t seed : claims::seeds_to_play(claims::untidy_plots().size()))
    skipped += expect_only_idle_time_skipped(claims::untidy_run(seed));
  EXPECT_GT(skipped, 0);
}

// 50: a transfer hangs. 77 and 184: a client shuns the leader, whose answer was lost.
TEST(IdleSkip, SkipsTheRetriesOfSeedsThatFoundFaults) {
  for (const std::uint64_t seed : {50U, 77U, 184U})
    EXPECT_GT(expect_only_idle_time_skipped(claims::untidy_run(seed)), 0);
}

TEST(IdleSkip, WorksForOwnCoresWhetherTheyReportTimersOrNot) {
  for (const char* change : {"none", "quiet"}) {
    const claims::Run run = claims::run_of_text("nodes 3\ncampaign n1\ntick 4\ncrash n1\ntick 25\n",
                                                claims::planted_core(change));
    EXPECT_GT(expect_only_idle_time_skipped(run), 0.5) << change;
  }
}

}  // namespace
}  // namespace presenting
