#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>

#include "app/checking/fuzz/assumptions.h"
#include "app/checking/fuzz/campaign.h"
#include "app/checking/fuzz/dice.h"
#include "app/checking/fuzz/healing.h"
#include "app/simulation/scenario/parser.h"
#include "tests/source_tree.h"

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

// Heals as the swarm does, and returns why the run fails. Empty if it does not.
std::string failure_of(session::Session& session) {
  allow_slow_progress(session);
  const std::optional<std::string> missing = heal_and_demand(session);
  return missing ? *missing : outcome_of(session).text;
}

// Takes a run that the swarm once drew from this seed, under model 8, up to its healing.
std::string failure_of_kept(std::uint64_t seed) {
  Result<session::Session> run = session::Session::open(
      in_source_tree("tests/fuzz/swarm/" + std::to_string(seed) + ".raftrec"));
  return run ? failure_of(*run) : run.error().message;
}

// In the first two, a late change of members needs a node that stays broken. In the others, a
// removed leader stays in office during a joint configuration.
TEST(Swarm, HealsWhatALastChangeOfMembersLeavesBehind) {
  for (const std::uint64_t seed : {3404542U, 3508138U, 3223299U, 3601906U, 538857372U})
    EXPECT_EQ(failure_of_kept(seed), "") << seed;
}

TEST(Swarm, RotThatACrashHasBroughtBackExplainsAHalt) { EXPECT_EQ(failure_of_kept(3308586), ""); }

TEST(Swarm, ANewNodeStartsWithAFirstMemberThatTheFirstChangeRemoved) {
  EXPECT_EQ(failure_of_kept(799082960), "");
}

TEST(Swarm, DoesNotHideAnOutdatedVoterWithAShorterTimeout) {
  EXPECT_NE(failure_of_kept(799092390).find("no leader lasts"), std::string::npos);
}

// The healing must report this situation under model 8, and accept it under the newest model.
void expect_only_model_8_fails(const std::string& scenario, const std::string& with) {
  session::RunOutcome old = session::run_scenario_text("rules 8\n" + scenario, "old", {});
  const std::string failure = failure_of(*old.session);
  EXPECT_NE(failure.find(with), std::string::npos) << failure;
  session::RunOutcome mended = session::run_scenario_text(scenario, "mended", {});
  EXPECT_EQ(failure_of(*mended.session), "");
}

TEST(Swarm, DemandsALeaderThatLastsBesideASlowDisk) {
  expect_only_model_8_fails(R"(campaign n1
until converged
set n5 sync-latency 60
partition {n5}
tick 100
)",
                            "no leader lasts");
}

TEST(Swarm, DemandsALeaderThatLastsBesideAnOutdatedMemberWithAFastClock) {
  expect_only_model_8_fails(R"(nodes 3
campaign n1
until converged
crash n3
change +n4 +n5 -n1 -n2
until leader n4 or leader n5 within 200
until converged
set n4 election-tick 30
set n5 election-tick 30
clock n3 2/1
restart n3
partition {n3}
tick 60
)",
                            "no leader lasts");
}

TEST(Swarm, StartsNoRemovedNodeForALeaderThatHasMissedTheChange) {
  expect_only_model_8_fails(R"(nodes 4
network perfect
campaign n1
until converged
change -n1
until durable n2 = 2
cut n1->n2
until applied n3 = 2 and applied n4 = 2 and role n1 = none
crash n1
heal
campaign n2
until leader n2
crash n4
)",
                            "no leader has served");
}

// Thesis section 4.2.2: n2 has missed the commit, and still needs the vote of n1.
TEST(Swarm, StartsARemovedNodeThatNoOtherKnowsToBeRemoved) {
  session::RunOutcome run = session::run_scenario_text(R"(nodes 2
campaign n1
until converged
change -n1
until durable n2 = 2
cut n1->n2
until role n1 = none
tick 1
crash n1
expect applied n2 = 1
)",
                                                       "two", {});
  EXPECT_EQ(failure_of(*run.session), "");
  EXPECT_EQ(run.session->view().leader, sim::NodeId{2});
  EXPECT_EQ(run.session->view().node({1})->state, sim::NodeState::kDown);
}

TEST(Swarm, GivesANearlyFullDiskALongWriteAndASyncError) {
  Dice dice(raft::Rng(1, 1), 3);
  const sim::Command nearly_full = *scenario::parse_command("disk n2 full-at 53248");
  std::set<std::uint64_t> syncs_before_error;
  std::size_t longest = 0;
  for (int i = 0; i < 100; ++i) {
    for (const sim::Command& more : dice.companions(nearly_full)) {
      if (const auto* write = std::get_if<sim::Request>(&more))
        longest = std::max(longest, write->expect->size());
      const auto* fault = std::get_if<sim::DiskFault>(&more);
      if (fault != nullptr && fault->kind == sim::DiskFaultKind::kSyncError)
        syncs_before_error.insert(fault->after);
    }
  }
  EXPECT_GT(longest, 2U * 4096);
  EXPECT_EQ(syncs_before_error.size(), 8U);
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
  EXPECT_TRUE(allows({"set session-limit 1", "put x 1"}));
}

}  // namespace
}  // namespace fuzz
