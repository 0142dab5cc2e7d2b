#include "app/checking/fuzz/campaign.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "app/checking/fuzz/healing.h"
#include "tests/source_tree.h"

namespace fuzz {
namespace {

using session::Exit;

TEST(Profiles, HaveNames) {
  for (std::uint64_t i = 0; i < kProfiles; ++i) {
    const auto profile = static_cast<Profile>(i);
    EXPECT_EQ(profile_of(profile_name(profile)), profile);
  }
  EXPECT_EQ(profile_of("storm"), std::nullopt);
}

TEST(Outcomes, AMissOfLivenessHidesNoOtherViolation) {
  session::RunOutcome deaf = session::run_scenario_text(
      "network perfect\ncampaign n1\nuntil converged\ncut *->n1\nput x 1 via n2\ntick 150\n",
      "deaf", {});
  ASSERT_TRUE(deaf.session);
  session::Session& run = *deaf.session;
  ASSERT_EQ(outcome_of(run).property, check::Property::kLiveness);
  EXPECT_EQ(outcome_of(run).text.find("also violates"), std::string::npos);
  // A majority forgets the committed entry, and elects a leader without it.
  ASSERT_TRUE(run.act(sim::Partition{{{{1}, {2}}, {{3}, {4}, {5}}}}));
  for (const sim::NodeId node : {sim::NodeId{3}, {4}, {5}})
    ASSERT_TRUE(run.act(sim::Crash{node, sim::Lose::kDisk}) && run.act(sim::Restart{node}));
  run.tick(sim::ticks(100));
  EXPECT_EQ(outcome_of(run).property, check::Property::kLiveness);
  EXPECT_NE(outcome_of(run).text.find("; it also violates "), std::string::npos);
}

// Without a mistake nothing fails, in whatever weather.
class Weather : public testing::TestWithParam<Profile> {};

TEST_P(Weather, IsSurvived) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    const RunSpec spec{seed, 300, GetParam(), std::nullopt};
    const Played run = play(spec);
    EXPECT_EQ(run.outcome.exit, Exit::kOk) << command_of(spec) << ": " << run.outcome.text;
    EXPECT_GE(run.session.position().at, sim::Instant{300'000});
  }
}

INSTANTIATE_TEST_SUITE_P(All, Weather,
                         testing::Values(Profile::kCalm, Profile::kNetwork, Profile::kDisk,
                                         Profile::kClocks, Profile::kMembership, Profile::kReads,
                                         Profile::kAll, Profile::kApply),
                         [](const auto& shown) { return std::string(profile_name(shown.param)); });

// n2's replies wait for a full disk while a new leader replaces the entries that they acknowledge.
TEST(Campaign, RepliesMayWaitLongerThanTheirEntriesLast) {
  const Played run = play({.seed = 798552352, .mistake = {}});
  EXPECT_EQ(run.outcome.exit, Exit::kOk) << run.outcome.text;
}

TEST(Campaign, PlaysAProgram) {
  RunSpec spec{3, 60, Profile::kNetwork, std::nullopt};
  spec.core = "python3 '" + in_source_tree("assets/cores/raft.py") + "'";
  const Played run = play(spec);
  EXPECT_EQ(run.outcome.exit, Exit::kOk) << run.outcome.text;
  EXPECT_NE(run.session.cluster().config().program, nullptr);
  EXPECT_TRUE(command_of(spec).starts_with(
      "raftarium fuzz --seeds 3..3 --ticks 60 --profile network --core 'python3 "));
}

// What a classic mistake breaks is found within a dozen seeds.
struct Known {
  raft::Mistake mistake;
  Profile profile;
  check::Property breaks;
  std::uint64_t first = 1;  // of the dozen
};

class KnownMistake : public testing::TestWithParam<Known> {};

TEST_P(KnownMistake, IsFoundWithinADozenSeeds) {
  const std::uint64_t first = GetParam().first;
  for (std::uint64_t seed = first; seed < first + 12; ++seed) {
    const Played run = play({seed, 500, GetParam().profile, GetParam().mistake});
    if (run.outcome.exit == Exit::kOk) continue;
    ASSERT_TRUE(run.outcome.property) << run.outcome.text;
    EXPECT_EQ(check::property_name(*run.outcome.property), check::property_name(GetParam().breaks));
    return;
  }
  FAIL() << "not found";
}

using check::Property;
using raft::Mistake;
INSTANTIATE_TEST_SUITE_P(
    All, KnownMistake,
    testing::Values(
        Known{Mistake::kVoteTwice, Profile::kNetwork, Property::kVoteOnce},
        Known{Mistake::kVoteNotDurable, Profile::kNetwork, Property::kDurableBeforeAck},
        Known{Mistake::kOwnVoteNotDurable, Profile::kNetwork, Property::kDurableBeforeAck},
        Known{Mistake::kAckBeforeSync, Profile::kNetwork, Property::kDurableBeforeAck},
        Known{Mistake::kCommitWithoutFloor, Profile::kNetwork, Property::kMonotonic},
        Known{Mistake::kMatchMayFall, Profile::kNetwork, Property::kMonotonic},
        Known{Mistake::kTermLostOnRestart, Profile::kNetwork, Property::kMonotonic},
        Known{Mistake::kNoDedupe, Profile::kNetwork, Property::kLinearizability},
        Known{Mistake::kLocalRead, Profile::kReads, Property::kLinearizability, 81},
        Known{Mistake::kReadBeforeApply, Profile::kApply, Property::kLinearizability, 13},
        Known{Mistake::kPreVoteCounts, Profile::kNetwork, Property::kElectionSafety},
        Known{Mistake::kPageLimitSkips, Profile::kNetwork, Property::kAppliedEqualsLog},
        Known{Mistake::kAnyMessageResetsTimer, Profile::kNetwork, Property::kLiveness},
        Known{Mistake::kVoteClearedOnStepDown, Profile::kAll, Property::kVoteOnce, 13},
        Known{Mistake::kSeveralChangesPending, Profile::kAll, Property::kMembership}),
    [](const auto& shown) {
      std::string name(raft::mistake_name(shown.param.mistake));
      std::replace(name.begin(), name.end(), '-', '_');
      return name;
    });

TEST(Campaign, SameSeedSameRunAndItsRecordingReplays) {
  const RunSpec spec{3, 300, Profile::kAll, raft::Mistake::kAckBeforeSync};
  Played one = play(spec);
  const Played two = play(spec);
  EXPECT_TRUE(one.session.recording() == two.session.recording());
  EXPECT_EQ(one.outcome.exit, Exit::kViolated);
  EXPECT_EQ(one.session.commands()[1].line, "mistake ack-before-sync on");

  auto replayed = session::Session::replay(one.session.recording());
  ASSERT_TRUE(replayed) << replayed.error().message;
  const Outcome outcome = outcome_of(*replayed);
  EXPECT_EQ(outcome.exit, one.outcome.exit);
  EXPECT_EQ(outcome.property, one.outcome.property);
  EXPECT_EQ(outcome.event, one.outcome.event);
  EXPECT_EQ(replayed->recording().title,
            "raftarium fuzz --seeds 3..3 --ticks 300 --mistake ack-before-sync");
}

TEST(Campaign, EveryKindOfTroubleComes) {
  // Each by the beginning of the line that it becomes; forget-leader is too rare for so few seeds.
  std::vector<std::string> awaited = {
      "crash n", "restart n", "pause n",  "resume n",   "partition {", "links only", "cut n",
      "mend n",  "heal",      "link n",   "hold n",     "release n",   "drop ",      "dup ",
      "delay ",  "deliver ",  "timer n",  "campaign n", "transfer ",   "compact n",  "read-index ",
      "clock n", "change +",  "change -", "disk n",     "clients ",    "network "};
  for (std::uint64_t seed = 1; seed <= 16; ++seed) {
    const Played run = play({seed, 400, Profile::kAll, std::nullopt});
    for (const session::RecordedCommand& command : run.session.commands()) {
      std::erase_if(awaited,
                    [&](const std::string& begin) { return command.line.starts_with(begin); });
    }
  }
  EXPECT_TRUE(awaited.empty()) << awaited.front();
}

TEST(Healing, WhatStandsStillForEverIsFound) {
  sim::ClusterConfig config;
  config.nodes = 3;
  auto session = session::Session::start(config);
  ASSERT_TRUE(session);
  session->tick(sim::ticks(60));
  EXPECT_EQ(heal_and_demand(*session), std::nullopt);

  // Whoever lost its disk for good cannot be healed; two of three cannot lead.
  for (const std::uint64_t node : {1u, 2u}) {
    for (int copy = 0; copy < 2; ++copy) {
      ASSERT_TRUE(session->act(sim::DiskFault{{node}, sim::DiskFaultKind::kRotVote}));
    }
    ASSERT_TRUE(session->act(sim::Crash{{node}}));
    ASSERT_TRUE(session->act(sim::Restart{{node}}));
  }
  const auto missing = heal_and_demand(*session);
  ASSERT_TRUE(missing);
  EXPECT_NE(missing->find("not converged"), std::string::npos) << *missing;
}

}  // namespace
}  // namespace fuzz
