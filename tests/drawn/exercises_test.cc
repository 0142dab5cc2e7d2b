#include <algorithm>
#include <map>
#include <set>

#include "app/checking/drawn/witness.h"
#include "app/teaching/exercises/generator.h"
#include "app/teaching/exercises/sheets.h"
#include "tests/drawn/drawings.h"

namespace exercises {
namespace {

std::vector<Problem> problems_of(Kind kind, std::uint64_t level, std::size_t count) {
  Generator generator(7, level);
  std::vector<Problem> problems;
  while (problems.size() < count) problems.push_back(generator.next(kind).value());
  return problems;
}

bool plays(const std::optional<std::string>& witness) {
  return witness && session::run_scenario_text(*witness, "witness", {}).exit == session::Exit::kOk;
}

// The share of the problems, in per cent, that a way of guessing gets right.
template <class Guess>
std::size_t score(const std::vector<Problem>& problems, const Guess& guess) {
  const auto right = std::count_if(problems.begin(), problems.end(),
                                   [&](const Problem& one) { return guess(one) == one.right; });
  return 100 * static_cast<std::size_t>(right) / problems.size();
}

struct Exercises : testing::TestWithParam<std::uint64_t> {};

TEST_P(Exercises, TheRealClusterConfirmsTheKeys) {
  for (const Problem& one : problems_of(Kind::kOccur, GetParam(), 8)) {
    const drawn::Occurrence found = drawn::can_occur(one.drawing);
    ASSERT_EQ(found.can, one.options[one.right].text.english() == "Yes");
    EXPECT_TRUE(found.can == false || plays(drawn::past_witness(one.drawing, found.reigns)));
  }
  for (const Problem& one : problems_of(Kind::kElect, GetParam(), 4)) {
    for (std::size_t place = 0; place < one.drawing.size(); ++place) {
      auto run = session::run_scenario_text(drawn::election_witness(one.drawing, place), "w", {});
      const std::string name = "n" + std::to_string(place + 1);
      EXPECT_EQ(run.session.value().view().leader == drawn::id_of(place),
                one.options[one.right].text.english().find(name) != std::string::npos);
    }
  }
  for (const Problem& one : problems_of(Kind::kEntry, GetParam(), 9)) {
    const std::string answer = one.options[one.right].text.english();
    EXPECT_EQ(plays(drawn::entry_witness(one.drawing, one.entry.value(), true)),
              !answer.starts_with("No "));
    EXPECT_EQ(plays(drawn::entry_witness(one.drawing, one.entry.value(), false)),
              !answer.starts_with("Every "));
  }
}

TEST_P(Exercises, GuessingScoresBadly) {
  for (const Kind kind : {Kind::kOccur, Kind::kElect, Kind::kEntry, Kind::kNode}) {
    SCOPED_TRACE(kKindNames[static_cast<std::size_t>(kind)]);
    const std::vector<Problem> problems = problems_of(kind, GetParam(), 252);
    const std::size_t most = kind == Kind::kOccur ? 50 : 45;
    for (std::size_t option = 0; option < 4; ++option)
      EXPECT_LE(score(problems, [option](const Problem&) { return option; }), most);
    const auto longest = [](const Problem& one) {
      const auto shorter = [](const Option& a, const Option& b) {
        return a.text.english().size() < b.text.english().size();
      };
      return static_cast<std::size_t>(
          std::max_element(one.options.begin(), one.options.end(), shorter) - one.options.begin());
    };
    EXPECT_LE(score(problems, longest), most);
    if (kind != Kind::kEntry) continue;
    for (const std::size_t otherwise : {1U, 2U}) {
      const auto by_majority = [otherwise](const Problem& one) {
        const auto copies = std::count_if(
            one.drawing.begin(), one.drawing.end(),
            [&](const auto& node) { return drawn::holds(node.log, one.entry.value()); });
        return static_cast<std::size_t>(copies) >= drawn::majority(one.drawing) ? 0 : otherwise;
      };
      EXPECT_LE(score(problems, by_majority), most);
    }
  }
}

TEST_P(Exercises, NoTwoDifferOnlyInTheOrderOfNodes) {
  std::set<std::multiset<drawn::Log>> seen;
  for (const Problem& one : problems_of(Kind::kOccur, GetParam(), 250)) {
    std::multiset<drawn::Log> logs;
    for (const drawn::Node& node : one.drawing) logs.insert(node.log);
    EXPECT_TRUE(seen.insert(logs).second) << drawn::boot_lines(one.drawing);
  }
}

TEST_P(Exercises, EachOptionDiffersAndEachWrongOneHasFeedback) {
  for (const Kind kind : {Kind::kOccur, Kind::kElect, Kind::kEntry, Kind::kNode}) {
    for (const Problem& one : problems_of(kind, GetParam(), 60)) {
      std::set<std::string> texts;
      for (std::size_t i = 0; i < one.options.size(); ++i) {
        EXPECT_TRUE(texts.insert(one.options[i].text.english()).second);
        EXPECT_EQ(one.options[i].feedback.empty(), i == one.right) << one.question.english();
      }
      EXPECT_GT(one.why.english().size(), 30U);
    }
  }
}

TEST_P(Exercises, StateTheTermAndTheClusterWhereTheyMatter) {
  for (const Kind kind : {Kind::kOccur, Kind::kElect, Kind::kEntry}) {
    for (const Problem& one : problems_of(kind, GetParam(), 40)) {
      const std::string question = one.question.english();
      const std::string term = std::to_string(drawn::highest_term(one.drawing).value);
      // A candidate raises its own term, so no election depends on it.
      EXPECT_EQ(question.starts_with("All nodes are in term " + term + "."), kind != Kind::kElect);
      EXPECT_EQ(question.ends_with("with no other nodes?"), kind == Kind::kOccur);
      if (kind != Kind::kOccur) continue;
      // A student who types the logs without their term gets the answer of the key.
      const drawn::Drawing typed = drawn::drawn_as(logs_in_words(one).english());
      EXPECT_EQ(drawn::can_occur(typed).can, one.right == 0) << drawn::log_lines(typed);
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Levels, Exercises, testing::Values(1, 2, 3));

}  // namespace
}  // namespace exercises
