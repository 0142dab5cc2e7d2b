// How a stretch of a run is shown: slow where something happens, quick where nothing does.
#include "app/presenting/pace.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "app/explaining/explain/run_words.h"
#include "app/simulation/session/run_scenario.h"
#include "app/simulation/session/session.h"

namespace explain {
namespace {

sim::Fact fact(std::uint64_t event, std::uint64_t millis, sim::FactKind kind,
               const std::string& text = "") {
  sim::Fact out;
  out.event = event;
  out.at = {millis};
  out.kind = kind;
  out.text = text;
  return out;
}

// For how many seconds the run stands right behind the event.
double moment(const Pace& pace, std::uint64_t event) {
  constexpr double kStep = 0.01;
  int steps = 0;
  for (double second = 0; second < pace.seconds(); second += kStep)
    steps += pace.at(second).events == event ? 1 : 0;
  return steps * kStep;
}

TEST(Pace, EachEventOfOneInstantHasItsMoment) {
  const std::deque<sim::Fact> facts{fact(1, 500, sim::FactKind::kVote),
                                    fact(2, 500, sim::FactKind::kVote),
                                    fact(3, 500, sim::FactKind::kVote)};
  const Pace pace(facts, {{500}, 0}, {{500}, 3});
  EXPECT_GE(moment(pace, 1), 0.3);
  EXPECT_GE(moment(pace, 2), 0.3);
  EXPECT_EQ(pace.at(pace.seconds()), (sim::Position{{500}, 3}));
}

TEST(Pace, QuietTimePassesQuicklyAndSlowsDownBeforeSomethingHappens) {
  const std::deque<sim::Fact> facts{fact(900, 300'000, sim::FactKind::kCrash)};
  const Pace pace(facts, {}, {{300'000}, 900});
  EXPECT_LE(pace.seconds(), Pace::kMost);
  double slow = 0, quick = 0;
  for (double second = 0.01; second < pace.seconds(); second += 0.01) {
    const std::uint64_t at = pace.at(second).at.millis;
    (at >= 298'800 && at < 300'000 ? slow : quick) += at < 300'000 ? 0.01 : 0;
  }
  EXPECT_GE(slow, 0.4) << "the last tick or so can be followed";
  EXPECT_LE(quick, 2);
}

TEST(Pace, TakesTwoToSixSecondsAndNoneWhereNothingIsToBeSeen) {
  std::deque<sim::Fact> many;
  for (std::uint64_t i = 1; i <= 200; ++i) many.push_back(fact(i, i * 100, sim::FactKind::kCommit));
  EXPECT_DOUBLE_EQ(Pace(many, {}, {{20'000}, 200}).seconds(), Pace::kMost);
  const std::deque<sim::Fact> one{fact(1, 0, sim::FactKind::kCrash)};
  EXPECT_DOUBLE_EQ(Pace(one, {}, {{0}, 1}).seconds(), Pace::kLeast);
  auto run = session::Session::start({});
  ASSERT_TRUE(run->act(sim::SetOption{{}, "pre-vote", "on"}));
  EXPECT_EQ(Pace(run->facts(), {}, run->position()).seconds(), 0);
  EXPECT_EQ(Pace({}, {{500}, 7}, {{500}, 7}).seconds(), 0);
}

TEST(Pace, NeverGoesBackAndEndsWhereTheRunDoes) {
  session::RunOutcome outcome = session::run_scenario_text(
      "seed 7\nnodes 5\ncampaign n1\nuntil leader n1\nput x 1\nuntil converged within 30\ntick 40\n"
      "crash n1\ntick 7\n",
      "test", {});
  const session::Session session = *std::move(outcome.session);
  const sim::Position from{session.facts()[40].at, session.facts()[40].event};
  const Pace pace(session.facts(), from, session.position());
  sim::Position before = from;
  for (double second = 0; second < pace.seconds(); second += 0.013) {
    const sim::Position now = pace.at(second);
    EXPECT_GE(now.at, before.at);
    EXPECT_GE(now.events, before.events);
    before = now;
  }
  EXPECT_EQ(pace.at(pace.seconds()), session.position());
  EXPECT_EQ(pace.at(99), session.position());
}

}  // namespace
}  // namespace explain
