// What the check of a puzzle finds.
#include "app/teaching/puzzle/check.h"

#include "app/teaching/puzzle/game.h"
#include "tests/puzzle/puzzles.h"

namespace puzzle {
namespace {

std::string verdict(const Puzzle& puzzle, std::uint64_t bytes = 1ull << 30) {
  explore::Limits limits;
  limits.bytes = bytes;
  const Checked checked = check_puzzle(puzzle, limits);
  return checked.errors.empty() ? "true" : checked.errors.front();
}

TEST(PuzzleCheck, AShortestSolutionIsTrue) {
  EXPECT_EQ(verdict(read(kTwoCrowns, kTwoCrownsSolution)), "true");
}

TEST(PuzzleCheck, WritesTheSolutionForWhoHasNone) {
  EXPECT_EQ(verdict(read(kTwoCrowns)), "p.md:16: a shortest way has 6 moves");
  const std::string moves = check_puzzle(read(kTwoCrowns), {}).shortest;
  EXPECT_EQ(verdict(read(kTwoCrowns, "```solution\n" + moves + "```\n")), "true");
}

TEST(PuzzleCheck, SearchesFromDrawnLogs) {
  const std::string logs = "elections 1\nboot n1 log=1,2\nboot n2 log=1,2\nboot n3 log=1,3\n";
  const std::string rules = logs + "goal log n2 = 1:1 2:3 3:4\n";
  const std::string moves = check_puzzle(read(rules), {}).shortest;
  EXPECT_TRUE(moves.starts_with("campaign n3\n")) << moves;
  EXPECT_EQ(verdict(read(rules + "fewest 6\n", "```solution\n" + moves + "```\n")), "true");
  EXPECT_EQ(verdict(read(
                "elections 1\nboot n1 log=1,2\nboot n2 log=1,2\nboot n3 log=1\ngoal leader n3\n")),
            "p.md:17: the player cannot reach the goal with any moves");
  for (const char* bad : {"boot n4 log=1\n", "boot n1 log=1\n", "boot n3 log=x\n"}) {
    const Parsed parsed = parse_puzzle(
        file_with("elections 1\nboot n1 log=\n" + std::string(bad) + "goal leader n3\n"), "p.md");
    EXPECT_TRUE(!parsed.puzzle && parsed.errors.front().starts_with("p.md:15: ")) << bad;
  }
}

TEST(PuzzleCheck, FindsAShorterWay) {
  const std::string longer = "```solution\ncampaign n3\n" + kTwoCrownsSolution.substr(12);
  std::string rules = kTwoCrowns;
  rules.replace(rules.find("elections 2"), 11, "elections 3");
  EXPECT_EQ(verdict(read(rules, longer)), "p.md:16: the solution has 7 moves, and fewest says 6");
  rules.replace(rules.find("fewest 6"), 8, "fewest 7");
  EXPECT_EQ(verdict(read(rules, longer)), "p.md:16: a shortest way has 6 moves");
}

TEST(PuzzleCheck, ASolutionThatDoesNotSolveIsNone) {
  const std::string rules = "elections 2\ngoal violation election-safety\nfewest 6\n";
  EXPECT_EQ(verdict(read(rules, kTwoCrownsSolution)),
            "p.md:23: the solution does not reach the goal violation election-safety");
  EXPECT_EQ(verdict(read(rules, "```solution\ndeliver vote n1->n2\n```\n")),
            "p.md:18: the solution cannot go on: no such message is under way");
}

// The right rules hold whatever one does; with a wrong one there is a way.
TEST(PuzzleCheck, WhereOneCannotNothingBreaks) {
  const std::string refused = "```solution\ncampaign n1\ncampaign n2\ndeliver vote n1->n2\n```\n";
  const std::string rules = "elections 2\ngoal refused second-vote\nfewest 3\n";
  EXPECT_EQ(verdict(read(rules, refused)), "true");
  const std::string broken =
      verdict(read("mistake ask-before-sync\ncrashes 1\ndisks slow\n" + rules,
                   "```solution\ncampaign n1\ncampaign n2\nsync n2\n"
                   "deliver vote n1->n2\n```\n"));
  EXPECT_NE(broken, "true");
}

TEST(PuzzleCheck, SaysWhatItCouldNotProve) {
  EXPECT_NE(verdict(read(kTwoCrowns, kTwoCrownsSolution), 1000).find("write fewest 6 known"),
            std::string::npos);
}

// What the player does counts for the search that goes on from there.
TEST(PuzzleCheck, ASearchGoesOnFromTheMovesThatWereMade) {
  Game game(read(kTwoCrowns, kTwoCrownsSolution));
  session::Session session = *game.begin();
  for (std::size_t made = 0; made < 6; ++made) {
    const auto outcome = explore::search(game.question(), {});
    ASSERT_TRUE(outcome);
    EXPECT_EQ(outcome->schedule.size(), 6 - made);
    ASSERT_TRUE(game.make(session, game.puzzle().solution[made].command));
  }
  Game other(read(kTwoCrowns));
  session = *other.begin();
  // Both elections are spent, in different terms.
  ASSERT_TRUE(other.make(session, sim::Command{sim::Campaign{{1}}}));
  ASSERT_TRUE(other.make(session, sim::Command{sim::Campaign{{1}}}));
  EXPECT_EQ(explore::search(other.question(), {})->end, explore::End::kWhole);
}

}  // namespace
}  // namespace puzzle
