#include "app/explaining/step/stops.h"

#include "app/simulation/scenario/impossible.h"
#include "app/simulation/scenario/parser.h"
#include "tests/step/runs.h"

namespace step {
namespace {

Stops only(std::string_view name, std::uint64_t node = 0) {
  Stops stops{.kinds = {}, .node = {node}};
  for (std::size_t i = 0; i < kStopKinds; ++i) stops.kinds[i] = stop_kinds()[i].name == name;
  EXPECT_EQ(stops.kinds.count(), 1U);
  return stops;
}

HitFinder searched(session::Session& session) {
  HitFinder finder;
  finder.follow(session, session.breakpoints(), [] { return true; });
  EXPECT_TRUE(finder.done());
  return finder;
}

TEST(Stops, HitsLieBeforeAndAfterTheMoment) {
  session::Session session = example("old-leader");
  ASSERT_TRUE(session.seek(session::AtEvent{300}));
  const HitFinder finder = searched(session);
  EXPECT_EQ(finder.next(only("append-refused"), 300)->at.events, 513U);
  EXPECT_EQ(finder.previous(only("append-refused"), 513)->node, raft::NodeId{4});
  EXPECT_FALSE(finder.previous(only("append-refused", 1), 513));
  EXPECT_EQ(finder.words(*finder.next(only("entries-removed"), 0)), "n1 removes entries");
  EXPECT_EQ(session.position().events, 300U);
}

TEST(Stops, PlayingHaltsAtEachHitThatTheSearchFinds) {
  session::Session session = example("old-leader");
  session.breakpoints().push_back(*scenario::parse_goal("no leader"));
  session.breakpoints().push_back(*scenario::parse_goal("commit n2 >= 5"));
  Stops stops;
  stops.kinds.set();
  const HitFinder finder = searched(session);
  const sim::Position end = session.position();
  ASSERT_TRUE(session.seek(session::AtEvent{0}));
  std::size_t halts = 0;
  while (const auto hit = finder.next(stops, session.position().events)) {
    ASSERT_TRUE(run_to_stop(session, stops, end.at + sim::Duration{1}));
    ASSERT_EQ(session.position(), hit->at);
    ++halts;
  }
  EXPECT_GT(halts, 20U);
  EXPECT_EQ(finder.count(kStopKinds + 1, {}), 1U);
}

TEST(Stops, TheSearchGoesOnInSlicesAndStartsAgainOnAnotherBranch) {
  session::Session session = example("old-leader");
  HitFinder finder;
  finder.follow(session, {}, [] { return false; });
  EXPECT_FALSE(finder.done());
  finder.follow(session, {}, [] { return true; });
  EXPECT_TRUE(finder.next(only("entries-removed"), 0));
  ASSERT_TRUE(session.seek(session::AtEvent{100}));
  ASSERT_TRUE(session.act(sim::Crash{{5}}));
  session.tick(sim::ticks(40));
  finder.follow(session, {}, [] { return true; });
  EXPECT_FALSE(finder.next(only("entries-removed"), 0));
  EXPECT_EQ(finder.next(only("node-stops"), 0)->at.events, 101U);
}

TEST(Stops, ALookAfterTheEndLeavesTheRunAlone) {
  session::Session session = run_of("tick 1");
  const sim::Position end = session.position();
  const HitFinder finder = searched(session);
  const auto hit = finder.after_end(session, only("leader"));
  ASSERT_TRUE(hit);
  EXPECT_FALSE(finder.after_end(session, only("snapshot")));
  EXPECT_EQ(session.tip(), end);
  ASSERT_TRUE(run_to_stop(session, only("leader"), {100'000}));
  EXPECT_EQ(session.position(), hit->at);
}

TEST(Stops, TheSpreadHitsFollowTheStopsAndTheRun) {
  session::Session run = run_of("nodes 3\ncampaign n1\nuntil converged\n");
  HitFinder finder;
  const auto count = [&](const Stops& stops) {
    finder.follow(run, {}, [] { return true; });
    return finder.spread(stops).size();
  };
  Stops applies = find_stop("apply")->stops;
  EXPECT_EQ(count(find_stop("leader")->stops), 1U);
  EXPECT_EQ(count(applies), 3U);
  applies.node = {2};
  EXPECT_EQ(count(applies), 1U);
  ASSERT_TRUE(run.execute(*scenario::parse_statement("put x 1")));
  run.tick(sim::ticks(9));
  EXPECT_EQ(count(applies), 2U);
}

}  // namespace
}  // namespace step
