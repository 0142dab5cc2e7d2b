// What a search finds, and that it is the same however it is made.
#include <gtest/gtest.h>

#include "app/checking/explore/schedule.h"
#include "app/checking/explore/search.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/run_scenario.h"

namespace explore {
namespace {

Bounds small(std::uint64_t terms, std::uint64_t entries, std::uint64_t crashes) {
  Bounds bounds;
  bounds.terms = terms;
  bounds.entries = entries;
  bounds.crashes = crashes;
  return bounds;
}

Outcome search_with(const Bounds& bounds, std::uint64_t threads) {
  Limits limits;
  limits.threads = threads;
  return *search({bounds, nullptr, {}}, limits);
}

TEST(Search, TheRightRulesHoldInTheWholeSpace) {
  const Outcome outcome = search_with(small(2, 1, 0), 2);
  EXPECT_EQ(outcome.end, End::kWhole);
  EXPECT_EQ(outcome.broken, std::nullopt);
  EXPECT_GT(outcome.survey.states, 1000u);
  EXPECT_EQ(outcome.survey.waiting, 0u);
}

TEST(Search, ThreadsChangeNothing) {
  Bounds wrong = small(2, 2, 1);
  wrong.mistakes.set(raft::Mistake::kVoteWithoutLogCheck, true);
  for (const Bounds& bounds : {small(2, 1, 1), wrong}) {
    const Outcome one = search_with(bounds, 1);
    const Outcome three = search_with(bounds, 3);
    EXPECT_EQ(one.end, three.end);
    EXPECT_EQ(one.broken, three.broken);
    EXPECT_EQ(one.survey.states, three.survey.states);
    EXPECT_EQ(one.survey.depth, three.survey.depth);
    EXPECT_EQ(one.survey.tried, three.survey.tried);
    EXPECT_EQ(play({bounds, nullptr, {}}, one.schedule).scenario,
              play({bounds, nullptr, {}}, three.schedule).scenario);
  }
}

// What bare cores break, whole nodes break, and so does the scenario that is written.
TEST(Search, AScheduleIsAScenarioThatBreaksTheSame) {
  using raft::Mistake;
  for (const Mistake mistake : {Mistake::kVoteWithoutLogCheck, Mistake::kVoteNotDurable,
                                Mistake::kVoteTwice, Mistake::kApplyOnAppend}) {
    Bounds bounds = small(2, 2, 1);
    bounds.mistakes.set(mistake, true);
    const Outcome outcome = search_with(bounds, 2);
    ASSERT_EQ(outcome.end, End::kBroken) << raft::mistake_name(mistake);
    const Played played = play({bounds, nullptr, {}}, outcome.schedule);
    EXPECT_EQ(played.problem, "") << raft::mistake_name(mistake);
    EXPECT_EQ(played.broken, outcome.broken) << raft::mistake_name(mistake);
    const session::RunOutcome run = session::run_scenario_text(played.scenario, "found", {});
    EXPECT_EQ(run.exit, session::Exit::kViolated) << run.message;
  }
}

// After two campaigns, one move reaches the goal and another one breaks a property.
TEST(Search, AViolationBesideTheGoalHasItsOwnSchedule) {
  Bounds bounds = small(1, 1, 0);
  bounds.mistakes.set(raft::Mistake::kVoteTwice, true);
  const auto goal = scenario::parse_predicate("vote n1 = n1 and vote n2 = n2 and vote n3 = n3");
  const Outcome outcome = *search({bounds, nullptr, *goal}, {});
  ASSERT_EQ(outcome.end, End::kBroken);
  EXPECT_EQ(play({bounds, nullptr, {}}, outcome.schedule).broken, outcome.broken);
}

Bounds with_a_read(std::uint64_t nodes, std::uint64_t entries, std::uint64_t changes) {
  Bounds bounds = small(2, entries, 1);
  bounds.nodes = nodes;
  bounds.changes = changes;
  bounds.reads = 1;
  return bounds;
}

// After its only crash, the new leader gets the read before its first entry is durable.
TEST(Search, FindsTheStaleReadOfASingleVoterUnderRules7) {
  Bounds bounds = with_a_read(1, 3, 0);
  bounds.rules = 7;
  const Outcome outcome = search_with(bounds, 1);
  ASSERT_EQ(outcome.broken, check::Property::kLinearizability);
  const Played played = play({bounds, nullptr, {}}, outcome.schedule);
  EXPECT_EQ(played.problem, "");
  EXPECT_EQ(session::run_scenario_text(played.scenario, "found", {}).exit,
            session::Exit::kNotLinearizable);
}

TEST(Search, OneAndTwoNodesHoldWithAReadAChangeAndACrash) {
  for (const Bounds& bounds : {with_a_read(1, 3, 0), with_a_read(1, 5, 1), with_a_read(2, 3, 1)}) {
    const Outcome outcome = search_with(bounds, 2);
    EXPECT_EQ(outcome.end, End::kWhole) << bounds.nodes << " nodes, " << bounds.entries;
  }
}

// A puzzle's solution has no move for a write after the last crash.
TEST(Search, APuzzlesDisksDoNotWaitForAReadAfterTheLastCrash) {
  Bounds bounds = with_a_read(1, 1, 0);
  bounds.crashes = 0;
  const auto goal = scenario::parse_predicate("commit n1 = 1");
  EXPECT_EQ(search({bounds, nullptr, *goal}, {})->schedule.size(), 2U);
  bounds.each_sync = true;
  const Question question{bounds, nullptr, *goal};
  const Outcome outcome = *search(question, {});
  EXPECT_EQ(outcome.schedule.size(), 1U);
  EXPECT_NE(play(question, outcome.schedule).scenario.find("sync n1\nsync n1\n"),
            std::string::npos);
}

TEST(Search, TooLittleMemoryEndsIt) {
  Limits limits;
  limits.bytes = 1 << 20;
  const Outcome outcome = *search({small(2, 2, 1), nullptr, {}}, limits);
  EXPECT_EQ(outcome.end, End::kMemory);
  EXPECT_GT(outcome.survey.depth, 3u);
}

TEST(Search, WhoHasEnoughEndsIt) {
  Limits limits;
  limits.more = [](const Survey& survey) { return survey.depth < 6; };
  const Outcome outcome = *search({small(2, 2, 1), nullptr, {}}, limits);
  EXPECT_EQ(outcome.end, End::kStopped);
  EXPECT_EQ(outcome.survey.depth, 6u);
}

session::Session run(const std::string& text) {
  session::RunOutcome outcome = session::run_scenario_text(text, "run", {});
  EXPECT_EQ(outcome.exit, session::Exit::kOk) << outcome.message;
  return *std::move(outcome.session);
}

// Two leaders, of two terms: the shortest way to there, from new nodes.
TEST(Search, FindsAWayToWhatIsAsked) {
  const auto goal = scenario::parse_predicate("leader n1 and leader n2 and term n2 = 2");
  const Question question{small(2, 1, 0), nullptr, *goal};
  const Outcome outcome = *search(question, {});
  ASSERT_EQ(outcome.end, End::kReached);
  const Played played = play(question, outcome.schedule);
  EXPECT_EQ(played.problem, "");
  EXPECT_TRUE(run(played.scenario).holds(*goal));
  const auto both =
      scenario::parse_predicate("leader n1 and leader n2 and term n1 = 1 and term n2 = 1");
  EXPECT_EQ(search({small(1, 1, 0), nullptr, *both}, {})->end, End::kWhole);
}

// A run that has come far: what is found goes on from there.
TEST(Search, BeginsWhereARunStands) {
  session::Session session =
      run("nodes 3\nseed 5\nuntil leader any within 60\nput x 1\nuntil converged within 40\n"
          "put y 2\nuntil converged within 40\ncrash n2\n");
  const auto goal = scenario::parse_predicate("leader n2 and commit n2 = 4");
  Bounds bounds = small(1, 1, 0);
  ASSERT_TRUE(make_ready(session, bounds));
  const Question question{bounds, &session, *goal};
  const auto outcome = search(question, {});
  ASSERT_TRUE(outcome) << outcome.error().message;
  ASSERT_EQ(outcome->end, End::kReached);
  const Played played = play(question, outcome->schedule);
  EXPECT_EQ(played.problem, "");
  EXPECT_TRUE(session.holds(*goal));
  EXPECT_TRUE(run(played.scenario).holds(*goal));
}

// What clients have written is applied in the search by who lacked it.
TEST(Search, AFollowerThatLagsBehindARunCatchesUp) {
  session::Session session =
      run("nodes 3\ntimer n1 1\nuntil leader n1 within 60\nuntil converged within 40\ncrash n3\n"
          "put x 1\nuntil commit n1 = 2 within 40\nput y 2 as c2\nuntil commit n1 = 3 within 40\n");
  const auto goal = scenario::parse_predicate("applied n3 = 3");
  Bounds bounds = small(1, 1, 1);
  ASSERT_TRUE(make_ready(session, bounds));
  const Question question{bounds, &session, *goal};
  const auto outcome = search(question, {});
  ASSERT_TRUE(outcome) << outcome.error().message;
  EXPECT_EQ(outcome->end, End::kReached);
}

TEST(Search, WhatItFindsAfterARunWithApplyLatencyIsTrue) {
  session::Session session =
      run("nodes 3\nset apply-latency 0.5\ncampaign n1\nuntil commit n1 = 1\n");
  ASSERT_TRUE(session.view().nodes.front().applying);
  const auto goal = scenario::parse_predicate("applied n1 >= 2");
  Bounds bounds = small(1, 2, 1);
  ASSERT_TRUE(make_ready(session, bounds));
  const Question question{bounds, &session, *goal};
  const auto outcome = search(question, {});
  ASSERT_TRUE(outcome) << outcome.error().message;
  ASSERT_EQ(outcome->end, End::kReached);
  EXPECT_TRUE(run(play(question, outcome->schedule).scenario).holds(*goal));
}

// A follower that gets a snapshot installs it also where it may crash yet.
TEST(Search, SnapshotsArriveWhereACrashMayCome) {
  Bounds bounds = small(2, 4, 1);
  bounds.campaigns = 2;
  Atlas atlas(bounds, {}, true);
  raft::Message message;
  message.type = raft::MessageType::kSnapshot;
  message.from = {1};
  message.to = {3};
  message.term = {1};
  message.snapshot = std::make_shared<const raft::Snapshot>(
      raft::Snapshot{{2}, {1}, {{{1}, {2}, {3}}, {}, {}, {}, false}, std::string(2, '\1')});
  Rules rules(bounds, {}, atlas);
  World world = rules.begin();
  world.in_flight[world.messages++] = atlas.number_of(message);
  Next next;
  ASSERT_TRUE(rules.make(world, {MoveKind::kDeliver, 2, world.in_flight[0]}, next));
  for (int writes = 0; atlas.facts(next.world.members[2]).writes > 0 && writes < 9; ++writes) {
    world = next.world;
    bool offered = false;
    rules.moves(world, [&](const Move& move) {
      offered = offered || (move.kind == MoveKind::kSync && move.node == 2);
    });
    ASSERT_TRUE(offered);
    ASSERT_TRUE(rules.make(world, {MoveKind::kSync, 2}, next));
  }
  EXPECT_EQ(atlas.facts(next.world.members[2]).applied, 2);
}

TEST(Search, SaysWhyItCannotBeginThere) {
  session::Session quorum = run("nodes 3\nset check-quorum on\nuntil leader any\n");
  Bounds bounds;
  EXPECT_NE(make_ready(quorum, bounds).error().message.find("check-quorum"), std::string::npos);
  session::Session many = run("nodes 7\nuntil leader any\n");
  EXPECT_NE(make_ready(many, bounds).error().message.find("5 nodes"), std::string::npos);
  EXPECT_FALSE(check_goal(*scenario::parse_predicate("leader n1 and value n1 x = 1")));
}

}  // namespace
}  // namespace explore
