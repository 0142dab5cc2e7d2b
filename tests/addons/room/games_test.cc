// The lecturer's side of a room: games on a real cluster, and the polls.
#include <gtest/gtest.h>

#include <random>

#include "app/addons/room/host/host.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/walkthrough.h"
#include "tests/source_tree.h"

namespace host {
namespace {

using room::GameKind;

session::Session with_leader(std::uint64_t seed) {
  sim::ClusterConfig config;
  config.seed = seed;
  session::Session session = *session::Session::start(config);
  session.tick(sim::ticks(40));
  return session;
}

std::size_t faults(const sim::ClusterView& view) {
  std::size_t count = 0;
  for (const sim::NodeView& node : view.nodes) count += node.state == sim::NodeState::kUp ? 0 : 1;
  for (const sim::LinkView& link : view.links) count += link.cut ? 1 : 0;
  return count;
}

TEST(Gremlins, AClassLosesNoCommittedWriteAndLeavesAHealthyCluster) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    session::Session session = with_leader(seed);
    std::mt19937_64 dice(seed);
    Game game(GameKind::kGremlins, 1, session);
    while (!game.over()) {
      const std::vector<room::Offer> offers = game.for_phones(session.view()).offers;
      if (!offers.empty() && dice() % 4 == 0)
        game.act(session, offers[dice() % offers.size()].line);
      game.pass(session, 0.2);
    }
    EXPECT_GT(game.crashes(), 0U);
    EXPECT_GT(game.cuts(), 10U);
    EXPECT_GT(game.writes().committed(), 10U);
    EXPECT_EQ(game.for_phones(session.view()).outcome, "0 committed writes lost");
    EXPECT_EQ(faults(session.view()), 0U);
    EXPECT_NE(session.view().leader, raft::kNoNode);
    EXPECT_TRUE(session.violations().empty());
    EXPECT_TRUE(session::Session::replay(session.recording()));
  }
}

TEST(Gremlins, AFaultLastsFiveSecondsAndOnlyOffersAreCarriedOut) {
  session::Session session = with_leader(1);
  Game game(GameKind::kGremlins, 1, session);
  for (const char* line : {"crash n1 lose=disk", "crash n1\ncrash n2", "pause n1", "crash n9"})
    game.act(session, line);
  EXPECT_EQ(faults(session.view()), 0U);
  game.act(session, "crash n1");
  game.pass(session, 4.9);
  EXPECT_EQ(faults(session.view()), 1U);
  game.pass(session, 0.2);
  EXPECT_EQ(faults(session.view()), 0U);
}

TEST(WriteLedger, CountsTheWriteThatFigure8LosesWithTheWrongRuleAndNoOther) {
  lesson::Walkthrough walk(
      *lesson::load_lesson(in_source_tree("lessons/10-figure-8.md")).parsed.lesson);
  session::Session session = *lesson::boot(walk.lesson());
  ASSERT_TRUE(walk.begin(session));
  while (!walk.finished()) ASSERT_TRUE(walk.go_on(session));
  ASSERT_TRUE(session.seek(session::AtEvent{0}));
  WriteLedger ledger(session.view());
  while (session.in_past() && session.step_event()) ledger.look(session.view());
  // a, w, v and y are committed. x is lost too, but it was never committed.
  EXPECT_EQ(ledger.committed(), 4U);
  EXPECT_EQ(ledger.lost(), 1U);
}

TEST(Steering, APhoneCanDoEachThingThatItIsOffered) {
  session::Session session = with_leader(1);
  ASSERT_TRUE(session.act(sim::Hold{{}, {{2}}}));
  ASSERT_TRUE(session.act(sim::Crash{{5}}));
  session.tick(sim::ticks(3));
  const std::vector<Move> moves = steering_moves(session.view());
  for (const char* start : {"restart n5", "campaign", "deliver", "put x", "heal"}) {
    EXPECT_TRUE(std::any_of(moves.begin(), moves.end(), [&](const Move& move) {
      return move.offer.line.starts_with(start);
    })) << start;
  }
  for (const Move& move : moves)
    EXPECT_TRUE(session::Session::replay(session.recording())->act(move.command))
        << move.offer.line;
}

TEST(Polls, HideTheAnswerUntilItIsDecidedAndWriteSafeCsv) {
  lesson::Predict predict;
  predict.question = *lesson::parse_inline("=1+1, \"really\"?", "", 1);
  predict.choices.resize(2);
  predict.choices[1].right = true;
  predict.choices[1].comment = predict.choices[1].text = *lesson::parse_inline("Yes", "", 1);
  Polls polls;
  polls.follow({"Title", "l", {&predict, true, false}});
  polls.count({.question = 1, .first = {3, 4}, .second = {0, 0}});
  polls.follow({"Title", "l", {&predict, false, false}});
  EXPECT_TRUE(polls.for_phones()->right.empty());
  EXPECT_EQ(polls.for_phones()->reason, "");
  polls.follow({"Title", "l", {&predict, false, true}});
  EXPECT_EQ(polls.for_phones()->reason, "Yes");
  EXPECT_TRUE(polls.csv().ends_with("\"Title\",\"'=1+1, \"\"really\"\"?\",B,\"Yes\",yes,4,,1\n"))
      << polls.csv();
  polls.follow({"Title", "l", {&predict, true, false}});
  EXPECT_EQ(polls.shown()->votes_now(), 0U) << "a question that is asked anew";
  polls.count({.question = 2, .first = {0, 5}, .second = {0, 0}});
  EXPECT_TRUE(polls.csv().ends_with("yes,5,,2\n")) << polls.csv();
}

}  // namespace
}  // namespace host
