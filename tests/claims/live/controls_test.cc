// What the buttons of the class picture do.
#include <gmock/gmock.h>

#include <algorithm>
#include <iostream>
#include <memory>

#include "app/explaining/step/open_trace.h"
#include "app/pictures/class_picture/description.h"
#include "app/presenting/live/wall_names.h"
#include "tests/claims/live/lecturer.h"
#include "tests/claims/runs.h"
#include "tests/source_tree.h"

namespace claims {
namespace {

using testing::HasSubstr;

class ClassControls : public testing::Test, protected Lecturer {
 protected:
  void open_slow(const std::string& rest) {
    open_run(run_of_text("set election-tick 1000\nset heartbeat-tick 900\nnetwork perfect\n"
                         "campaign n1\nuntil converged\ntick 2\n" +
                         rest)
                 .recording);
  }
  void TearDown() override {
    if (HasFailure()) std::cout << transcript;
  }
};

TEST_F(ClassControls, WhatHappensNextGoesThroughAnElectionWhateverTheTimersAre) {
  open_slow("crash n1\n");
  ASSERT_TRUE(what_happens_next());
  EXPECT_THAT(words(), HasSubstr("election"));
  EXPECT_GE(sight.content.messages.size(), 3U) << "the vote requests have left";
  EXPECT_GT(run().position().at.millis, sim::ticks(900).millis);
  while (clicks < 8 && words().find("Waiting will not") == std::string::npos)
    ASSERT_TRUE(what_happens_next());
  EXPECT_THAT(words(), HasSubstr("leads, and n1 is down. Waiting will not change this."));
}

TEST_F(ClassControls, WhatHappensNextStopsOnTheVotesOfTwoCandidates) {
  open_run(
      run_of_text("until leader n2 and converged\ncrash n2\ncampaign n3\ncampaign n4\n").recording);
  const auto shows_vote = [this] {
    return std::ranges::any_of(sight.content.messages, [](const picture::Message& one) {
      return one.kind == picture::MessageKind::kYes;
    });
  };
  while (clicks < 4 && !shows_vote()) ASSERT_TRUE(what_happens_next());
  EXPECT_TRUE(shows_vote());
  EXPECT_THAT(words(), HasSubstr("vote"));
  EXPECT_EQ(run().view().leader, raft::kNoNode) << "nobody has won yet";
}

TEST_F(ClassControls, WhatHappensNextSaysThatItSkipsTime) {
  open_slow("crash n1\n");
  ASSERT_TRUE(press("next"));
  EXPECT_TRUE(reads_within(2, "Fast forward."));
}

TEST_F(ClassControls, ANewMemberIsNewsAlsoDuringAPartition) {
  open_slow("partition {n4 n5}\ntick 3\nadd n6\n");
  EXPECT_EQ(sight.words.headline, "n1 proposes to make n6 a voter");
}

TEST_F(ClassControls, AnOldEntryIsCommittedTogetherWithTheNewTerm) {
  open_slow(
      "hold n2->n1\nhold n3->n1\nhold n4->n1\nhold n5->n1\nput x 1\ntick 3\ncrash n1\ncampaign "
      "n2\n");
  while (clicks < 8 && !sight.words.headline.starts_with("n2 commits"))
    ASSERT_TRUE(what_happens_next());
  EXPECT_THAT(words(), HasSubstr("A new leader commits older entries only with one of its own"));
}

TEST_F(ClassControls, WhatHappensNextNamesASplitVote) {
  open_slow("partition {n1 n2}\ncampaign n3\ncampaign n4\n");
  while (clicks < 4 && !words().contains("The vote is split")) ASSERT_TRUE(what_happens_next());
  EXPECT_EQ(
      words(),
      "n3 and n5 refuse n4 their votes. A node has one vote in each term. The vote is split.");
}

TEST_F(ClassControls, WhatHappensNextSaysWhyNothingWill) {
  open_slow("crash n3\ncrash n4\ncrash n5\n");
  const sim::Position before = run().position();
  ASSERT_TRUE(what_happens_next());
  EXPECT_EQ(run().position(), before);
  EXPECT_EQ(words(),
            "Nothing can commit: 3 of 5 are down. Waiting will not change this. A majority is 3, "
            "so bring 1 back.");
  click({3});
  ASSERT_TRUE(press("crash"));
  EXPECT_THAT(words(), testing::Not(HasSubstr("Waiting")));
}

TEST_F(ClassControls, ARestartedFollowerCatchesUpWithinSeconds) {
  open_slow("crash n3\nput x 1\ntick 5\nrestart n3\n");
  ASSERT_TRUE(press("play"));
  EXPECT_TRUE(wait(kUnskipped + 5, [this] { return node(3).last == node(1).last; }));
}

TEST_F(ClassControls, AFollowerWithASlowDiskIsWorthWaitingFor) {
  open_slow("set n3 sync-latency 5\ncrash n3\nput x 1\ntick 5\nrestart n3\ntick 20\n");
  while (clicks < 8 && words().find("Waiting will not") == std::string::npos)
    ASSERT_TRUE(what_happens_next());
  EXPECT_EQ(node(3).applied, node(1).last);
}

TEST_F(ClassControls, ASlideSaysWhyASnapshotReachesBeyondTheCompactedEntries) {
  open_run(run_of_text(
               "nodes 3\ncampaign n1\nuntil converged\ncrash n3\nput x 1\ntick 5\n"
               "compact n1 to 2\ntick 5\nrestart n3\nuntil in-flight snapshot-chunk n1->n3 = 1\n")
               .recording);
  story::Scene scene{.at = run().position(), .title = "n3 is back"};
  scene.focus.items = {{lesson::FocusKind::kPanel, {}, {}, 0, "logs"}};
  const auto deck = presenting::Deck::of(
      std::make_shared<story::Outline>(story::Outline{.scenes = {scene}}), run());
  ASSERT_TRUE(deck);
  EXPECT_THAT(presenting::all_text_of(deck->words(0)),
              HasSubstr("A snapshot copies the store, and n1 had applied entries 1–3."));
}

TEST_F(ClassControls, ANewNodeJoinsItsLeadersSide) {
  open_slow("partition {n4 n5}\n");
  ASSERT_TRUE(press("what-if.add-node"));
  EXPECT_EQ(sight.content.islands.size(), 2U);
  EXPECT_EQ(sight.content.island_of({6}), sight.content.island_of({1}));
}

TEST_F(ClassControls, NewsEndsWhenARecordingOvertakesIt) {
  open_run(
      run_of_text("network perfect\ncampaign n2\nuntil leader n2\ntick 0.8\ncrash n2\ntick 5\n")
          .recording,
      session::AtEvent{0});
  ASSERT_TRUE(press("play"));
  ASSERT_TRUE(wait(5, [this] { return sight.words.headline == "n2 leads term 1"; }));
  ASSERT_TRUE(wait(2, [this] { return node(2).state == sim::NodeState::kDown; }));
  EXPECT_EQ(sight.words.headline, "n2 crashes");
}

TEST_F(ClassControls, ADelayedMessageWaitsAloneUntilItIsDelivered) {
  open_slow("put x 1\nuntil in-flight append n1->* = 4\n");
  const std::uint64_t id = run().view().messages.front().id;
  controls.open_message(context(), id);
  ASSERT_TRUE(press("delay"));
  EXPECT_FALSE(press("delay"));
  ASSERT_TRUE(press("all-nodes") && press("play"));
  EXPECT_TRUE(reads_within(12, "all five stores agree"));
  controls.open_message(context(), id);
  EXPECT_FALSE(playing);
  EXPECT_TRUE(press("deliver") && controls.has_close_up());
  EXPECT_FALSE(press("drop"));
  EXPECT_TRUE(session::Session::replay(run().recording()));
}

TEST_F(ClassControls, TheFirstWriteTriesAnotherNodeIfTheLeaderCrashes) {
  open_run(run_of_text("network perfect\ncampaign n2\nuntil converged\n").recording);
  ASSERT_TRUE(press("write"));
  ASSERT_TRUE(run().act(sim::Crash{{2}}));
  run().tick(sim::ticks(100));
  EXPECT_EQ(run().view().requests[0].outcome, sim::Outcome::kOk);
}

TEST_F(ClassControls, AClientDoesNotKeepTheLongTimeoutOfALesson) {
  open_playlist("fault-tolerance");
  while (run().view().leader == raft::kNoNode) ASSERT_TRUE(turn());
  ASSERT_EQ(run().view().config.client_timeout, sim::ticks(1000));
  click(run().view().leader);
  ASSERT_TRUE(press("crash"));
  ASSERT_TRUE(press("write"));
  run().tick(sim::ticks(100));
  EXPECT_EQ(run().view().requests[run().view().requests.size() - 1].outcome, sim::Outcome::kOk);
}

TEST_F(ClassControls, ALecturerDropsTheAnswerToAClient) {
  open_slow("put x 1\nuntil in-flight reply n1->* = 1\n");
  const auto answer = std::find_if(sight.content.messages.begin(), sight.content.messages.end(),
                                   [](const picture::Message& one) { return one.client == 1; });
  ASSERT_NE(answer, sight.content.messages.end());
  controls.open_message(context(), answer->id);
  frame(0.1);
  const auto described = [this] { return description_of(sight.content, picture::Form::kRows); };
  EXPECT_THAT(described().at(0),
              HasSubstr("reply from n1 to c1, clientId c1, sequenceNum 1, response done"));
  ASSERT_TRUE(press("drop"));
  EXPECT_EQ(sight.words.headline, "The message is lost: it was dropped by hand");
  EXPECT_THAT(described().back(), HasSubstr("c1 does not get it"));
  ASSERT_TRUE(press("all-nodes"));
  EXPECT_EQ(sight.content.clients.at(0).hearing, picture::Hearing::kAnswerLost);
}

TEST_F(ClassControls, AClockADuplicateAndAWipeHaveButtons) {
  open_slow("put x 1\nuntil in-flight append n1->* = 4\n");
  controls.open_message(context(), run().view().messages.front().id);
  ASSERT_TRUE(press("duplicate") && press("all-nodes"));
  EXPECT_TRUE(sight.content.messages.back().duplicate);
  for (const char* mark : {"8×", ""}) {
    click({4});
    ASSERT_TRUE(press("clock"));
    EXPECT_EQ(sight.content.node({4})->clock, mark);
  }
  click({3});
  ASSERT_TRUE(press("wipe"));
  EXPECT_EQ(sight.content.node({3})->disk, picture::Disk::kWiped);
  EXPECT_FALSE(press("wipe"));
}

TEST_F(ClassControls, ANodesMenuClosesAfterItsAction) {
  open_slow("");
  for (const std::string button : {"time-out", "cut-off", "clock", "crash", "crash", "wipe"}) {
    click({2});
    ASSERT_TRUE(press(button));
    EXPECT_THAT(controls.node_buttons(context()), testing::IsEmpty()) << button;
  }
}

TEST_F(ClassControls, FreePlayKeepsTheSlidesLayoutUntilTheLecturerAsksForTheStores) {
  open_playlist("lecture");
  ASSERT_TRUE(lecture->go_to({6, 1}) && press("write"));
  EXPECT_EQ(sight.left_deck, lecture->press().sight.deck);
  ASSERT_TRUE(press("columns"));
  EXPECT_EQ(sight.left_deck, nullptr);
  EXPECT_FALSE(press("columns"));
  ASSERT_TRUE(turn() && press("write"));
  EXPECT_NE(sight.left_deck, nullptr);
  ASSERT_TRUE(press("healthy"));
  EXPECT_EQ(sight.left_deck, nullptr);
}

TEST_F(ClassControls, AHealthyClusterIsABranchOfAPlainRun) {
  open_slow("mistake vote-twice on\ncrash n1\npause n2\n");
  ASSERT_TRUE(press("healthy"));
  EXPECT_EQ(sight.words.headline, "n1 leads, and all five stores agree");
  ASSERT_TRUE(run().open_branch(0));
  EXPECT_EQ(node(2).state, sim::NodeState::kPaused);
}

TEST_F(ClassControls, LookingKeepsTheScriptAndBackUndoesAWholeAction) {
  open_playlist("lecture");
  click({2});
  ASSERT_TRUE(press("close-up"));
  EXPECT_FALSE(lecture->improvises());
  ASSERT_TRUE(turn());
  EXPECT_FALSE(controls.has_close_up());
  ASSERT_TRUE(press("healthy"));
  const sim::Digest healthy = run().cluster().digest();
  ASSERT_TRUE(controls.act(context(), {sim::Crash{{1}}, sim::Crash{{2}}}) && lecture->back());
  EXPECT_EQ(run().cluster().digest(), healthy);
  ASSERT_TRUE(lecture->back());
  EXPECT_FALSE(lecture->improvises());
}

TEST_F(ClassControls, ATraceHasOnlyTheButtonsForTime) {
  ASSERT_TRUE(venue.take({{}, *explain::open_trace(in_source_tree("assets/own-raft.jsonl"))}));
  venue.trace()->seek(0);
  EXPECT_EQ(controls.bar(context()).size() + controls.more(context()).size(), 4U);
  presenting::Stage stage;
  presenting::LiveSight live;
  int stops = 0;
  for (; stops < 500 && !venue.trace()->at_end(); ++stops) {
    ASSERT_TRUE(controls.press(context(), "next"));
    for (int i = 0; i < 8; ++i) controls.pass(context(), 0.25);
    ASSERT_FALSE(controls.moving());
    stage.show(*venue.trace());
    transcript += live.show(stage, {}).words.headline + "\n";
  }
  EXPECT_TRUE(stops > 3 && venue.trace()->at_end()) << stops;
  EXPECT_THAT(transcript, testing::ContainsRegex("n1 appends.*n1 commits.*n2 asks for votes"));
}

TEST(WallNames, WorkWhereANodeBelongsAndLeaveKeysAlone) {
  for (const auto& [typed, meant] : {std::pair("crash S2", "crash n2"),
                                     {"cut s1->S2", "cut n1->n2"},
                                     {"partition {S1 (a)} {L}", "partition {n1 n3} {n4}"},
                                     {"put S1 S2 via S1", "put S1 S2 via n1"},
                                     {"put l 1", "put l 1"},
                                     {"set L sync-latency 2", "set n4 sync-latency 2"},
                                     {"until leader S2", "until leader n2"},
                                     {"why S2", "why n2"},
                                     {"say \"S1 leads\"", "say \"S1 leads\""},
                                     {"crash S22", "crash S22"}})
    EXPECT_EQ(presenting::without_wall_names(typed, {"S1", "S2", "(a)", "L"}), meant);
}

}  // namespace
}  // namespace claims
