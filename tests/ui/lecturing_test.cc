// Small things that would make a lecturer stumble.
#include <gtest/gtest.h>
#include <algorithm>
#include <set>

#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/sharing/actions.h"
#include "app/front_ends/window/shell/actions.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

TEST(Lecturing, TimeWaitsBehindADialog) {
  Harness h(with_leader());
  h.state().playing = true;
  h.app().perform(action::kSettings);
  const sim::Position before = h.view().position;
  h.frame(60);
  EXPECT_EQ(h.view().position, before);
  EXPECT_FALSE(h.app().moving());
  h.key(key::kEscape);
  h.frame(60);
  EXPECT_GT(h.view().position.at, before.at);
}

TEST(Lecturing, ANewRunHasFiveNodesAfterAPuzzleAndKeepsTheUsersOwnNumber) {
  Harness h(started(7, 4));
  h.app().perform(action::kNewRun);
  EXPECT_EQ(h.state().dialog.nodes, "4");
  h.key(key::kEscape);
  ASSERT_TRUE(h.app().open_file(in_source_tree("assets/puzzles/01-polite-voter.md")));
  ASSERT_EQ(h.view().nodes.size(), 3U);
  h.app().perform(action::kNewRun);
  EXPECT_EQ(h.state().dialog.nodes, "5");
}

TEST(Lecturing, TheFirstTabLeavesTheFieldThatADialogBeginsIn) {
  Harness h(started());
  h.app().perform(action::kNewRun);
  h.frame(4);
  h.key(key::kTab);
  h.frame(3);
  h.replace("7");
  EXPECT_EQ(h.state().dialog.seed, "1");
  EXPECT_EQ(h.state().dialog.nodes, "7");
}

TEST(Lecturing, LinksLeadToTheAddressInTheSettings) {
  Harness h(with_leader());
  h.app().perform(action::kSettings);
  h.frame(3);
  ASSERT_TRUE(h.click("settings.page"));
  h.type("https://example.com/raft/");
  EXPECT_EQ(h.app().look().settings().page, "https://example.com/raft/");
  h.app().perform(action::kCopyLink);
  EXPECT_TRUE(std::string(ImGui::GetClipboardText()).starts_with("https://example.com/raft/#r="));
}

TEST(Lecturing, MarksAtOneMomentAreNamedAndNotCounted) {
  Harness h(with_leader());
  h.app().commands().run({"tick 5", "crash n1", "crash n3", "restart n1", "tick 5"});
  h.frame(2);
  EXPECT_TRUE(h.draws("n1 crashes"));
  EXPECT_TRUE(h.draws("n1 restarts"));
  EXPECT_FALSE(h.draws("3×"));
}

TEST(Lecturing, EachStepByOneEventIsNamed) {
  Harness h(with_leader());
  h.app().commands().run({"until converged"});
  std::set<std::string> said;
  for (int step = 0; step < 30; ++step) {
    h.app().perform(action::kOneEvent);
    h.frame();
    EXPECT_EQ(h.state().told.event, h.view().position.events);
    said.insert(h.state().told.what.text());
  }
  EXPECT_TRUE(std::any_of(said.begin(), said.end(), [](const std::string& text) {
    return text.ends_with("'s clock ticks");
  }));
  EXPECT_TRUE(std::any_of(said.begin(), said.end(), [](const std::string& text) {
    return text.find("receives a heartbeat from n") != std::string::npos;
  }));
}

TEST(Lecturing, AFullDiskIsSeenAtItsNode) {
  Harness h(with_leader());
  h.app().commands().run({"disk n3 full-at 100000000"});
  h.frame(2);
  EXPECT_FALSE(h.draws("its disk is full"));
  h.app().commands().run({"disk n4 full"});
  h.frame(2);
  EXPECT_TRUE(h.draws("its disk is full"));
}

TEST(Lecturing, ALinkIsSlowedDownAndSpedUpByMouse) {
  Harness h(with_leader());
  h.app().commands().run({"network perfect"});
  const sim::DelayRange usual = h.view().links.front().quality.delay;
  for (const sim::DelayRange wanted : {sim::DelayRange{sim::ticks(5), sim::ticks(5)}, usual}) {
    h.frame(2);
    ASSERT_TRUE(h.right_click("link:n1->n2"));
    h.frame(2);
    ASSERT_TRUE(h.click("menu.speed"));
    EXPECT_EQ(h.view().links.front().quality.delay, wanted);
  }
}

TEST(Lecturing, AClientIsSaidToAskAgainWhenItsEntryWasReplaced) {
  Harness h(started());
  h.app().commands().run({"campaign n1", "until converged", "partition {n1} {n2 n3 n4 n5}",
                          "put x 1", "tick 2", "campaign n2", "until leader n2", "tick 2", "heal"});
  const auto said = [&] { return h.state().told.what.text() == "A client will ask again"; };
  for (int step = 0; step < 300 && !said(); ++step) {
    h.session().step_event();
    h.frame();
  }
  ASSERT_TRUE(said());
  EXPECT_EQ(h.state().told.why.text(), "n1 says that the request's entry was replaced");
  h.session().tick(sim::ticks(15));
  EXPECT_EQ(h.view().requests[0].outcome, sim::Outcome::kOk);
}

}  // namespace
}  // namespace ui
