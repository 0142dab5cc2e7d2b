// A puzzle that is played: which moves there are, what they cost, and when it is solved.
#include "app/teaching/puzzle/game.h"

#include <fstream>
#include <sstream>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/puzzle/library.h"
#include "tests/puzzle/puzzles.h"
#include "tests/source_tree.h"

namespace puzzle {
namespace {

struct Playing {
  explicit Playing(Puzzle puzzle) : game(std::move(puzzle)), session(*game.begin()) {}
  // Empty: it was made.
  std::string make(const std::string& line) {
    const Status made = game.make(session, *scenario::parse_command(line));
    return made ? "" : made.error().message;
  }
  Game game;
  session::Session session;
};

TEST(Game, IsSolvedBehindTheMoveThatReachesTheGoal) {
  Playing playing(read(kTwoCrowns, kTwoCrownsSolution));
  for (const MoveLine& move : playing.game.puzzle().solution) {
    EXPECT_FALSE(playing.game.solved());
    EXPECT_EQ(playing.make(move.text), "");
  }
  EXPECT_TRUE(playing.game.solved());
  EXPECT_EQ(playing.game.count(), 6u);
  EXPECT_TRUE(playing.game.moves(playing.session).empty());
  EXPECT_EQ(playing.make("crash n1"), "it is solved");
  std::string solution = kTwoCrownsSolution.substr(12);
  solution.resize(solution.size() - 4);
  EXPECT_EQ(playing.game.solution(), solution);
}

TEST(Game, TakesOnlyMovesThatAreLeft) {
  Playing playing(read(kTwoCrowns));
  EXPECT_EQ(playing.make("put x 1 via n1"), "n1 does not lead");
  EXPECT_EQ(playing.make("crash n1"), "there is no crash left");
  EXPECT_EQ(playing.make("deliver vote n1->n2"), "no such message is under way");
  EXPECT_EQ(playing.make("heal").substr(0, 20), "that is no move here");
  EXPECT_EQ(playing.game.moves(playing.session).size(), 3u);
  EXPECT_EQ(playing.make("campaign n1"), "");
  EXPECT_EQ(playing.make("campaign n2"), "");
  EXPECT_EQ(playing.make("campaign n3"), "there is no election left");
  EXPECT_EQ(playing.game.moves(playing.session).size(), 4u);  // requests for votes
  EXPECT_EQ(playing.game.count(), 2u);
}

TEST(Game, OffersOnlyMovesThatCanBeMade) {
  for (const std::string& path :
       std::vector(*lesson::lessons_in(in_source_tree("assets/puzzles"), false))) {
    Playing playing(load_puzzle(path).parsed.puzzle.value());
    for (const MoveLine& written : playing.game.puzzle().solution) {
      for (const Move& move : playing.game.moves(playing.session)) {
        ASSERT_EQ(playing.make(scenario::print(move.command)), "") << path << ":" << written.line;
        ASSERT_TRUE(playing.game.step_back(playing.session));
      }
      ASSERT_EQ(playing.make(written.text), "");
    }
  }
}

TEST(Game, GoesBackMoveByMove) {
  Playing playing(read(kTwoCrowns));
  EXPECT_FALSE(playing.game.step_back(playing.session));
  EXPECT_EQ(playing.make("campaign n1"), "");
  const sim::Position behind = playing.session.position();
  EXPECT_EQ(playing.make("campaign n2"), "");
  EXPECT_TRUE(playing.game.step_back(playing.session));
  EXPECT_EQ(playing.session.position(), behind);
  EXPECT_EQ(playing.game.left().elections, 1u);
  // Whoever goes back by other ways has taken his moves back, too.
  ASSERT_TRUE(playing.session.seek(session::AtPosition{}));
  playing.game.look(playing.session);
  EXPECT_EQ(playing.game.count(), 0u);
  EXPECT_EQ(playing.make("campaign n2"), "");
}

TEST(Game, GoesOnFromTheEndOfAMove) {
  Playing playing(read(kTwoCrowns));
  const sim::Position begin = playing.session.position();
  ASSERT_EQ(playing.make("campaign n1"), "");
  const sim::Position behind = playing.session.position();
  ASSERT_EQ(playing.make("campaign n2"), "");
  const auto into_the_last_move = [&playing] {
    const std::uint64_t event = playing.session.position().events;
    return playing.session.seek(session::AtEvent{event});
  };
  ASSERT_TRUE(into_the_last_move());
  ASSERT_NE(playing.session.position(), behind);
  ASSERT_TRUE(playing.game.resume(playing.session));
  EXPECT_EQ(playing.session.position(), behind);
  EXPECT_EQ(playing.game.count(), 1u);
  ASSERT_TRUE(into_the_last_move());
  ASSERT_NE(playing.session.position(), begin);
  ASSERT_TRUE(playing.game.resume(playing.session));
  EXPECT_EQ(playing.session.position(), begin);
}

TEST(Game, SaysWhichRuleRefused) {
  Playing playing(read("elections 2\ngoal refused second-vote\n"));
  EXPECT_EQ(playing.make("campaign n1"), "");
  EXPECT_EQ(playing.make("campaign n2"), "");
  EXPECT_EQ(playing.make("deliver vote n1->n2"), "");
  ASSERT_EQ(playing.game.made().back().refusals.size(), 1u);
  EXPECT_EQ(playing.game.made().back().refusals[0].rule, explore::Defence::kSecondVote);
  EXPECT_EQ(playing.game.made().back().refusals[0].fact.node, raft::NodeId{2});
  EXPECT_TRUE(playing.game.solved());
}

// Its node leads without the write that the snapshot took from its log.
TEST(Game, AnyLeaderThatLacksACommittedEntryCounts) {
  const std::string path = in_source_tree("assets/puzzles/30-second-copy.md");
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  Parsed parsed = parse_puzzle(text.str(), path);
  ASSERT_TRUE(parsed.puzzle);
  Playing playing(*std::move(parsed.puzzle));
  for (const char* move :
       {"campaign n2", "deliver vote n2->n3", "deliver vote-reply n3->n2", "deliver append n2->n3",
        "deliver append-reply n3->n2", "put x 1 via n2", "dup snapshot-chunk n2->n3",
        "deliver append-reply n3->n2", "deliver append n2->n3", "deliver append-reply n3->n2",
        "deliver snapshot-chunk n2->n3", "campaign n3", "deliver vote n3->n1",
        "deliver vote-reply n1->n3"}) {
    EXPECT_FALSE(playing.game.solved());
    EXPECT_EQ(playing.make(move), "") << move;
  }
  EXPECT_TRUE(playing.game.solved());
}

TEST(Game, SlowDisksStoreWhenTheyAreTold) {
  Playing playing(read("elections 1\ncrashes 1\ndisks slow\ngoal leader n1\n"));
  EXPECT_EQ(playing.make("sync n1"), "the disk of n1 has nothing to store");
  EXPECT_EQ(playing.make("campaign n1"), "");
  EXPECT_EQ(playing.make("deliver vote n1->n2").substr(0, 28), "it waits for the disk of n1,");
  EXPECT_EQ(playing.make("sync n1"), "");
  EXPECT_EQ(playing.make("deliver vote n1->n2"), "");
}

TEST(Game, ADiskThatIsLostForgets) {
  Playing playing(read("elections 1\ncrashes 1\ndisks lost\ngoal term n1 = 0\n",
                       "```before\ncampaign n1\n```\n"));
  EXPECT_EQ(playing.game.count(), 0u);
  EXPECT_EQ(playing.session.view().node({1})->term, raft::Term{1});
  EXPECT_EQ(playing.make("crash n1"), "");
  EXPECT_TRUE(playing.game.solved());
}

TEST(Game, AWriteGoesByWayOfItsLeader) {
  Playing playing(read("elections 1\nwrites 1\ngoal commit n1 = 2\n",
                       "```before\ncampaign n1\ndeliver vote n1->n2\ndeliver vote-reply n2->n1\n"
                       "deliver append n1->n2\ndeliver append-reply n2->n1\n```\n"));
  EXPECT_EQ(playing.make("put x 1 via n1"), "");
  EXPECT_EQ(playing.game.left().writes, 0u);
  EXPECT_EQ(playing.make("deliver append n1->n2 nth=2"), "");
  EXPECT_EQ(playing.make("deliver append-reply n2->n1"), "");
  EXPECT_TRUE(playing.game.solved()) << playing.game.solution();
}

}  // namespace
}  // namespace puzzle
