#include <gtest/gtest.h>

#include <cstdlib>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "app/simulation/session/run_scenario.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/story/played/blame_searches.h"
#include "app/teaching/story_cards/story_offer.h"
#include "tests/source_tree.h"

namespace story_cards {
namespace {

using story::PointKind;
using CardLines = std::vector<std::string>;

// With this seed n1 leads first, and n4 wins after the partition.
constexpr const char* kOfferBoot = "seed 14\ntick 15\n";
constexpr const char* kOfferCut = "partition {n1 n2} {n3 n4 n5}";

session::Session offered_run(const std::string& scenario) {
  session::RunOutcome outcome = session::run_scenario_text(kOfferBoot + scenario, "test", {});
  EXPECT_NE(outcome.exit, session::Exit::kFailed) << outcome.message;
  if (!outcome.session) std::abort();
  return *std::move(outcome.session);
}

// An offer in which the first point of a kind is chosen.
struct Chosen {
  Chosen(const session::Session& run, PointKind kind)
      : offer(*StoryOffer::start(run.recording(), {.only_chosen = true})) {
    offer->go_on([this] { return !offer->has_titles(); });
    offer->choose(StoryOffer::kEverything);
    for (std::size_t i = offer->points(); i-- > 0;) {
      if (offer->card(i).point->kind == kind) offer->choose(i);
    }
    EXPECT_NE(offer->chosen(), StoryOffer::kEverything);
  }
  Chosen(const std::string& scenario, PointKind kind) : Chosen(offered_run(scenario), kind) {}

  const StoryCard& card() const {
    offer->go_on();
    EXPECT_EQ(offer->chosen_card().failure.english(), "");
    return offer->chosen_card();
  }
  CardLines lines() const {
    CardLines all;
    for (const OfferedCommand& command : card().commands) all.push_back(command.line);
    return all;
  }
  std::string notes() const {
    std::string all;
    for (const words::Phrase& note : card().notes) all += note.english();
    return all;
  }

  std::unique_ptr<StoryOffer> offer;
};

sim::NodeId newest_leader_at(const session::Recording& run, const session::Target& target) {
  Result<session::Session> played = session::Session::replay(run, target);
  EXPECT_TRUE(played) << played.error().message;
  sim::NodeId leader;
  raft::Term term;
  for (const sim::NodeView& node : played->view().nodes) {
    if (node.role != sim::RoleName::kLeader || node.term < term) continue;
    leader = node.id;
    term = node.term;
  }
  return leader;
}

TEST(StoryOffer, SlicesChangeNothingAndProgressNeverFalls) {
  const session::Session run = offered_run("get y\ntick 5\ncrash n1\ntick 90\n");
  const Chosen whole(run, PointKind::kNewLeader), sliced(run, PointKind::kNewLeader);
  std::uint64_t slices = 0, permille = 0;
  for (; !sliced.offer->go_on([] { return false; }); ++slices) {
    EXPECT_GE(sliced.offer->permille(), permille);
    permille = sliced.offer->permille();
  }
  EXPECT_GT(slices, 50U);
  EXPECT_EQ(sliced.card().draft.markdown, whole.card().draft.markdown);
  EXPECT_LT(whole.card().run->main.end->at.at.millis, 45'000U);
  EXPECT_TRUE(whole.offer->original() == run.recording());
}

TEST(StoryOffer, ALongSearchForACauseRunsInSlices) {
  const session::Session run = offered_run(
      "mistake no-dedupe on\nmistake local-read on\nput x 1\ntick 90\npartition {n1}\ncampaign "
      "n2\ntick 5\nput x 2 via n2\ntick 5\nget x via n1\ntick 3\nexpect violation "
      "linearizability\n");
  story::BlameSearches later;
  EXPECT_FALSE(story::draft_with_steps(run.recording(), {.later = &later}));
  EXPECT_NE(later.unfinished(), nullptr);
  const Chosen chosen(run, PointKind::kStaleRead);
  chosen.offer->choose(StoryOffer::kEverything);
  while (chosen.offer->is_busy()) chosen.offer->go_on([] { return false; });
  EXPECT_EQ(chosen.card().draft.markdown, *story::draft(run.recording(), {}));
}

TEST(StoryOffer, ALostDiskThatIsLeftOutGetsANote) {
  const Chosen chosen("crash n1 lose=disk\ntick 30\n", PointKind::kNewLeader);
  EXPECT_EQ(chosen.lines(), CardLines{"crash n1"});
  EXPECT_NE(chosen.notes().find("does not need the lost disk"), std::string::npos);
}

TEST(StoryOffer, WhatTheTeacherHasStagedStays) {
  EXPECT_EQ(Chosen("crash n1\ntick 2\ncampaign n4\ntick 30\n", PointKind::kNewLeader).lines(),
            (CardLines{"crash n1", "campaign n4"}));
  const Chosen split(
      "crash n1\ntick 2\ncampaign n2\ncampaign n3\ncampaign n4\ncampaign n5\ntick 5\n",
      PointKind::kSplitVote);
  EXPECT_EQ(split.lines().front(), "crash n1");
}

TEST(StoryOffer, ACaptionGoesWithTheWritesThatItMayCount) {
  const Chosen chosen(
      "crash n3\nput a 1\ntick 4\nput b 2\ntick 10\nsay \"Two are missed\"\ntick 2\nrestart "
      "n3\ntick 8\n",
      PointKind::kCatchUp);
  EXPECT_NE(chosen.notes().find("“Two are missed” is left out with “put b 2”"), std::string::npos);
}

TEST(StoryOffer, ASlipThatOnlyPicksTheLeaderGoesWithAnotherSeed) {
  const session::Session run = offered_run("transfer n3\ntick 10\ncrash n3\ntick 40\n");
  const Chosen chosen(run, PointKind::kNewLeader);
  EXPECT_EQ(chosen.lines(), CardLines{"crash n3"});
  const session::Recording& shorter = *chosen.card().run;
  EXPECT_NE(chosen.notes().find("seed " + std::to_string(shorter.config.seed)), std::string::npos);
  EXPECT_EQ(newest_leader_at(shorter, session::AtTick{{25'000}}), sim::NodeId{3});
  EXPECT_EQ(newest_leader_at(shorter, {}), newest_leader_at(run.recording(), {}));
  ASSERT_TRUE(chosen.offer->put_back({0}));
  EXPECT_EQ(chosen.card().run->config.seed, 14U);
}

TEST(StoryOffer, AFaultThatOnlyChangesTheFirstLeaderGoesWithItsLateRepair) {
  const Chosen chosen("pause n1\ntick 25\nresume n1\ntick 10\ncrash n4\ntick 30\n",
                      PointKind::kNewLeader);
  for (std::size_t i = 0; i < chosen.offer->points(); ++i) {
    const story::Point& point = *chosen.offer->card(i).point;
    if (point.kind == PointKind::kNewLeader && point.node == sim::NodeId{4})
      chosen.offer->choose(i);
  }
  EXPECT_EQ(chosen.lines(), CardLines{"crash n4"});
}

TEST(StoryOffer, StrayReadsGoAndTakeNoConclusionAlong) {
  const Chosen chosen(
      "put x 1\ntick 15\ncrash n1\ntick 4\nget z\ntick 33\nget x\ntick 25\nget q\ntick 15\n"
      "say \"It survives\"\n",
      PointKind::kKeptWrite);
  EXPECT_EQ(chosen.lines(), (CardLines{"put x 1", "crash n1", "get x"}));
  EXPECT_NE(chosen.card().draft.markdown.find("It survives"), std::string::npos);
}

TEST(StoryOffer, ChanceDoesNotReplaceAVoteThatIsSplitByHand) {
  const Chosen chosen("crash n1\ncrash n4\ntick 1\ncampaign n2\ncampaign n3\ntick 30\n",
                      PointKind::kSplitVote);
  EXPECT_EQ(chosen.lines().back(), "campaign n3");
}

TEST(StoryOffer, OfACutThatIsDrawnTwiceTheCorrectedOneStays) {
  const std::string run = "partition {n1}\ntick 1\n" + std::string(kOfferCut) + "\ntick 25\n";
  EXPECT_EQ(Chosen(run, PointKind::kTwoLeaders).lines(), CardLines{kOfferCut});
}

TEST(StoryOffer, AWorkloadAndCommandsThatUndoEachOtherGo) {
  const Chosen chosen(
      "clients 2 reads=1/1\ntransfer n2\ntick 6\ntransfer n1\ntick 6\nclients 0\ncrash n1\ntick "
      "40\n",
      PointKind::kNewLeader);
  EXPECT_EQ(chosen.lines(), CardLines{"crash n1"});
}

TEST(StoryOffer, ADroppedMessageIsFoundAgainWhenItsNumberMoves) {
  session::Session run = offered_run("put y 1\ntick 8\nappend x a\n");
  std::uint64_t reply = 0;
  while (reply == 0 && run.step_event()) {
    for (const sim::MessageView& message : run.view().messages) {
      if (message.to.client != 0 && message.from.node == sim::NodeId{1}) reply = message.id;
    }
  }
  sim::Drop drop;
  drop.message.id = reply;
  ASSERT_TRUE(run.act(drop));
  run.tick(sim::ticks(50));
  EXPECT_EQ(Chosen(run, PointKind::kRetry).lines(), (CardLines{"append x a", "drop reply n1->c1"}));
}

TEST(StoryOffer, PutBackTakesTheRepairAlongAndCanBeUndone) {
  const Chosen chosen("crash n2\ntick 3\nrestart n2\ntick 5\ncrash n1\ntick 40\n",
                      PointKind::kNewLeader);
  const StoryCard before = chosen.card();
  ASSERT_EQ(before.strip.size(), 2U);
  EXPECT_FALSE(chosen.offer->put_back({2}));
  ASSERT_TRUE(chosen.offer->put_back({1}));
  EXPECT_EQ(chosen.lines(), (CardLines{"crash n2", "restart n2", "crash n1"}));
  EXPECT_GT(chosen.card().slides, before.slides);
  EXPECT_NE(chosen.offer->last_change().english().find("That adds"), std::string::npos);
  ASSERT_TRUE(chosen.offer->put_back({0}, false));
  EXPECT_EQ(chosen.card().draft.markdown, before.draft.markdown);
}

TEST(StoryOffer, PutBackIsRefusedIfThePointDisappears) {
  const Chosen chosen("transfer n2\ntick 6\ntransfer n1\ntick 6\ncrash n1\ntick 40\n",
                      PointKind::kNewLeader);
  const std::string before = chosen.card().draft.markdown;
  ASSERT_TRUE(chosen.offer->put_back({0}));
  EXPECT_EQ(chosen.card().draft.markdown, before);
  EXPECT_EQ(chosen.card().strip.front().use, CommandUse::kLeftOut);
  EXPECT_EQ(chosen.offer->last_change().english(),
            "With transfer n2 back, the point disappears. So that stays left out.");
}

TEST(StoryOffer, MarksFollowTheirEventOrGoWithTheirCommand) {
  const session::Session run = offered_run(
      "transfer n3\ntick 2\nsay \"Oops\"\ntick 8\nsay \"Watch n3\"\ncrash n3\ntick 8\n"
      "bookmark \"nobody\"\nuntil leader\nbookmark \"won\"\ntick 20\n");
  const Chosen chosen(run, PointKind::kNewLeader);
  EXPECT_NE(chosen.notes().find("“Oops” is left out with “transfer n3”"), std::string::npos);
  const session::Recording shorter = *chosen.card().run;
  ASSERT_EQ(shorter.main.marks.size(), 3U);
  EXPECT_EQ(shorter.main.marks[0].at, shorter.main.commands[0].at);
  const sim::Position won = shorter.main.marks[2].at;
  EXPECT_NE(won.at, run.marks().back().at.at);
  EXPECT_EQ(newest_leader_at(shorter, session::AtEvent{won.events - 1}), sim::NodeId{});
  EXPECT_NE(newest_leader_at(shorter, session::AtPosition{won}), sim::NodeId{});
  ASSERT_TRUE(chosen.offer->put_back({0}));
  EXPECT_EQ(chosen.card().run->main.marks, run.marks());
}

TEST(StoryOffer, ItTakesTheWholeActiveBranchAfterAJumpBack) {
  session::Session run = offered_run("get y\ntick 10\ncrash n2\ntick 10\n");
  ASSERT_TRUE(run.seek(session::AtTick{{20'000}}));
  ASSERT_TRUE(run.act(sim::Crash{{1}}));
  run.tick(sim::ticks(40));
  ASSERT_TRUE(run.seek(session::AtTick{{5'000}}));
  const Chosen chosen(run, PointKind::kNewLeader);
  EXPECT_EQ(chosen.lines(), CardLines{"crash n1"});
  EXPECT_EQ(chosen.card().strip.size(), 2U);
}

TEST(StoryOffer, AStoppedSearchCallsNoCommandNeeded) {
  for (const std::uint64_t permille : {0U, 200U}) {
    const Chosen chosen("get y\ntick 5\ncrash n1\ntick 30\n", PointKind::kNewLeader);
    chosen.offer->go_on([&] { return chosen.offer->permille() < permille; });
    chosen.offer->stop();
    EXPECT_NE(chosen.notes().find("stopped early"), std::string::npos);
    EXPECT_EQ(chosen.card().commands.back().use, CommandUse::kKept);
  }
}

session::Session fault_run(const std::string& name) {
  const auto text =
      files::read_file(in_source_tree("tests/faults/story/" + name + ".scenario"), 9999);
  return *session::run_scenario_text(*text, name, {}).session;
}

// True if the draft has these texts in this order.
testing::AssertionResult tells(const StoryCard& card, const CardLines& texts) {
  std::size_t at = 0;
  for (const std::string& text : texts) {
    at = card.draft.markdown.find(text, at);
    if (at == std::string::npos)
      return testing::AssertionFailure() << text << " is missing in\n" << card.draft.markdown;
  }
  return testing::AssertionSuccess();
}

TEST(StoryOffer, TheLeaderWalksBackOneSlideAtATime) {
  const Chosen chosen(fault_run("backtracking"), PointKind::kWalkBack);
  EXPECT_LT(chosen.offer->chosen(), chosen.offer->shown());
  EXPECT_TRUE(tells(chosen.card(), {"put b 1 via n1\n", "What does n2 do?", "goes back to entry 4",
                                    "goes back to entry 3", "goes back to entry 2",
                                    "their logs match at entry 1"}));
  std::set<std::string> titles;
  for (std::size_t i = 0; i < chosen.offer->points(); ++i)
    EXPECT_TRUE(titles.insert(chosen.offer->card(i).title.english()).second) << i;
}

TEST(StoryOffer, ALeaseAndOneCutLinkHaveTheirCards) {
  const Chosen lease(fault_run("lease-read"), PointKind::kLease);
  EXPECT_TRUE(tells(lease.card(), {"partition", "x is 1", "## The read of x waits",
                                   "The lease of n1 has ended"}));
  const Chosen link(fault_run("one_link_of_three_is_cut"), PointKind::kCutLink);
  EXPECT_TRUE(tells(link.card(), {"cut n1 n3", "Can n3 win an election?", "## One cut link is"}));
}

TEST(StoryOffer, FigureEightStopsWhereAMajorityHasTheEntry) {
  const Chosen chosen(fault_run("figure-8"), PointKind::kLostMajorityEntry);
  EXPECT_TRUE(
      tells(chosen.card(),
            {"## n3 has written entry 2 (x=2) to its disk", "Is it committed?", "[x] No, not yet",
             "crash n1", "n5 is told to start an election. This happens once more. What does"}));
}

TEST(StoryOffer, AProblemAndItsCureMakeOneDeckWithAllCutsOfOneMoment) {
  const Chosen chosen(fault_run("deaf-node"), PointKind::kDisruption);
  EXPECT_EQ(chosen.lines(), (CardLines{"cut n1->n5", "cut n2->n5", "cut n3->n5", "cut n4->n5"}));
  EXPECT_EQ(chosen.card().commands.front().use, CommandUse::kNeededTogether);
  const std::string alone = chosen.card().draft.markdown;
  ASSERT_TRUE(chosen.offer->put_back({0}) || chosen.offer->put_back({1}));
  const std::string back = chosen.lines().front();
  ASSERT_EQ(chosen.offer->card(1).point->kind, PointKind::kPreVote);
  chosen.offer->add(1);
  EXPECT_TRUE(tells(
      chosen.card(),
      {"Raft: a node that hears no leader, and pre-vote", back, "cut n2->n5", "```predict",
       "## A higher term deposes even a healthy leader", "set pre-vote on\nset check-quorum on",
       "```predict", "## With pre-vote, a node that cannot win disturbs nobody"}));
  chosen.offer->add(1, false);
  ASSERT_TRUE(chosen.offer->put_back({0, 1}, false));
  EXPECT_EQ(chosen.card().draft.markdown, alone);
}

TEST(StoryOffer, CommandsOfOneMomentComeBackTogetherButASlipGoes) {
  const Chosen chosen("put a 1\nput b 2\ntick 9\ncrash n2\nrestart n2\ncrash n1\ntick 40\n",
                      PointKind::kNewLeader);
  EXPECT_EQ(chosen.lines(), CardLines{"crash n1"});
  ASSERT_TRUE(chosen.offer->put_back({1}));
  EXPECT_EQ(chosen.lines(), (CardLines{"put a 1", "put b 2", "crash n1"}));
}

TEST(StoryOffer, PutBackMayChangeWhichEntryThePointNames) {
  const Chosen repair(fault_run("backtracking"), PointKind::kLogRepair);
  EXPECT_TRUE(tells(repair.card(), {"put b 1 via n1", "put c 1 via n1", "put d 1 via n1"}));
  // Each of these moves the delays, so that another of the three writes may come first.
  for (const std::size_t command : {1U, 2U, 8U, 9U, 10U, 11U, 12U, 14U}) {
    ASSERT_TRUE(repair.offer->put_back({command}));
    repair.card();
    EXPECT_FALSE(repair.offer->was_refused()) << repair.offer->last_change().english();
  }
}

TEST(StoryOffer, ANewMemberNeedsNoEarlierWrite) {
  const Chosen chosen("put a 1\nput b 2\nput c 3\ntick 9\nchange +n6\ntick 9\n",
                      PointKind::kNewMember);
  EXPECT_EQ(chosen.lines(), CardLines{"change +n6"});
}

TEST(StoryOffer, ADeckOfTheWholeRunIsNamedAfterWhatHappensFirst) {
  const auto draft = story::draft_with_steps(fault_run("sleeping-leader").recording(), {});
  EXPECT_EQ(draft->title.english(), "Raft: the mistake local-read");
}

TEST(StoryOffer, ALongRunSaysWhatItsSlidesLeaveOut) {
  const Chosen chosen(fault_run("long"), PointKind::kMinorityFails);
  EXPECT_EQ(chosen.lines(), (CardLines{"partition {n4 n5}", "put y 4"}));
  EXPECT_TRUE(chosen.card().complete);
  chosen.offer->choose(StoryOffer::kEverything);
  EXPECT_EQ(chosen.card().sentence.english(),
            "The run is too long for one deck. The slides show 16 of your 70 commands.");
  EXPECT_NE(chosen.notes().find("the ticks 1592 to 3050"), std::string::npos);
}

TEST(StoryOffer, ALatePointOfABusyRunTakesFewReplays) {
  std::string scenario = "clients 2\n";
  for (int round = 0; round < 6; ++round)
    scenario +=
        "tick 50\ncrash leader\ntick 60\nrestart all\ntick 50\npartition {n2 n5}\ntick 60\nheal\n";
  const session::Session run = offered_run(scenario + "tick 60\n");
  const Chosen chosen(run, PointKind::kTwoLeaders);
  constexpr std::uint64_t kEventsOfASlice = 32;
  std::uint64_t slices = 0;
  while (!chosen.offer->go_on([] { return false; })) ++slices;
  EXPECT_TRUE(chosen.card().complete);
  EXPECT_LE(chosen.lines().size(), 3U);
  EXPECT_LT(slices * kEventsOfASlice / run.position().events, 21U) << "replays";
}

TEST(StoryOffer, ARunThatIsTooLongIsRefusedAtOnce) {
  session::Recording recording = offered_run("").recording();
  recording.main.end->at.events = 150'001;
  EXPECT_FALSE(StoryOffer::start(recording));
}

}  // namespace
}  // namespace story_cards
