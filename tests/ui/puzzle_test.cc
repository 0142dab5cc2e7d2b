// A puzzle in the window: moves from the list, the stage and the console, undoing, and hints.
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>

#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/puzzling.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/simulation/scenario/print.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/puzzle/library.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

const std::string kPolite = in_source_tree("assets/puzzles/01-polite-voter.md");
const std::string kEverybody = in_source_tree("assets/puzzles/03-everybody-wants-it.md");

class PuzzlePaneTest : public testing::Test {
 protected:
  PuzzlePaneTest() : h(started()) { h.frame(); }

  void open(const std::string& path) {
    const Status opened = h.app().open_file(path);
    ASSERT_TRUE(opened) << opened.error().message;
    h.frame(3);
  }
  const puzzle::Game& game() { return h.app().part<Puzzling>().puzzle()->game(); }
  // The row of a move in the list.
  std::string row_of(const std::string& command) {
    const auto moves = game().moves(h.session());
    for (std::size_t i = 0; i < moves.size(); ++i) {
      if (scenario::print(moves[i].command) == command) return "puzzle.move:" + std::to_string(i);
    }
    return "";
  }
  void make(const std::string& command) {
    ASSERT_TRUE(h.click(row_of(command))) << command;
    h.frame(24);  // an earlier click would count as a double click
  }

  Harness h;
};

TEST_F(PuzzlePaneTest, IsSolvedByClicks) {
  open(kPolite);
  const auto names_its_rule = [this] {
    return std::ranges::any_of(h.drawn(), [](const Fonts::Drawn& one) {
      return one.text.starts_with("The broken rule") || one.text.ends_with("vote-twice");
    });
  };
  EXPECT_TRUE(h.draws("The polite voter"));
  EXPECT_FALSE(names_its_rule());  // not before it is solved
  make("campaign n3");
  make("deliver vote n3->n2");
  EXPECT_EQ(game().count(), 2u);
  make("deliver vote-reply n2->n3");
  EXPECT_TRUE(game().solved());
  EXPECT_TRUE(h.draws("Done. You broke the cluster."));
  EXPECT_TRUE(names_its_rule());
  ASSERT_TRUE(h.click("puzzle.next"));
  h.frame(3);
  EXPECT_EQ(lesson::name_of(h.app().part<Puzzling>().puzzle()->path()), "02-brand-new-machine");
}

TEST_F(PuzzlePaneTest, EveryWayToActIsAMove) {
  open(kEverybody);
  h.app().commands().run({"campaign n1"});
  EXPECT_EQ(game().count(), 1u);
  h.app().commands().run({"crash n1"});
  EXPECT_EQ(h.state().console.error, "there is no crash left");
  h.app().commands().run({"tick"});
  EXPECT_EQ(game().count(), 1u);
  EXPECT_FALSE(h.state().console.error.empty());
  // A click on a message lets it arrive.
  const std::uint64_t vote = h.view().messages.front().id;
  const std::string place = "message:m" + std::to_string(vote);
  h.frame(40);  // until the message stands still
  ASSERT_TRUE(h.click(place));
  EXPECT_EQ(game().count(), 2u);
}

TEST_F(PuzzlePaneTest, WhatAMoveSendsFliesToWhereItWaits) {
  for (const bool reduced : {false, true}) {
    h.state().reduced_motion = reduced;
    h.app().part<Guide>().set_moves(true);
    open(kEverybody);
    ASSERT_TRUE(h.click(row_of("campaign n1")));
    h.frame(2);
    const std::string name = "message:m" + std::to_string(h.view().messages.front().id);
    const auto flying = h.app().gui().widgets.find(name);
    ASSERT_TRUE(flying);
    const ImVec2 begin = flying->min;
    h.frame(60);
    const auto waiting = h.app().gui().widgets.find(name);
    ASSERT_TRUE(waiting);
    const float way = std::hypot(waiting->min.x - begin.x, waiting->min.y - begin.y);
    EXPECT_EQ(way > 60, !reduced) << way;
    EXPECT_FALSE(h.app().playback().readings().motion[0].moving());
  }
}

TEST_F(PuzzlePaneTest, KeepsItsMovesWhileOneLooksElsewhere) {
  h.key(key::kF2);
  h.frame(3);
  const std::string row = "course.puzzle:01-polite-voter";
  ASSERT_TRUE(h.click(row));
  h.frame(3);
  make("campaign n3");
  ASSERT_TRUE(h.click("guide.tools") && h.click("lesson.bar"));
  h.frame(3);
  EXPECT_TRUE(h.has("puzzle.next"));
  h.key(key::kF2);
  h.frame(3);
  ASSERT_TRUE(h.click(row));
  h.frame(3);
  EXPECT_TRUE(h.has("puzzle.next"));
  EXPECT_EQ(game().count(), 1u);
}

TEST_F(PuzzlePaneTest, KeepsItsMovesAtPageDownAndInTheOtherLanguage) {
  if (!Fonts::find_han()) GTEST_SKIP() << Fonts::find_han().error().message;
  const words::LanguageScope restore(words::language());
  open(kPolite);
  make("campaign n3");
  h.key(key::kPageDown);
  EXPECT_EQ(game().count(), 1U);
  h.app().perform(action::kChinese);
  h.frame(3);
  EXPECT_TRUE(lesson::is_translation(h.app().part<Puzzling>().puzzle()->path()));
  EXPECT_EQ(game().solution(), "campaign n3\n");
}

TEST_F(PuzzlePaneTest, TimeStandsStill) {
  open(kEverybody);
  const sim::Position begin = h.session().position();
  h.key(key::kSpace);
  h.frame(30);
  h.key('T');
  h.key(key::kRight);
  h.frame(2);
  EXPECT_EQ(h.session().position(), begin);
  EXPECT_FALSE(h.state().notice.empty());
}

TEST_F(PuzzlePaneTest, SaysWhichRuleHoldsAndGoesBack) {
  open(in_source_tree("assets/puzzles/08-ambition.md"));
  make("campaign n3");
  make("deliver vote n3->n2");
  // The outlook adds a line above the button, and must not move it in the middle of the click.
  ASSERT_TRUE(
      h.frames_until(100000, [&] { return h.app().part<Puzzling>().puzzle()->outlook().known; }));
  h.frame(2);
  EXPECT_TRUE(h.has("puzzle.back_here"));
  ASSERT_TRUE(h.click("puzzle.back_here"));
  h.frame(2);
  EXPECT_EQ(game().count(), 1u);
  make("deliver append n1->n3");
  h.key(key::kPageUp);
  h.frame(2);
  h.key('Z', true);
  h.frame(2);
  EXPECT_EQ(game().count(), 0u);
  EXPECT_FALSE(h.enabled("puzzle.back"));
}

TEST_F(PuzzlePaneTest, ADoubleClickIsOneMove) {
  h.app().part<Guide>().set_moves(true);
  open(kEverybody);
  const std::string row = row_of("campaign n1");
  ASSERT_TRUE(h.click(row));
  ASSERT_TRUE(h.click(row));
  EXPECT_EQ(game().count(), 1u);
}

// Menus and keys are disabled before the player tries.
TEST_F(PuzzlePaneTest, WhatIsNoMoveIsOff) {
  open(kEverybody);
  h.state().selected.kind = scene::Target::Kind::kNode;
  h.state().selected.node = {1};
  EXPECT_EQ(h.app().why_off(action::kCampaign), "");
  EXPECT_EQ(h.app().why_off(action::kCrashOrRestart), "there is no crash left");
  EXPECT_NE(h.app().why_off(action::kHeal), "");
}

TEST_F(PuzzlePaneTest, TheLastHintTellsHowFarItIs) {
  open(kPolite);
  const std::size_t hints = game().puzzle().hints.size();
  for (std::size_t i = 0; i <= hints; ++i) {
    ASSERT_TRUE(h.click("puzzle.hint"));
    h.frame(2);
  }
  EXPECT_FALSE(h.enabled("puzzle.hint"));
  EXPECT_TRUE(
      h.frames_until(2000, [this] { return h.draws("It takes 3 moves from here, at least."); }));
  make("campaign n2");
  EXPECT_TRUE(h.frames_until(
      2000, [this] { return h.draws("The goal can no longer be reached from here."); }));
}

}  // namespace
}  // namespace ui
