// The lesson screen as a student uses it: with the mouse, and with stray actions under All tools.
// RAFTARIUM_SEEDS sets the number of seeds for those.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <regex>

#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/play.h"
#include "raft/rng.h"
#include "tests/source_tree.h"
#include "tests/ui/student.h"

namespace ui {
namespace {

using testing::HasSubstr;
using testing::Not;

class LessonScreen : public testing::Test {
 protected:
  explicit LessonScreen(float width = 1280, float height = 720) : h(started(), width, height) {}

  LessonRun& run() { return *h.app().part<Guide>().lesson(); }
  const lesson::Walkthrough& walk() { return run().walk(); }
  const presenting::StudentPicture& shown() { return h.app().part<Guide>().picture(); }

  void open(const std::string& path) {
    const Status opened = h.app().open_file(path);
    ASSERT_TRUE(opened) << opened.error().message;
    h.frame(3);
  }
  // Goes to the first question or task of the step, which counts from 1.
  void open_lesson(const std::string& number, std::size_t step = 1) {
    for (const std::string& path :
         std::vector(*lesson::lessons_in(in_source_tree("lessons"), false))) {
      if (lesson::name_of(path).starts_with(number)) open(path);
    }
    h.app().part<Guide>().pass_to(step - 1);
    read_on_in_step(h);
  }
  // Scrolls to the widget first, if the pane is too low for it.
  void click(const std::string& name) {
    ASSERT_TRUE(scroll_to(h, name)) << name;
    ASSERT_TRUE(h.click(name));
    h.frame(3);
  }
  void finish_step() {
    for (int i = 0; i < 20 && walk().waits() != lesson::Waits::kNothing; ++i) {
      click(next_button_of_student(h));
      read_on_in_step(h);
    }
  }
  std::string all_text() {
    std::string all;
    for (const Fonts::Drawn& text : h.drawn()) all += text.text + " ";
    return all;
  }

  void stray(raft::Rng& rng) {
    static const std::vector<std::string> kLines = {
        "get x",          "put x 77", "compact",    "tick 17", "tick 60",
        "crash n1",       "crash n2", "restart n3", "heal",    "campaign n2",
        "partition {n1}", "pause n3", "tick 1"};
    click("guide.tools");
    for (std::uint64_t i = 0, count = 1 + rng.below(3); i < count; ++i) {
      if (rng.below(6) == 0) {
        h.key(key::kLeft);
      } else {
        h.app().commands().run({kLines[rng.below(kLines.size())]});
      }
      h.settle();
    }
    h.frame(2);
    click("lesson.bar");
  }

  // Answers as the key says. `stray_before` is called before each click.
  void expect_lesson_ends_as_written(const std::function<void()>& stray_before) {
    static const std::regex kForAuthors(R"(\.md\b|\b(not up|result|commit|last) [nr]\d+ ?[=>])");
    for (int clicks = 0; !next_button_of_student(h).empty(); ++clicks) {
      ASSERT_LT(clicks, 200) << "stuck in step " << walk().step() + 1;
      stray_before();
      ASSERT_EQ(run().error, "");
      if (walk().waits() == lesson::Waits::kGoal) {
        EXPECT_FALSE(std::regex_search(all_text(), kForAuthors)) << all_text();
      }
      if (const std::string button = next_button_of_student(h); !button.empty()) click(button);
      if (HasFatalFailure()) return;
      ASSERT_FALSE(walk().goal_shown());
    }
    EXPECT_EQ(walk().score().right, walk().score().asked);
    EXPECT_EQ(h.session().cluster().digest(),
              lesson::play_own_run(walk().lesson())->cluster().digest());
  }

  Harness h;
};

// A third of the lessons each, so that they can run side by side.
class EveryLesson : public LessonScreen, public testing::WithParamInterface<std::size_t> {
 protected:
  static std::vector<std::string> own_share(const std::string& folder) {
    std::vector<std::string> share;
    const std::vector<std::string> all =
        std::vector(*lesson::lessons_in(in_source_tree(folder), false));
    for (std::size_t i = GetParam(); i < all.size(); i += 3) share.push_back(all[i]);
    EXPECT_GE(share.size(), 10U);
    return share;
  }
};

TEST_P(EveryLesson, EndsByItsButtonsOnOneBranch) {
  for (const std::string& path : own_share("lessons")) {
    SCOPED_TRACE(path);
    open(path);
    expect_lesson_ends_as_written([] {});
    EXPECT_EQ(h.session().branches(), 1U);
  }
}

TEST_P(EveryLesson, KeepsItsKeysAfterStrayActions) {
  const char* seeds = std::getenv("RAFTARIUM_SEEDS");
  for (std::uint64_t seed = 1; seed <= (seeds == nullptr ? 1 : std::stoull(seeds)); ++seed) {
    raft::Rng rng(seed, GetParam());
    for (const std::string& path : own_share("lessons")) {
      SCOPED_TRACE(path + ", seed " + std::to_string(seed));
      open(path);
      std::size_t last = SIZE_MAX;
      expect_lesson_ends_as_written([&] {
        const bool is_new_task = walk().waits() == lesson::Waits::kGoal &&
                                 std::exchange(last, walk().step()) != walk().step();
        if (is_new_task || rng.below(5) == 0) stray(rng);
      });
    }
  }
}

TEST_P(EveryLesson, AndEachPuzzleIsSolvedByItsButtonsAlsoAfterStrayActions) {
  raft::Rng rng(1, GetParam());
  for (const std::string& path : own_share("assets/puzzles")) {
    SCOPED_TRACE(path);
    open(path);
    const puzzle::Game& game = h.app().part<Puzzling>().puzzle()->game();
    for (std::uint64_t made = 0; made < game.puzzle().solution.size(); ++made) {
      // A stray command that the puzzle allows is a move.
      if (rng.below(4) == 0) stray(rng);
      while (game.count() > made) click("puzzle.back");
      for (int i = 0; i < 3 && game.count() <= made; ++i) click(next_button_of_student(h));
      ASSERT_GT(game.count(), 0U) << h.state().notice;
      made = game.count() - 1;
    }
    EXPECT_TRUE(game.solved());
  }
}

INSTANTIATE_TEST_SUITE_P(Thirds, EveryLesson, testing::Values(0U, 1U, 2U));

TEST_F(LessonScreen, HasNoExpertsControlsUntilAllTools) {
  open_lesson("00");
  for (const char* name : {"console", "quick.read", "verdict", "tape"})
    EXPECT_FALSE(h.has(name)) << name;
  click("guide.tools");
  EXPECT_TRUE(h.has("console") && h.has("quick.read"));
  EXPECT_FALSE(h.has("lesson.next"));
  click("lesson.bar");
  EXPECT_TRUE(h.has("lesson.next"));
}

TEST_F(LessonScreen, AReadBeforeEachTaskChangesNoKey) {
  for (const char* number : {"03", "05", "09", "12", "13", "14", "18", "27", "28"}) {
    SCOPED_TRACE(number);
    open_lesson(number);
    std::size_t last = SIZE_MAX;
    expect_lesson_ends_as_written([&] {
      if (walk().waits() != lesson::Waits::kGoal ||
          std::exchange(last, walk().step()) == walk().step())
        return;
      for (const char* button : {"guide.tools", "quick.read", "lesson.bar"}) click(button);
    });
  }
}

TEST_F(LessonScreen, AClickOnTheMarkedNodeMessageOrLineMakesTheMove) {
  for (const auto& [lesson, step, target] :
       {std::tuple{"00", 2U, "node:n1"}, {"00", 3U, "lesson.cut"}, {"03", 4U, "message:"}}) {
    open_lesson(lesson, step);
    if (walk().asked() != nullptr) click("lesson.show");
    read_on_in_step(h);
    std::string name = target;
    for (const sim::MessageView& message : h.view().messages) {
      if (name == "message:" && message.from.node.value == 3)
        name += "m" + std::to_string(message.id);
    }
    click(name);
    EXPECT_TRUE(walk().goal_reached() && !walk().goal_shown()) << name;
  }
}

TEST_F(LessonScreen, SaysThatAGoalIsOutOfReachAndThatItKeepsAnOwnWay) {
  open_lesson("15", 2);
  if (walk().asked() != nullptr) click("lesson.show");
  click("guide.tools");
  h.app().commands().run({"compact"});
  click("lesson.bar");
  EXPECT_THAT(all_text(), HasSubstr("no longer reach the goal"));
  click("lesson.move_back");
  EXPECT_THAT(all_text(), Not(HasSubstr("no longer reach the goal")));
  h.app().commands().run({"get a"});
  h.frame(3);
  click("lesson.move:1");
  EXPECT_TRUE(run().has_reached_goal());
  EXPECT_THAT(all_text(), HasSubstr("keeps your try as a branch"));
}

TEST_F(LessonScreen, AWrongMoveShowsWhatItBrings) {
  open_lesson("06", 4);
  click("lesson.move:4");
  const auto is_refused = [](const auto& one) { return one.hearing == picture::Hearing::kRefused; };
  EXPECT_EQ(std::ranges::count_if(shown().content().clients, is_refused), 1);
}

TEST_F(LessonScreen, AnOwnWayGetsItsVerdictWithoutAReplay) {
  open(in_source_tree("tests/lesson/without_beats/01-first-election.md"));
  h.app().part<Guide>().pass_to(3);
  h.frame(3);
  click("lesson.choice:2");
  h.app().commands().run({"deliver vote-reply n4->n3"});
  h.frame(3);
  click("lesson.move:1");
  ASSERT_TRUE(run().has_reached_goal());
  h.app().part<Guide>().set_moves(true);
  click("lesson.next");
  EXPECT_TRUE(!run().movement && h.draws("Your answer: right"));
}

TEST_F(LessonScreen, APausedMovementDoesNotShowTheHeadlineOfItsEnd) {
  open(in_source_tree("tests/lesson/without_beats/00-what-raft-is-for.md"));
  h.app().part<Guide>().pass_to(3);
  h.frame(3);
  h.app().part<Guide>().set_moves(true);
  click("lesson.move:1");
  h.key(key::kSpace);
  h.frame(3);
  const std::string paused = shown().words().headline;
  h.key(key::kPageDown);
  h.frame(3);
  EXPECT_EQ(shown().words().headline, "n1 refuses x=2, and gets x=3");
  EXPECT_NE(paused, shown().words().headline);
}

TEST_F(LessonScreen, ABrokenStepStillSaysSoAfterAllTools) {
  const std::string path = testing::TempDir() + "/broken.md";
  std::ofstream(path)
      << "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n```raft\nexpect leader n1\n```\n";
  open(path);
  click("guide.tools");
  click("lesson.bar");
  EXPECT_THAT(all_text(), testing::AllOf(HasSubstr("not your fault"), Not(HasSubstr("broken.md"))));
}

TEST_F(LessonScreen, TheAnswerThatLesson18WaitsForArrives) {
  open_lesson("18", 6);
  finish_step();
  ASSERT_FALSE(h.view().requests.empty());
  EXPECT_EQ(h.view().requests.back().outcome, sim::Outcome::kOk);
}

class LessonScreenAt1438 : public LessonScreen {
 protected:
  LessonScreenAt1438() : LessonScreen(1438, 900) {}
};

TEST_F(LessonScreenAt1438, Lesson1HasItsTimersInThePictureAndCountsThreeVotes) {
  open_lesson("01", 2);
  for (const picture::Node& node : shown().content().nodes) EXPECT_GT(node.timer, 0);
  EXPECT_TRUE(h.has("lesson.choice:1"));
  EXPECT_THAT(all_text(), Not(HasSubstr("Node page")));
  h.app().part<Guide>().pass_to(4);
  h.frame(3);
  ASSERT_EQ(shown().content().counts.size(), 1U);
  EXPECT_EQ(shown().content().counts.front().have, 3U);
}

TEST_F(LessonScreen, Lesson2ShowsTheSplitVoteAndNoLostRequest) {
  for (const std::size_t step : {2U, 3U, 4U, 5U}) {
    open_lesson("02", step);
    EXPECT_THAT(shown().words().headline, Not(HasSubstr("lost"))) << step;
    if (step != 3) continue;
    ASSERT_EQ(shown().content().counts.size(), 2U);
    for (const picture::Count& count : shown().content().counts) EXPECT_EQ(count.have, 2U);
  }
}

TEST_F(LessonScreen, Lesson3ShowsTheTwoAnswersThatCommit) {
  for (const std::size_t step : {4U, 5U, 6U}) {
    open_lesson("03", step);
    finish_step();
    EXPECT_THAT(all_text(), Not(HasSubstr("no follower answers"))) << step;
    if (step != 4) continue;
    const auto has_arrived = [](const auto& one) {
      return one.passage == picture::Passage::kArrived;
    };
    EXPECT_EQ(std::ranges::count_if(shown().content().messages, has_arrived), 2);
  }
}

TEST_F(LessonScreen, InLesson4TimeStartsOnlyOnAClick) {
  for (const std::size_t step : {2U, 6U}) {
    open_lesson("04", step);
    if (walk().asked() != nullptr) click("lesson.show");
    h.app().part<Guide>().set_moves(true);
    const sim::Position start = h.session().position();
    h.frame(600);
    EXPECT_EQ(h.session().position(), start);
    if (step == 2) continue;
    EXPECT_TRUE(h.draws("Let time pass"));
    click("lesson.move:1");
    EXPECT_TRUE(h.frames_until(900, [this] { return !run().movement; }));
    EXPECT_TRUE(walk().goal_reached());
  }
}

TEST_F(LessonScreen, ADoubleClickAClickDuringAMovementAndBackBreakNothing) {
  open_lesson("00");
  h.app().part<Guide>().set_moves(true);
  const auto rest = [this] {
    h.frames_until(900, [this] { return !run().movement; });
    h.frame(30);
  };
  ASSERT_TRUE(h.click("lesson.move:1") && h.click("lesson.move:1"));
  h.frame(30);
  h.click("node:n1");
  rest();
  EXPECT_EQ(h.view().requests.size(), 1U);
  ASSERT_TRUE(h.click("lesson.next") && h.click("lesson.next"));
  rest();
  EXPECT_EQ(walk().step(), 1U);
  click("lesson.move:1");
  ASSERT_TRUE(run().movement);
  click("lesson.back");
  EXPECT_EQ(walk().step(), 0U);
  h.app().part<Guide>().set_moves(false);
  expect_lesson_ends_as_written([] {});
}

TEST_F(LessonScreen, AStepShowsThePaneThatItsFocusNames) {
  const std::string path = testing::TempDir() + "/panes.md";
  for (const auto& [panel, text] :
       {std::pair{"node", "In memory"}, {"checks", "Election safety"}}) {
    std::ofstream(path)
        << "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n\nItstext.\n\n```focus\n"
        << "node n2, panel " << panel << "\n```\n";
    open(path);
    EXPECT_THAT(all_text(), testing::AllOf(HasSubstr(text), HasSubstr("Itstext.")));
    EXPECT_TRUE(h.has("node:n2"));
  }
}

}  // namespace
}  // namespace ui
