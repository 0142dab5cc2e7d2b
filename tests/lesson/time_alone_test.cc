// Whether a goal is reached if nobody does anything more.
#include "app/teaching/lesson/time_alone.h"

#include <gtest/gtest.h>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/session.h"
#include "app/teaching/lesson/lesson.h"

namespace lesson {
namespace {

session::Session started() {
  sim::ClusterConfig config;
  config.seed = 7;
  config.nodes = 3;
  return *session::Session::start(config);
}

bool always() { return true; }

TEST(TimeAlone, FindsTheEventThatTheRunWillReach) {
  session::Session session = started();
  const scenario::Predicate goal = *scenario::parse_predicate("leader any");
  TimeAlone ahead(session.cluster(), goal, kGoalPatience);
  std::size_t pieces = 1;
  while (!ahead.look_ahead([] { return false; })) ++pieces;
  EXPECT_GT(pieces, 10u) << "a piece is an event";
  ASSERT_TRUE(ahead.reached());
  EXPECT_EQ(session.position(), sim::Position{}) << "the run itself stands still";
  ASSERT_TRUE(session.execute(*scenario::parse_statement("until leader any")));
  EXPECT_EQ(*ahead.reached(), session.position());
  EXPECT_EQ(ahead.facts().back().event, session.position().events);
}

TEST(TimeAlone, GivesUpBehindItsPatience) {
  session::Session session = started();
  TimeAlone never(session.cluster(), *scenario::parse_predicate("not up n1"), sim::ticks(30));
  EXPECT_TRUE(never.look_ahead(always));
  EXPECT_FALSE(never.reached());
  TimeAlone late(session.cluster(), *scenario::parse_predicate("leader any"), sim::ticks(1));
  EXPECT_TRUE(late.look_ahead(always));
  EXPECT_FALSE(late.reached());
}

TEST(TimeAlone, ATaskThatOnlyWaitsHasNoCommand) {
  const auto commands = [](const std::vector<std::string>& lines) {
    Commands out;
    for (const std::string& line : lines)
      out.statements.push_back(*scenario::parse_statement(line));
    return out;
  };
  EXPECT_TRUE(only_waits(commands({"tick 60"})));
  EXPECT_TRUE(only_waits(commands({"until leader any", "expect leader any"})));
  EXPECT_FALSE(only_waits(commands({"tick 3", "crash n1"})));
  EXPECT_FALSE(only_waits(commands({"put x 1", "tick 3"})));
}

}  // namespace
}  // namespace lesson
