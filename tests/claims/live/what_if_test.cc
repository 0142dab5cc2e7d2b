// The sheet "What if…": what its switches do to a run, what its badges say, and Reset.
#include "app/presenting/what_if.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <iostream>
#include <set>
#include <string>
#include <vector>

#include "tests/claims/live/lecturer.h"
#include "tests/claims/runs.h"
#include "tests/seeds.h"

namespace claims {
namespace {

using testing::HasSubstr;

// n5 has missed a write. The four refusals of its election are in flight.
constexpr const char* kFourRefusals =
    "network perfect\ncampaign n1\nuntil converged\ncrash n5\nput x 1\nuntil result r1 = ok\n"
    "tick 2\ncut n1 n5\nrestart n5\ncampaign n5\nmend n1 n5\ntick 0.8\n";

class WhatIfSheet : public testing::Test, protected Lecturer {
 protected:
  void open_text(const std::string& text) { open_run(run_of_text(text).recording); }
  bool flip(const std::string& name) { return press("what-if." + name); }
  // Such as "no no yes", for the answers to a candidate that are in flight.
  std::string answers() {
    std::string all;
    for (const sim::MessageView& message : run().view().messages) {
      if (message.type == "vote-reply" && !message.unwritten)
        all += message.refusal ? "no " : "yes ";
    }
    return all;
  }
  std::set<std::string> switched_on() {
    std::set<std::string> on;
    for (const picture::SheetRow& row : presenting::what_if_sheet(run().view(), true).rows) {
      if (row.on) on.insert(row.buttons.front().name);
    }
    return on;
  }
  void TearDown() override {
    if (HasFailure()) std::cout << transcript;
  }
};

TEST_F(WhatIfSheet, AtAStopTheSameVotersDecideAgain) {
  open_text(kFourRefusals);
  const std::string refused = answers();
  ASSERT_THAT(refused, HasSubstr("no no no "));
  const sim::Position stop = run().position();
  const sim::Digest digest = run().cluster().digest();
  ASSERT_TRUE(flip("vote-without-log-check"));
  EXPECT_EQ(run().position().at, stop.at);
  EXPECT_THAT(answers(), HasSubstr("yes yes yes "));
  EXPECT_EQ(sight.content.warning.english(), "Rule off: the log check");
  EXPECT_FALSE(sight.content.violated);
  ASSERT_TRUE(flip("vote-without-log-check"));
  EXPECT_EQ(answers(), refused);
  EXPECT_TRUE(sight.content.warning.empty());
  ASSERT_TRUE(flip("reset"));
  EXPECT_EQ(run().active_branch(), 0U);
  EXPECT_EQ(run().cluster().digest(), digest);
  EXPECT_FALSE(flip("reset"));
}

TEST_F(WhatIfSheet, WhileTimeRunsThePastStays) {
  open_text(kFourRefusals);
  const std::string refused = answers();
  playing = true;
  ASSERT_TRUE(flip("vote-without-log-check"));
  EXPECT_EQ(answers(), refused);
}

TEST_F(WhatIfSheet, ACommandSinceTheDecisionIsGivenAgain) {
  open_text(std::string(kFourRefusals) + "crash n2\nset pre-vote off\n");
  ASSERT_TRUE(flip("pre-vote"));
  EXPECT_EQ(node(2).state, sim::NodeState::kDown);
  EXPECT_TRUE(node(1).options.pre_vote);
}

TEST_F(WhatIfSheet, TheGreyBadgeNamesWhatDiffersFromTheStart) {
  open_text("set check-quorum on\nnetwork perfect\ncampaign n1\nuntil converged\ntick 3\n");
  EXPECT_TRUE(sight.content.changes.empty());
  ASSERT_TRUE(flip("slow-network") && flip("lost-messages") && flip("check-quorum"));
  EXPECT_EQ(sight.content.changes.english(),
            "Changed: slow network, lost messages, without check-quorum");
  ASSERT_TRUE(flip("add-node"));
  EXPECT_THAT(switched_on(), testing::ElementsAre("what-if.lost-messages", "what-if.slow-network"));
  EXPECT_FALSE(flip("add-node")) << "one change at a time";
  ASSERT_TRUE(flip("slow-network") && flip("lost-messages"));
  EXPECT_EQ(run().view().links.front().quality, sim::network_preset("perfect"));
}

TEST_F(WhatIfSheet, EqualTimeoutsOverruleThoseOfALesson) {
  open_text("set n2 election-tick 5\ncampaign n1\nuntil converged\ntick 3\n");
  ASSERT_TRUE(flip("equal-timeouts"));
  run().tick(sim::ticks(3));
  ASSERT_TRUE(run().act(sim::Crash{{1}}));
  run().tick(sim::ticks(35));
  EXPECT_EQ(run().view().leader, raft::kNoNode);
  EXPECT_EQ(run().view().term.value, 4U);
}

TEST_F(WhatIfSheet, ANodeIsRemovedUntilTheLeaderIsAlone) {
  open_text("nodes 2\ncampaign n2\nuntil converged\n");
  ASSERT_TRUE(flip("remove-node"));
  run().tick(sim::ticks(5));
  EXPECT_THAT(run().view().members()->voters, testing::ElementsAre(raft::NodeId{2}));
  EXPECT_FALSE(flip("remove-node"));
}

TEST_F(WhatIfSheet, AnOpenedRecordingHasItsSwitchesAndItsReset) {
  open_text(kFourRefusals);
  ASSERT_TRUE(flip("vote-not-stored") && flip("pre-vote"));
  const session::Recording saved = run().recording();
  controls = {};
  open_run(saved);
  EXPECT_THAT(switched_on(), testing::ElementsAre("what-if.pre-vote", "what-if.vote-not-stored"));
  ASSERT_TRUE(flip("reset"));
  EXPECT_EQ(run().active_branch(), 0U);
  EXPECT_THAT(switched_on(), testing::IsEmpty());
}

std::vector<std::string> buttons_of_rows(const sim::ClusterView& view) {
  std::vector<std::string> names;
  for (const picture::SheetRow& row : presenting::what_if_sheet(view, true).rows) {
    for (const picture::ButtonFace& button : row.buttons) names.push_back(button.name);
  }
  return names;
}

// The buttons that change the run. The dialect's button starts another one.
std::vector<std::string> switches_of(const sim::ClusterView& view) {
  std::vector<std::string> names = buttons_of_rows(view);
  std::erase(names, presenting::kDialectButton);
  return names;
}

TEST_F(WhatIfSheet, TheDialectStartsAHealthyRunOfTheOtherRaft) {
  open_playlist("lecture");
  ASSERT_TRUE(run().view().config.is_figure_2()) << "a slide has the Raft of the lessons around it";
  for (const bool is_figure_2 : {false, true}) {
    ASSERT_TRUE(flip("figure-2"));
    EXPECT_EQ(run().view().config.is_figure_2(), is_figure_2);
    EXPECT_EQ(switched_on().contains("what-if.figure-2"), is_figure_2);
    ASSERT_NE(run().view().leader, raft::kNoNode);
    EXPECT_EQ(run().view().commit.value, is_figure_2 ? 2U : 3U);
    EXPECT_EQ(flip("add-node"), !is_figure_2);
  }
}

TEST_F(WhatIfSheet, AnyOrderGivesARunOrAPlainRefusalAndResetRestoresTheRun) {
  std::set<std::string> worked;
  for (std::uint64_t seed = 0; seed < seeds_wanted(45); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    raft::Rng rng(seed, 0);
    const session::Recording recording =
        run_of_text("seed " + std::to_string(seed) + "\nnodes " + std::to_string(1 + seed % 9) +
                    "\ntick 25\nput x 1\ntick 2\ncrash n1\ntick 15\nrestart n1\ntick 9\n")
            .recording;
    open_run(recording, session::AtTick{{rng.below(51000)}});
    const sim::Digest digest = run().cluster().digest();
    const sim::Position start = run().position(), tip = run().tip();
    const std::vector<std::string> buttons = switches_of(run().view());
    for (int i = 0; i < 20; ++i) {
      const std::string& button = buttons[rng.below(buttons.size())];
      const sim::Digest before = run().cluster().digest();
      const sim::Instant at = run().position().at;
      const bool was_on = switched_on().contains(button);
      playing = rng.below(4) == 0;
      const Status done = controls.press(context(), button);
      playing = false;
      EXPECT_EQ(run().position().at, at) << button;
      if (!done) {
        EXPECT_THAT(done.error().message,
                    testing::ContainsRegex("no links|at most 9|only voter|Try Play"));
        EXPECT_EQ(run().cluster().digest(), before) << button;
        continue;
      }
      worked.insert(button);
      EXPECT_TRUE(button.ends_with("-node") || switched_on().contains(button) != was_on) << button;
      if (rng.below(3) == 0) press(rng.below(2) == 0 ? "write" : "partition");
      run().tick({rng.below(2) * rng.below(12000)});
      frame(0);
    }
    const auto replayed = session::Session::replay(run().recording());
    ASSERT_TRUE(replayed) << replayed.error().message;
    EXPECT_EQ(replayed->cluster().digest(), run().cluster().digest());
    ASSERT_TRUE(flip("reset"));
    EXPECT_EQ(run().cluster().digest(), digest);
    EXPECT_TRUE(run().position() == start && run().tip() == tip);
    transcript.clear();
  }
  EXPECT_EQ(worked.size(), switches_of(run().view()).size());
}

TEST_F(WhatIfSheet, ResetRestoresEverySlideOfALecture) {
  open_playlist("lecture");
  raft::Rng rng(1, 0);
  do {
    presenting::Sight slide = sight;
    const std::uint64_t runs = venue.runs();
    const sim::Digest digest = run().cluster().digest();
    const std::vector<std::string> buttons = buttons_of_rows(run().view());
    for (int i = 0; i < 3; ++i) press(buttons[rng.below(buttons.size())]);
    run().tick(sim::ticks(1));
    ASSERT_TRUE(flip("reset"));
    EXPECT_EQ(run().cluster().digest(), digest);
    // After a run of the other dialect, the scene is read again. Its deck is then another object.
    EXPECT_TRUE(sight.needs() == slide.needs());
    if (venue.runs() != runs) slide.deck = sight.deck;
    ASSERT_TRUE(sight == slide) << slide.words.headline;
  } while (turn());
}

}  // namespace
}  // namespace claims
