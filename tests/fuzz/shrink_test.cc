#include "app/checking/fuzz/shrink.h"

#include <gtest/gtest.h>

#include "app/checking/fuzz/campaign.h"
#include "app/simulation/session/run_scenario.h"

namespace fuzz {
namespace {

// A run with a mistake that fails early.
const session::Recording& failing() {
  static const session::Recording recording = [] {
    const Played run = play({44, 300, Profile::kNetwork, raft::Mistake::kVoteTwice});
    EXPECT_EQ(run.outcome.property, check::Property::kVoteOnce);
    return run.session.recording();
  }();
  return recording;
}

TEST(Shrink, KeepsThePropertyAndLeavesLittle) {
  const auto shrunk = shrink(failing());
  ASSERT_TRUE(shrunk) << shrunk.error().message;
  EXPECT_TRUE(shrunk->complete);
  EXPECT_EQ(shrunk->property, check::Property::kVoteOnce);
  EXPECT_LE(shrunk->after.commands, 4U) << size_text(shrunk->after);
  EXPECT_LT(shrunk->after.commands, shrunk->before.commands);
  EXPECT_LE(shrunk->after.nodes, 3U);
  EXPECT_LT(shrunk->after.events, shrunk->before.events);

  const auto replayed = session::Session::replay(shrunk->recording);
  ASSERT_TRUE(replayed) << replayed.error().message;
  ASSERT_FALSE(replayed->violations().empty());
  EXPECT_EQ(replayed->violations().front().property, check::Property::kVoteOnce);

  // Nothing that is left can be left out, and what is made is the same each time.
  const auto again = shrink(failing());
  ASSERT_TRUE(again);
  EXPECT_TRUE(again->recording == shrunk->recording);
  const auto twice = shrink(shrunk->recording);
  ASSERT_TRUE(twice);
  EXPECT_EQ(twice->after, shrunk->after);
}

TEST(Shrink, WhatIsGivenUpIsTheSmallestSoFar) {
  RunSize told;
  const auto shrunk = shrink(failing(), [&](const RunSize& smallest, std::uint64_t runs) {
    told = smallest;
    return runs < 4;
  });
  ASSERT_TRUE(shrunk);
  EXPECT_FALSE(shrunk->complete);
  EXPECT_EQ(shrunk->runs, 4U);
  EXPECT_EQ(shrunk->after, told);
  const auto replayed = session::Session::replay(shrunk->recording);
  ASSERT_TRUE(replayed);
  EXPECT_EQ(replayed->violations().front().property, check::Property::kVoteOnce);
}

// Faults that do no harm, and then a node with an old log wins an election.
session::Recording failing_at_the_end(std::uint64_t seed, int rounds) {
  std::string text = "seed " + std::to_string(seed) + "\nuntil leader any\nclients 2\n";
  for (int round = 0; round < rounds; ++round)
    text += "tick 50\ncrash n2\ntick 50\nrestart n2\ntick 50\npartition {n4 n5}\ntick 50\nheal\n";
  text +=
      "clients 0\ntick 60\ncrash n1\nput x 1\ntick 80\nmistake vote-without-log-check on\n"
      "restart n1\ncampaign n1\ncampaign n1\ntick 9\n";
  const session::RunOutcome run = session::run_scenario_text(text, "late.scenario", {});
  EXPECT_FALSE(run.session->violations().empty()) << run.message;
  return run.session->recording();
}

TEST(Shrink, AViolationMayComeALittleLaterInTheSmallerRun) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    const auto shrunk = shrink(failing_at_the_end(seed, 1));
    ASSERT_TRUE(shrunk) << shrunk.error().message;
    EXPECT_LE(shrunk->after.commands, 6U) << size_text(shrunk->after);
    EXPECT_LE(shrunk->after.length, sim::ticks(60)) << size_text(shrunk->after);
  }
}

TEST(Shrink, ALongRunLosesItsBeginningInAFewReplays) {
  std::uint64_t long_replays = 0;
  const auto shrunk = shrink(failing_at_the_end(1, 8), [&](const RunSize& smallest, std::uint64_t) {
    if (smallest.length > sim::ticks(400)) ++long_replays;
    return true;
  });
  ASSERT_TRUE(shrunk) << shrunk.error().message;
  EXPECT_GT(shrunk->before.length, sim::ticks(1600));
  EXPECT_LE(long_replays, 5U);
}

TEST(Shrink, WhereNothingFailsThereIsNothingToShrink) {
  auto session = session::Session::start({});
  ASSERT_TRUE(session);
  session->tick(sim::ticks(5));
  const auto shrunk = shrink(session->recording());
  ASSERT_FALSE(shrunk);
  EXPECT_EQ(shrunk.error().code, Code::kInvalidArgument);
}

TEST(Shrink, CommandsInTheMiddleOfAnInstantStayThere) {
  // Both happen at one instant, with an event between them.
  auto session = session::Session::start({});
  ASSERT_TRUE(session);
  ASSERT_TRUE(session->act(sim::SetMistake{raft::Mistake::kTermLostOnRestart, true, {}}));
  session->run_until({20'000});
  ASSERT_TRUE(session->step_event());
  ASSERT_TRUE(session->act(sim::Crash{{1}}));
  ASSERT_TRUE(session->act(sim::Restart{{1}}));
  ASSERT_FALSE(session->violations().empty());
  const auto shrunk = shrink(session->recording());
  ASSERT_TRUE(shrunk) << shrunk.error().message;
  EXPECT_EQ(shrunk->property, check::Property::kMonotonic);
  EXPECT_EQ(shrunk->after.commands, 3U) << "mistake, crash and restart are needed";
}

}  // namespace
}  // namespace fuzz
