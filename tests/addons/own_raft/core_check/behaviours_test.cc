// What every core has to do holds for ours. tests/addons/own_raft/cores/mistakes_test.py plants the
// mistakes.
#include <gtest/gtest.h>

#include <set>

#include "app/addons/own_raft/core_check/causes.h"
#include "app/addons/own_raft/core_check/play.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/source_tree.h"

namespace core_check {
namespace {

std::vector<Behaviour> of_both_courses() {
  std::vector<Behaviour> both = all();
  for (const Behaviour& behaviour : all(Course::kMit)) both.push_back(behaviour);
  return both;
}

TEST(Behaviours, HoldForTheBuiltInCoreWhateverTheSeed) {
  for (const Behaviour& behaviour : of_both_courses()) {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      session::RunOptions options;
      options.seed = seed;
      const auto outcome = session::run_scenario_text(behaviour.scenario, behaviour.name, options);
      EXPECT_EQ(outcome.exit, session::Exit::kOk) << "seed " << seed << ": " << outcome.message;
    }
  }
}

TEST(Behaviours, HaveTheirOwnNamesAndThePartsOfTheirCourse) {
  using Words = std::set<std::string>;
  for (const auto& [course, wanted] :
       {std::pair(Course::kTinyKv, Words{"2AA", "2AB", "2AC", "2C", "3A"}),
        std::pair(Course::kMit, Words{"3A", "3B", "3C", "3D"})}) {
    Words names, parts;
    for (const Behaviour& behaviour : all(course)) {
      for (const std::string& basis : behaviour.builds_on) {
        EXPECT_TRUE(names.contains(basis)) << behaviour.name << " comes before " << basis;
      }
      EXPECT_TRUE(names.insert(behaviour.name).second) << behaviour.name;
      parts.insert(behaviour.part);
    }
    EXPECT_EQ(parts, wanted);
    EXPECT_TRUE(names.contains("one-vote"));
    EXPECT_EQ(names.contains("transfer"), course == Course::kTinyKv);
  }
}

TEST(Behaviours, SayInWordsWhatIsWrongWhereTheyCanFail) {
  for (const Behaviour& behaviour : of_both_courses()) {
    const auto script = scenario::parse_script(behaviour.scenario, behaviour.name);
    ASSERT_TRUE(script) << script.error().message;
    for (const scenario::Statement& statement : script->statements) {
      const bool may_fail = std::holds_alternative<scenario::Until>(statement.what) ||
                            std::holds_alternative<scenario::Never>(statement.what) ||
                            std::holds_alternative<scenario::Expect>(statement.what);
      EXPECT_EQ(may_fail, !comment(behaviour, statement.place.line).empty())
          << statement.place.text();
    }
  }
}

Behaviour named(std::string name, std::vector<std::string> builds_on = {}) {
  Behaviour behaviour;
  behaviour.name = std::move(name);
  behaviour.builds_on = std::move(builds_on);
  return behaviour;
}

Outcome failure(std::string cause, bool breaks_rule) {
  Outcome outcome;
  outcome.cause = std::move(cause);
  outcome.breaks_rule = breaks_rule;
  return outcome;
}

TEST(Causes, TheSamePanicAtAnotherNodeIsNoNewsButAnotherLineIs) {
  Causes causes;
  EXPECT_EQ(causes.add(named("a"), failure("n1 halts at call 2: log.go:41", true)), std::nullopt);
  EXPECT_EQ(causes.add(named("b"), failure("n3 halts at call 17: log.go:41", true)), "a");
  EXPECT_EQ(causes.add(named("c", {"a"}), failure("n1 halts at call 2: log.go:52", true)),
            std::nullopt);
}

TEST(Causes, WhatDoesNotHappenIsBlamedOnAFailedBasisOnly) {
  Causes causes;
  EXPECT_EQ(causes.add(named("a"), failure("nobody leads", false)), std::nullopt);
  EXPECT_EQ(causes.add(named("b", {"a"}), failure("nothing is committed", false)), "a");
  EXPECT_EQ(causes.add(named("c", {"b"}), failure("no snapshot is sent", false)), "a");
  EXPECT_EQ(causes.add(named("d"), failure("no timer fires", false)), std::nullopt);
}

TEST(Behaviours, AreNotCheckedIfTheirSituationDoesNotCome) {
  Behaviour behaviour = named("rare");
  behaviour.scenario = "nodes 3\nuntil leader any within 1  # not checked: nobody leads yet\n";
  const auto outcome =
      play(behaviour, "python3 '" + std::string(in_source_tree("assets/cores/raft.py")) + "'", {});
  ASSERT_TRUE(outcome) << outcome.error().message;
  EXPECT_FALSE(outcome->holds);
  EXPECT_FALSE(outcome->checked);
  EXPECT_EQ(outcome->why, "not checked: nobody leads yet");
}

}  // namespace
}  // namespace core_check
