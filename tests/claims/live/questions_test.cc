// The eight questions of docs/teaching.md, with the clicks that it lists.
#include <gmock/gmock.h>

#include <iostream>
#include <map>

#include "app/teaching/lesson/contents.h"
#include "tests/claims/live/lecturer.h"
#include "tests/class_picture/flaws.h"

namespace claims {
namespace {

using picture::Hearing;
using testing::HasSubstr;

TEST(ClassQuestions, EachPressOffersTheSameHealthyClusterAndEachSceneComesBack) {
  std::map<raft::Dialect, sim::Digest> healthy;
  for (const std::string name : lesson::kPlaylists) {
    Lecturer l;
    l.open_playlist(name);
    do {
      SCOPED_TRACE(name + ": " + l.words());
      const presenting::Button button = l.controls.more(l.context()).back();
      EXPECT_TRUE(button.name == "healthy" && button.enabled);
      if (l.lecture->place().press + 1 < l.lecture->script().presses.size()) continue;
      const presenting::Sight left = l.sight;
      const raft::Dialect dialect = l.run().view().config.dialect();
      ASSERT_TRUE(l.press("healthy"));
      const sim::Digest digest = l.run().cluster().digest();
      EXPECT_EQ(l.run().view().config.dialect(), dialect);
      EXPECT_EQ(digest, healthy.try_emplace(dialect, digest).first->second);
      EXPECT_EQ(l.sight.words.headline, "n1 leads, and all five stores agree");
      ASSERT_TRUE(l.turn());
      EXPECT_TRUE(l.sight.content == left.content && l.sight.words == left.words);
    } while (l.turn());
  }
}

class ClassQuestion : public testing::Test, protected Lecturer {
 protected:
  void SetUp() override {
    // These questions are about etcd's Raft. Its switch makes the cluster healthy.
    open_playlist("lecture");
    ASSERT_TRUE(press("what-if.figure-2"));
  }
  void TearDown() override {
    EXPECT_LE(clicks, most_clicks);
    if (HasFailure()) std::cout << transcript;
  }
  int most_clicks = 8;
  std::string wall() {
    const flaws::Drawn picture =
        flaws::drawn(flaws::slide_frames().front(),
                     [this](const auto& pen, const auto& box) { return sight.draw(pen, box); });
    EXPECT_EQ(flaws::of_layout(picture), "");
    // Two counts take the place of the sentence.
    if (sight.content.counts.size() < 2) {
      EXPECT_EQ(flaws::of_words(picture, sight.words), "");
    }
    return picture.text();
  }
  bool client_is_done_within(double seconds) {
    return wait(seconds, [this] {
      return !sight.content.clients.empty() &&
             sight.content.clients.back().hearing == Hearing::kDone;
    });
  }
};

TEST_F(ClassQuestion, WhatIfTheLeaderCrashesNow) {
  ASSERT_TRUE(press("write") && what_happens_next());
  click({1});
  ASSERT_TRUE(press("crash"));
  EXPECT_THAT(wall(), HasSubstr("n1: entry 4"));
  ASSERT_TRUE(press("play"));
  EXPECT_TRUE(wait(1, [this] { return sight.content.nodes[1].log->last == 4; }));
  EXPECT_TRUE(reads_within(kUnskipped + 2, "election"));
  EXPECT_TRUE(reads_within(10, "which repeats entry 4"));
  EXPECT_TRUE(client_is_done_within(2));
  EXPECT_TRUE(reads_within(4, "x was set to 3"));
}

TEST_F(ClassQuestion, AndIfALinkWorksOnlyOneWay) {
  ++clicks;
  ASSERT_TRUE(controls.act(context(), {sim::Cut{{{1}}, {{3}}}}) && press("play"));
  EXPECT_THAT(words(), HasSubstr("from n1 to n3"));
  EXPECT_TRUE(reads_within(kUnskipped + 3, "election"));
  EXPECT_EQ(sight.content.nodes[2].role, picture::Role::kCandidate);
  EXPECT_TRUE(what_happens_next() && reads_within(0, "n1 steps down"));
}

TEST_F(ClassQuestion, AFollowerIsDownDuringACompaction) {
  most_clicks = 9;  // the node's menu closes after the crash, and is opened again
  click({3});
  ASSERT_TRUE(press("crash") && press("write") && press("play") && client_is_done_within(5));
  ASSERT_TRUE(press("compact"));
  EXPECT_THAT(words(), HasSubstr("proposes to compact"));
  ASSERT_TRUE(wait(5, [this] { return sight.content.nodes[0].log->compacted == 4; }));
  click({3});
  ASSERT_TRUE(press("crash"));
  EXPECT_TRUE(reads_within(2, "so it needs a snapshot"));
  wall();
  EXPECT_TRUE(reads_within(5, "n1 had applied entries 1–5"));
  EXPECT_TRUE(wait(5, [this] { return sight.content.nodes[2].applied == 5; }));
  EXPECT_THAT(sight.content.nodes[2].store, testing::Contains("x=3"));
}

TEST_F(ClassQuestion, WhyAreThereCommitAndApplied) {
  ASSERT_TRUE(press("apply-slowly"));
  EXPECT_THAT(words(), HasSubstr("apply entries after a delay"));
  ASSERT_TRUE(press("write") && what_happens_next() && what_happens_next());
  EXPECT_THAT(words(), HasSubstr("It changes its store when it applies the entry."));
  EXPECT_EQ(sight.content.nodes[0].commit, 4U);
  EXPECT_EQ(sight.content.nodes[0].applied, 3U);
  EXPECT_THAT(sight.content.nodes[0].store, testing::Contains("x=1"));
}

TEST_F(ClassQuestion, WhatSurvivesARestart) {
  click({1});
  ASSERT_TRUE(press("close-up") && press("crash"));
  EXPECT_THAT(wall(), testing::AllOf(HasSubstr("Memory"), HasSubstr("Disk")));
  ASSERT_TRUE(press("crash"));
  EXPECT_THAT(wall(), testing::AllOf(HasSubstr("follower"), HasSubstr("votedFor")));
}

TEST_F(ClassQuestion, CanAReadBeStale) {
  ASSERT_TRUE(press("partition") && press("play"));
  ASSERT_TRUE(wait(kUnskipped + 5, [this] { return run().view().leader.value > 1; }));
  ASSERT_TRUE(press("write") && client_is_done_within(5) && press("read-locally"));
  EXPECT_TRUE(reads_within(2, "The write x=3 was done before this read began, but n1"));
  ASSERT_EQ(sight.content.clients.size(), 2U);
  EXPECT_EQ(sight.content.clients[0].command + " " + sight.content.clients[1].command, "x=3 x=1");
  wall();
}

TEST_F(ClassQuestion, TwoCandidatesAtOnce) {
  for (const std::uint64_t id : {2U, 4U}) {
    click({id});
    ASSERT_TRUE(press("time-out"));
  }
  ASSERT_TRUE(press("play") && wait(1, [this] { return sight.content.counts.size() == 2; }));
  EXPECT_THAT(wall(), testing::AllOf(HasSubstr("for n2"), HasSubstr("for n4")));
  EXPECT_TRUE(wait(5, [this] { return run().view().leader.value > 1; }));
}

TEST_F(ClassQuestion, ASixthNode) {
  ASSERT_TRUE(press("what-if") && press("what-if.add-node") && press("play"));
  EXPECT_TRUE(reads_within(5, "6 voters, so a majority is 4"));
  wall();
  EXPECT_TRUE(reads_within(8, "all 6 stores agree"));
  // Without two of the others, an election needs the vote of the new node.
  ASSERT_TRUE(controls.act(context(), {sim::Crash{{1}}, sim::Crash{{2}}, sim::Campaign{{3}}}));
  EXPECT_TRUE(wait(3, [this] { return run().view().leader.value == 3; }));
  EXPECT_EQ(node(6).vote.value, 3U);
}

}  // namespace
}  // namespace claims
