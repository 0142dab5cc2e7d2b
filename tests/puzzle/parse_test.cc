// What a puzzle's file says, and what is said where it is wrong.
#include "tests/puzzle/puzzles.h"

namespace puzzle {
namespace {

std::string error_of(const std::string& text) {
  const Parsed parsed = parse_puzzle(text, "p.md");
  return parsed.errors.empty() ? "" : parsed.errors.front();
}

TEST(PuzzleFile, HasStoryTaskMovesAndWhatIsBehind) {
  const Puzzle puzzle = read(kTwoCrowns, "```hint\nLook.\n```\n" + kTwoCrownsSolution + "\nWhy.\n");
  EXPECT_EQ(puzzle.title, "T");
  EXPECT_EQ(puzzle.point, "G.");
  ASSERT_EQ(puzzle.intro.size(), 1u);
  EXPECT_EQ(lesson::plain(puzzle.intro[0].text), "A story.");
  EXPECT_EQ(lesson::plain(puzzle.task[0].text), "Do it.");
  EXPECT_EQ(lesson::plain(puzzle.behind[0].text), "Why.");
  EXPECT_EQ(puzzle.hints.size(), 1u);
  EXPECT_EQ(puzzle.solution.size(), 6u);
  EXPECT_EQ(puzzle.fewest, 6u);
  EXPECT_TRUE(puzzle.proven);
  EXPECT_FALSE(puzzle.holds());
  EXPECT_EQ(puzzle.bounds.campaigns, 2u);
  EXPECT_EQ(puzzle.bounds.writes, 0u);
  EXPECT_TRUE(puzzle.bounds.sure_disks);
}

TEST(PuzzleFile, WhatWasDoneBeforeIsNotTakenFromThePlayer) {
  const Puzzle puzzle = read("elections 1\nwrites 2\ngoal refused older-log\n",
                             "```before\ncampaign n1\nput x 1 via n1\ncrash n2\n```\n");
  EXPECT_EQ(puzzle.bounds.campaigns, 2u);
  EXPECT_EQ(puzzle.bounds.writes, 3u);
  EXPECT_EQ(puzzle.bounds.crashes, 1u);
  EXPECT_EQ(puzzle.bounds.terms, 2u);
  EXPECT_EQ(puzzle.bounds.entries, 5u);
  EXPECT_TRUE(puzzle.holds());
}

TEST(PuzzleFile, IsToldFromALesson) {
  EXPECT_TRUE(is_puzzle(file_with("elections 1\n")));
  EXPECT_TRUE(is_puzzle("```` puzzle \r\n"));
  EXPECT_FALSE(is_puzzle("# A puzzle\n\npuzzle\n\n```raft\nsay \"puzzle\"\n```\n"));
}

TEST(PuzzleFile, SaysWhatIsWrongAndWhere) {
  struct Case {
    std::string rules, error;
  };
  for (const Case& one : std::initializer_list<Case>{
           {"elections 9\ngoal no leader\n", "p.md:13: elections expects a number from 1 to 7"},
           {"elections 1\ngoal violation x\n", "p.md:14: there is no check 'x'"},
           {"elections 1\ngoal refused x\n", "p.md:14: there is no rule 'x'; there is older-log"},
           {"elections 1\ngoal value n1 x = 1\n", "p.md:14: a search cannot test"},
           {"elections 1\nmistake x\n", "p.md:14: there is no mistake 'x'"},
           {"elections 1\ndisks wet\n", "p.md:14: disks are sure"},
           {"elections 1\nlives 3\n", "p.md:14: expected nodes, elections,"},
           {"elections 1\n", "p.md:12: goal is missing"},
           {"goal no leader\n", "p.md:12: elections is missing"},
           {"elections 7\nwrites 6\ngoal no leader\n", "p.md:12: with what was done before"}}) {
    const std::string error = error_of(file_with(one.rules));
    EXPECT_EQ(error.substr(0, one.error.size()), one.error) << one.rules;
  }
  EXPECT_EQ(error_of(file_with(kTwoCrowns, "```solution\ntick 5\n```\n")),
            "p.md:20: only moves are allowed here, and passing time is not a move");
  EXPECT_EQ(error_of(file_with(kTwoCrowns, "```solution\ncampain n1\n```\n")).substr(0, 10),
            "p.md:20:1:");
}

TEST(PuzzleFile, TakesNoControlCharacters) {
  std::string text = file_with(kTwoCrowns);
  text.insert(text.find("story"), 1, '\0');
  EXPECT_EQ(error_of(text), "p.md:6: a control character is not allowed here");
}

TEST(PuzzleFile, ATranslationHasTheSameRulesAndMoves) {
  const Puzzle original = read(kTwoCrowns, kTwoCrownsSolution);
  EXPECT_TRUE(differences(original, original).empty());
  EXPECT_EQ(differences(original, read(kTwoCrowns)).size(), 1u);
  EXPECT_EQ(differences(original, read("nodes 5\n" + kTwoCrowns, kTwoCrownsSolution)).size(), 0u);
  EXPECT_EQ(
      differences(original, read("elections 3\ngoal no leader\nfewest 6\n", kTwoCrownsSolution))
          .size(),
      1u);
}

}  // namespace
}  // namespace puzzle
