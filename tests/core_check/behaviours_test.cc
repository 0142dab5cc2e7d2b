// What every core has to do holds for ours, and names the mistake of a core that has one.
#include <gtest/gtest.h>

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "app/checking/core_check/causes.h"
#include "app/checking/core_check/play.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/recording.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/files/whole_file.h"
#include "tests/source_tree.h"

namespace core_check {
namespace {

namespace fs = std::filesystem;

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

struct Mistake {
  std::string what;
  std::vector<std::pair<std::string, std::string>> replaced;  // in raft.py
  std::string behaviour;                                      // that names it
  std::string why;                                            // a part of the sentence
};

void PrintTo(const Mistake& mistake, std::ostream* out) { *out << mistake.what; }

class PlantedMistake : public testing::TestWithParam<Mistake> {
 protected:
  PlantedMistake()
      : file_(fs::temp_directory_path() /
              ("raftarium-" + GetParam().what + "-" + std::to_string(::getpid()) + ".py")) {}
  ~PlantedMistake() override { fs::remove(file_); }

  // The file with the mistake in it.
  std::string planted() {
    auto text = files::read_file(in_source_tree("assets/cores/raft.py"), session::kMaxFileBytes);
    if (!text) return text.error().message;
    for (const auto& [right, wrong] : GetParam().replaced) {
      const std::size_t at = text->find(right);
      EXPECT_NE(at, std::string::npos) << right;
      if (at != std::string::npos) text->replace(at, right.size(), wrong);
    }
    EXPECT_TRUE(files::write_file(file_.string(), *text));
    return file_.string();
  }

 private:
  fs::path file_;
};

TEST_P(PlantedMistake, IsNamed) {
  for (const Behaviour& behaviour : all()) {
    if (behaviour.name != GetParam().behaviour) continue;
    const auto outcome = play(behaviour, "python3 '" + planted() + "'", {});
    ASSERT_TRUE(outcome) << outcome.error().message;
    EXPECT_TRUE(outcome->answers);
    EXPECT_FALSE(outcome->holds);
    EXPECT_NE(outcome->why.find(GetParam().why), std::string::npos) << outcome->why;
    EXPECT_GT(outcome->event, 0u);
    return;
  }
  FAIL() << "there is no behaviour " << GetParam().behaviour;
}

INSTANTIATE_TEST_SUITE_P(
    Behaviours, PlantedMistake,
    testing::Values(
        Mistake{"half-is-enough",
                {{"2 * len(nodes & self.voters) > len(", "2 * len(nodes & self.voters) >= len("}},
                "majority",
                "your n1 leads term 1 with the votes of n1 n2 alone"},
        Mistake{"votes-twice",
                {{"free = self.vote in (0, m[\"from\"])", "free = True"}},
                "one-vote",
                "your n3 votes for n2; the reference core refuses: I already voted for n1"},
        Mistake{"vote-given-back",
                {{"        self.role = \"follower\"\n        self.leader = leader",
                  "        self.role = \"follower\"\n        self.vote = 0\n        self.leader = "
                  "leader"}},
                "vote-lasts",
                "your n3 votes for n2; the reference core refuses: I already voted for n1"},
        Mistake{"log-not-compared",
                {{"granted = free and complete", "granted = free"}},
                "complete-log",
                "your n2 votes for n3; the reference core refuses"},
        // One entry at a time: an old one is acknowledged before the leader's own.
        Mistake{
            "old-term-by-counting",
            {{"[progress.next - self.first:]",
              "[progress.next - self.first:progress.next + 1 - self.first]"},
             {"progress.next = self.last + 1", "progress.next = min(progress.next, self.last) + 1"},
             {"index > self.commit and self.term_at(index) == self.term", "index > self.commit"}},
            "earlier-terms",
            "commits entry 2 of term 1 by counting"},
        Mistake{"append-always-truncates",
                {{"if index > self.commit and self.term_at(index) != entry[\"term\"]",
                  "if index > self.commit"}},
                "late-append",
                "your n2's log ends at 2 after this append; the reference core's ends at 3"},
        Mistake{"vote-lost-on-restart",
                {{"self.vote: int = self.saved[\"vote\"]", "self.vote: int = 0"}},
                "vote-survives",
                "your n3 starts without its vote for n1 in term 1, although its disk has it"},
        Mistake{"raises-an-exception",
                {{"def handle_append(self, m: Json) -> None:",
                  "def handle_append(self, m: Json) -> None:\n        m[\"inedx\"]"}},
                "write",
                "KeyError: 'inedx'"}),
    [](const auto& test) {
      std::string name = test.param.what;
      std::replace(name.begin(), name.end(), '-', '_');
      return name;
    });

}  // namespace
}  // namespace core_check
