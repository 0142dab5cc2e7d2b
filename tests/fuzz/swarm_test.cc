#include <gtest/gtest.h>

#include <set>

#include "app/checking/fuzz/assumptions.h"
#include "app/checking/fuzz/campaign.h"
#include "app/simulation/scenario/parser.h"

namespace fuzz {
namespace {

RunSpec swarm(std::uint64_t seed, std::uint64_t rules = sim::kModelVersion) {
  RunSpec spec{seed, kDefaultTicksOfSwarm, Profile::kSwarm, std::nullopt};
  spec.rules = rules;
  return spec;
}

TEST(Swarm, DrawsEverySizeAndEveryKindOfStart) {
  std::set<std::uint64_t> sizes;
  bool drawn_logs = false;
  bool stored_disks = false;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    RunSpec spec = swarm(seed);
    spec.ticks = 30;
    const Played run = play(spec);
    EXPECT_EQ(run.outcome.exit, session::Exit::kOk) << command_of(spec) << ": " << run.outcome.text;
    const session::Recording recording = run.session.recording();
    sizes.insert(recording.config.nodes);
    drawn_logs = drawn_logs || !recording.config.boots.empty();
    stored_disks = stored_disks || !recording.disk_images.empty();
  }
  EXPECT_EQ(sizes.size(), sim::kMaxNodes);
  EXPECT_TRUE(drawn_logs);
  EXPECT_TRUE(stored_disks);
}

// In the first two, a late change of members needs a node that stays broken. In the others, a
// removed leader stays in office during a joint configuration.
TEST(Swarm, HealsWhatALastChangeOfMembersLeavesBehind) {
  for (const std::uint64_t seed : {3404542U, 3508138U, 3223299U, 3601906U, 538857372U}) {
    const Played run = play(swarm(seed));
    EXPECT_EQ(run.outcome.exit, session::Exit::kOk) << seed << ": " << run.outcome.text;
  }
}

TEST(Swarm, RotThatACrashHasBroughtBackExplainsAHalt) {
  const Played run = play(swarm(3308586));
  EXPECT_EQ(run.outcome.exit, session::Exit::kOk) << run.outcome.text;
}

// Returns whether the swarm may give the last of these commands, after the others.
bool allows(std::initializer_list<const char*> lines) {
  session::RunOutcome run =
      session::run_scenario_text("nodes 3\ncampaign n1\nuntil converged\n", "three", {});
  Assumptions assumptions(3);
  bool allowed = false;
  for (const char* line : lines)
    allowed = assumptions.allow(*scenario::parse_command(line), run.session->view());
  return allowed;
}

TEST(Swarm, AvoidsOnlyWhatRaftAssumes) {
  EXPECT_FALSE(allows({"disk n1 lie"}));
  EXPECT_FALSE(allows({"crash n1 lose=disk"}));
  EXPECT_FALSE(allows({"get x read=local"}));
  EXPECT_TRUE(allows({"pause n1"}));
  EXPECT_FALSE(allows({"get x read=lease", "pause n1"}));
  EXPECT_FALSE(allows({"clock n1 2/1", "set read-mode lease"}));
  EXPECT_TRUE(allows({"disk n1 rot log 1", "disk n1 rot vote"}));
  EXPECT_FALSE(allows({"disk n1 rot log 1", "disk n2 rot log 1"}));
  EXPECT_TRUE(allows({"change -n2 -n3"}));
  EXPECT_FALSE(allows({"disk n1 rot log 1", "change -n2 -n3"}));
  EXPECT_TRUE(allows({"set session-limit 1", "put x 1 via n1"}));
  EXPECT_FALSE(allows({"set session-limit 1", "put x 1"}));
}

}  // namespace
}  // namespace fuzz
