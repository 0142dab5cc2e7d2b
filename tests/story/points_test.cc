// Which points a run has. Each kind has a run that shows it, and a near miss that differs in one
// place.
#include <algorithm>
#include <set>

#include "app/checking/experiment/search.h"
#include "app/simulation/scenario/print.h"
#include "app/teaching/story/points/finding.h"
#include "app/teaching/story/points/point_words.h"
#include "tests/story/runs.h"

namespace story {
namespace {

using enum PointKind;

// A semicolon stands for the end of a line.
session::Session run_of_lines(std::string lines) {
  std::replace(lines.begin(), lines.end(), ';', '\n');
  session::Session run = run_of(lines + "\nbookmark \"end\"\n");
  EXPECT_EQ(run.marks().empty() ? "" : run.marks().back().text, "end") << lines;
  return run;
}

FoundPoints points_in(const session::Session& run) {
  return *find_points(run.recording(), run.position());
}

const Point* first_of_kind(const FoundPoints& found, PointKind kind) {
  const auto one = std::find_if(found.all.begin(), found.all.end(),
                                [kind](const Point& point) { return point.kind == kind; });
  return one == found.all.end() ? nullptr : &*one;
}

// Returns the kinds of the cards, with a star at the preselected one.
std::string front_cards(const std::string& lines) {
  const FoundPoints found = points_in(run_of_lines(lines));
  std::string cards;
  for (std::size_t i = 0; i < found.in_front; ++i)
    cards += (i == 0 ? "" : " ") + std::string(point_kind_name(found.all[i].kind)) +
             (i == found.preselected ? "*" : "");
  return cards;
}

std::string commands_for(const std::string& lines, PointKind kind) {
  const session::Session run = run_of_lines(lines);
  const FoundPoints found = points_in(run);
  const Point* point = first_of_kind(found, kind);
  if (point == nullptr) return "no such point";
  experiment::Search search(
      run.recording(), run.position(), same_point(*point, Likeness::kSameNodes),
      {.may_go = [](const sim::Command& one) { return !sim::is_one_of<sim::Campaign>(one); },
       .other_seeds = 0});
  search.go_on();
  std::string needed;
  for (const experiment::Step& step : search.finding().enough.value_or(experiment::Steps{})) {
    if (!sim::is_one_of<sim::Campaign>(step.command)) needed += scenario::print(step.command) + ";";
  }
  return needed;
}

const std::string kThreeLed = "nodes 3;campaign n1;tick 5;",
                  kThreeWithX = kThreeLed + "put x 1;tick 5;";
const std::string kMessyRun =
    "seed 14;tick 15;put x 1 via n1;tick 6;partition {n5};tick 3;heal;tick 4;pause n2;tick "
    "3;resume n2;tick 4;partition {n1 n2} {n3 n4 n5};tick 3;put x 2 via n1;tick 20;put x 3 via "
    "n3;tick 4;put x 3 via n4;tick 6;get x via n1 read=local;tick 6;heal;tick 9;get x;tick 7;";

struct KindExample {
  PointKind kind;
  std::string lines;  // "[a|b]" is a in the run with the point, and b in the near miss
  std::string sentence;

  std::string variant(bool hit) const {
    const std::size_t open = lines.find('['), bar = lines.find('|'), close = lines.find(']');
    return lines.substr(0, open) +
           (hit ? lines.substr(open + 1, bar - open - 1) : lines.substr(bar + 1, close - bar - 1)) +
           lines.substr(close + 1);
  }
};

std::vector<KindExample> election_and_log_examples() {
  const std::string rival =
      kThreeWithX + "partition {n1};campaign n2;tick 5;put x 2 via n2;tick 5;";
  return {
      {kElection, "nodes 3;[|partition {n1};]campaign n1;tick 5",
       "n1 gets the votes of a majority, and leads term 1."},
      {kNewLeader, kThreeLed + "pause [n1|n3];campaign n2;tick 8",
       "n1 is paused, and n2 wins term 2."},
      {kKeptWrite, kThreeLed + "put x 1 via n1;tick [5|0.9];crash n1;tick 2;campaign n2;tick 8",
       "n1 crashes, and the new leader n2 still has x=1."},
      {kTwoLeaders, kThreeLed + "[partition {n1}|crash n1];campaign n2;tick 8",
       "n2 wins term 2, while n1 still believes that it leads."},
      {kSplitVote, "nodes 3;campaign n1;campaign n2;[campaign n3;|]tick 30",
       "n1, n2 and n3 split the votes of term 1."},
      {kRefusedCandidate,
       kThreeLed + "crash n3;[put x 1;|]tick 6;crash n1;tick 1;restart n3;campaign n3;tick 30",
       "n3 lacks x=1, so it gets too few votes."},
      {kDisruption, kThreeLed + "[|set pre-vote on;]partition {n3};tick 20;heal;tick 30",
       "n3's term 3 makes the leader n1 step down."},
      {kPreVote, kThreeLed + "set pre-vote on;partition {n3};tick [25|6];heal;tick 5",
       "n3 fails its pre-vote and stays in term 1, and n1 still leads."},
      {kCheckQuorum, kThreeLed + "set check-quorum on;partition {[n1|n2]};tick 25",
       "n1 hears from no majority, and gives up leading term 1."},
      {kHandover, kThreeLed + "[transfer|campaign] n2;tick 6",
       "n1 hands over to n2, which wins term 2."},
      {kCutLink, kThreeLed + "[|set check-quorum on;]cut n1 n3;tick 30",
       "n3 no longer hears the leader n1, and wins term 2."},
      {kReplication, kThreeLed + "put x 1;tick [5|0.9]",
       "n1 commits x=1 once a majority has stored it."},
      {kMinorityFails, kThreeLed + "crash n3;[|restart n3;]put x 1;tick 6",
       "n1 commits x=1 without n3."},
      {kMinorityFails, kThreeLed + "cut [n1->n3|n3->n1];link n1->n3 delay=3;put x 1;tick 6",
       "n1 commits x=1 without n3."},
      {kNoMajority, kThreeLed + "crash n3;[crash n2;|]put x 1;tick 8",
       "x=1 waits at n1, because no majority confirms it."},
      {kNoMajority, kThreeLed + "crash n1;[crash n2;|]tick 30",
       "n3 asks for votes, but no node reaches a majority."},
      {kCatchUp, kThreeLed + "crash n3;[put x 1;|]tick 8;restart n3;tick 6",
       "n3 has missed x=1, and gets it from n1."},
      {kCatchUp,
       kThreeLed + "put x 1;until in-flight append n1->n2 = 1;[drop|deliver] append n1->n2;tick 8",
       "n2 has missed x=1, and gets it from n1."},
      {kNoMajority, kThreeLed + "hold n2->n1;[hold n3->n1;|]put x 1;tick 8",
       "x=1 waits at n1, because no majority confirms it."},
      {kKeptWrite, kThreeLed + "cas x [absent|7] 9;tick 5;crash n1;campaign n2;tick 6",
       "n1 crashes, and the new leader n2 still has x:–→9."},
      {kDisruption, kThreeLed + "set pre-vote on;[|set check-quorum on;]cut n1 n3;tick 22",
       "n3's term 2 makes the leader n1 step down."},
      {kRefusedCandidate,
       "campaign n1;tick 5;crash n4;crash n5;[cut n1 n3;|]put x 1;tick 3;heal;campaign n3;tick 6",
       "n3 lacks x=1, so it gets too few votes."},
      // Without `via`, the client tries again, and its write succeeds.
      {kLostWrite,
       kThreeLed + "partition {n1};put x 1[ via n1|];tick 2;campaign n2;tick 6;heal;tick 9",
       "x=1 reaches no majority, so n2's entry replaces it."},
      {kLostWrite,
       kThreeLed + "[partition {n1};|]put x 1 via n1;tick 2;crash n1;campaign n2;tick 6",
       "x=1 reaches no majority, and the new leader n2 lacks it."},
      {kLostMajorityEntry,
       "nodes 3;boot n1 log=1,2 term=4;boot n2 log=1[,2|] term=4;boot n3 log=1,3 term=4;campaign "
       "n3;tick 9",
       "A majority had stored entry 2 of term 2, but n3 leads without it."},
      {kInheritedWrite,
       kThreeLed + "put x 1 via n1;tick [0.9|5];crash n1;tick 2;campaign n2;tick 8",
       "n1 leaves x=1 uncommitted, and n2 commits it in term 2."},
      {kLogRepair, "nodes 3;boot n1 log=1,3 term=3;boot n2 log=1[,2,2|] term=3;campaign n1;tick 9",
       "n2 drops its log from entry 2 on, and takes n1's entries."},
      {kBlackout,
       kThreeWithX + "crash n1;crash n2;[crash n3;restart n1|restart n1;crash n3];restart "
                     "n2;campaign n2;tick 6",
       "All nodes lose power, and the next leader n2 still has x=1."},
      {kRestart, kThreeWithX + "crash n3[| lose=disk];tick 8;restart n3;tick 4",
       "n3 restarts, and finds term 1 and x=1 on its disk."},
      {kCompaction, kThreeWithX + "put y 2;tick 5;[|partition {n1};]compact;tick 5",
       "n1 drops its log up to entry 2, and keeps its store."},
      {kSnapshot,
       kThreeLed + "crash n3;put x 1;tick 4;put y 2;tick 4;[compact;|]tick 4;restart n3;tick 15",
       "n3 has missed x=1, and gets a snapshot from n1."},
      {kStaleRead, rival + "get x via [n1|n3] read=local;tick 5",
       "n1 answers x=1 after the write x=2 has succeeded."},
      {kSafeRead, rival + "get x via [n1|n2];tick 6",
       "n1 reaches no majority, so a read of x has to wait."},
      {kRead, kThreeWithX + "get [x|y];tick 5", "n1 answers a read with x=1."},
      {kRedirect, kThreeLed + "put x 1 via [n2|n1];tick 4",
       "n2 refuses x=1, because it does not lead."},
      {kRetry,
       kThreeLed + "[|mistake no-dedupe on;]cut n1->c1;append x a;tick 8;mend n1->c1;tick 45",
       "x+=a is committed twice, but the stores skip the repeat."},
      {kBusyClients, kThreeLed + "[|crash n2;crash n3;]clients 5 think=1..3;tick 30",
       "The clients' first 11 writes are committed, up to entry 12."},
  };
}

std::vector<KindExample> member_and_failure_examples() {
  return {
      {kWalkBack,
       "nodes 3;[set fast-backtracking off;|]boot n1 log=1,3,3,3 term=3;boot n2 log=1,2,2,2 "
       "term=3;boot n3 log=1,3,3,3 term=3;campaign n1;tick 15",
       "n2 refuses 3 appends, until n1 finds that their logs match at entry 1."},
      {kLease,
       "set check-quorum on;" + kThreeWithX + "partition {n1};get x via n1[ read=lease|];tick 12",
       "n1 answers a read of x on its lease, which then ends without a majority."},
      {kNewMember, kThreeLed + "change [+|~]n4;tick 9",
       "n1 commits the entry that makes n4 a voter."},
      {kLearner, kThreeLed + "change [~|+]n4;tick 9",
       "n1 commits the entry that makes n4 a learner."},
      {kRemovedMember, kThreeLed + "[|partition {n1};]change -n3;tick 6",
       "n1 commits the entry that removes n3."},
      {kJointChange, kThreeLed + "change +n4[ +n5|];tick 12",
       "n1 commits one change for n4 and n5, and then needs two majorities."},
      {kHalt, kThreeWithX + "crash n3[ lose=disk|];tick 2;restart n3;tick 5",
       "n3 halts: the leader has counted entries that this node does not hold."},
      {kViolation,
       kThreeLed + "[mistake vote-without-log-check on;|]crash n3;put x 1;tick 6;crash n1;tick "
                   "1;restart n3;campaign n3;tick 5",
       "n3 leads without the committed write x=1."},
  };
}

std::vector<KindExample> kind_examples() {
  std::vector<KindExample> all = election_and_log_examples();
  for (const KindExample& one : member_and_failure_examples()) all.push_back(one);
  return all;
}

TEST(Points, EachKindIsFoundInItsRunAndNotInItsNearMiss) {
  std::set<PointKind> kinds;
  for (const KindExample& example : kind_examples()) {
    SCOPED_TRACE(example.lines);
    EXPECT_EQ(first_of_kind(points_in(run_of_lines(example.variant(false))), example.kind),
              nullptr);
    const FoundPoints found = points_in(run_of_lines(example.variant(true)));
    const Point* point = first_of_kind(found, example.kind);
    EXPECT_NE(point, nullptr);
    if (point == nullptr) continue;
    kinds.insert(point->kind);
    EXPECT_EQ(words_of(*point).sentence.english(), example.sentence);
    EXPECT_EQ(point, &found.all[found.preselected]) << front_cards(example.variant(true));
  }
  EXPECT_EQ(kinds.size(), static_cast<std::size_t>(kViolation) + 1);
}

TEST(Points, AnUntidyRunHasItsThreeCardsInTheOrderOfTheRun) {
  EXPECT_EQ(front_cards(kMessyRun), "two-leaders lost-write stale-read*");
  EXPECT_EQ(commands_for(kMessyRun, kTwoLeaders), "partition {n1 n2} {n3 n4 n5};");
  EXPECT_EQ(commands_for(kMessyRun, kLostWrite),
            "partition {n1 n2} {n3 n4 n5};put x 2 via n1;heal;");
  EXPECT_EQ(commands_for(kMessyRun, kStaleRead),
            "put x 1 via n1;partition {n1 n2} {n3 n4 n5};put x 3 via n4;get x read=local via n1;");
}

TEST(Points, WhatSurvivesNeedsItsFaultAndItsProof) {
  const std::string blackout = "crash n1;crash n2;crash n3;restart n1;restart n2;restart n3;";
  EXPECT_EQ(commands_for(kThreeWithX + "put y 2;tick 5;" + blackout +
                             "campaign n2;tick 5;get z;get x;tick 8",
                         kBlackout),
            "put x 1;" + blackout + "get x;");
  EXPECT_EQ(commands_for(
                kThreeLed + "crash n2;crash n3;put x 1;tick 9;restart n2;tick 6;restart n3;tick 5",
                kNoMajority),
            "crash n2;crash n3;put x 1;restart n2;");
}

TEST(Points, OfACutThatIsDrawnTwiceTheSecondStays) {
  EXPECT_EQ(commands_for("campaign n1;tick 5;partition {n1};tick 2;partition {n1 n2} {n3 n4 "
                         "n5};campaign n3;tick 6",
                         kTwoLeaders),
            "partition {n1 n2} {n3 n4 n5};");
}

TEST(Points, AFollowerThatFailsStaysAFollower) {
  EXPECT_EQ(commands_for(
                kThreeLed + "transfer n2;tick 5;crash n1;campaign n2;tick 5;put x 1 via n2;tick 5",
                kMinorityFails),
            "transfer n2;crash n1;put x 1 via n2;");
}

TEST(Points, ALearnerKeepsItsProofAndARefusalItsCrashedLeader) {
  EXPECT_EQ(
      commands_for(
          kThreeLed + "change ~n4;tick 9;crash n2;crash n3;put x 1 via n1;tick 9;restart n2;tick 6",
          kLearner),
      "change ~n4;crash n2;crash n3;put x 1 via n1;restart n2;");
  EXPECT_EQ(commands_for(
                kThreeLed + "crash n3;put x 1;tick 6;crash n1;tick 1;restart n3;campaign n3;tick 4",
                kRefusedCandidate),
            "crash n3;put x 1;crash n1;restart n3;");
}

TEST(Points, AFaultThatIsUndoneAtOnceGetsNoCard) {
  EXPECT_EQ(front_cards(kThreeLed + "crash n3;put x 1;tick 4;restart n3;tick 9"), "replication*");
  EXPECT_EQ(front_cards(kThreeLed + "crash n3;put x 1;tick 9;restart n3;tick 9"),
            "minority-fails catch-up* restart");
}

TEST(Points, AViolationIsPreselectedBeforeALaterPoint) {
  EXPECT_EQ(front_cards(kThreeWithX + "partition {n3};put x 2;tick 4;get x via n3 read=local;tick "
                                      "2;heal;tick 5;transfer n2;tick 6"),
            "stale-read* handover minority-fails");
}

TEST(Points, TheRepairAfterALostWriteIsOfferedButGetsNoCardBesideIt) {
  const std::string lines = kThreeLed + "partition {n1};put x 2 via n1;tick 40;heal;tick 10";
  const std::string cards = front_cards(lines);
  EXPECT_NE(cards.find("lost-write*"), std::string::npos) << cards;
  EXPECT_EQ(cards.find(point_kind_name(kLogRepair)), std::string::npos) << cards;
  EXPECT_NE(first_of_kind(points_in(run_of_lines(lines)), kLogRepair), nullptr);
}

TEST(Points, ARunInWhichNothingIsDoneHasNoPoint) {
  EXPECT_EQ(front_cards("tick 40"), "");
  EXPECT_EQ(front_cards("crash n2;tick 3"), "");
}

TEST(Points, RepetitionsDoNotFloodTheOffer) {
  std::string lines = kThreeLed;
  for (int i = 0; i < 20; ++i) lines += "put x " + std::to_string(i) + ";tick 3;";
  EXPECT_EQ(front_cards(lines), "replication*");
  EXPECT_EQ(points_in(run_of_lines(lines)).all.size(), 2U);  // one write and the election
}

TEST(Points, AScanInSlicesFindsTheSameAndReportsItsProgress) {
  const session::Session run = run_of_lines(kMessyRun);
  PointScan scan(run.recording(), run.position());
  std::vector<std::uint64_t> progress;
  while (!*scan.go_on([] { return false; })) progress.push_back(scan.permille());
  ASSERT_GT(progress.size(), 20U);
  EXPECT_TRUE(std::is_sorted(progress.begin(), progress.end()));
  EXPECT_GT(progress.back(), 900U);
  EXPECT_TRUE(
      std::ranges::equal(scan.points().all, points_in(run).all, {}, &Point::seen, &Point::seen));
}

}  // namespace
}  // namespace story
