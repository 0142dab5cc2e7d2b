// Input that the window could take for something else, and a lesson whose answer key is wrong.
#include <gtest/gtest.h>

#include <algorithm>

#include "app/addons/room/window/classroom.h"
#include "app/addons/room/window/panels.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/platform/png.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

void keep_picture_of(Harness& h, const std::string& name) {
  if (const char* folder = std::getenv("RAFTARIUM_PICTURES")) {
    ASSERT_TRUE(write_png(h.picture(), std::string(folder) + "/" + name + ".png"));
  }
}

TEST(Undo, TakesBackABookmarkOrCaptionBeforeAnEarlierWrite) {
  Harness h(with_leader());
  h.app().commands().run({"put x 1", "tick 5"});
  const sim::Position at = h.session().position();
  h.key('M');
  h.app().commands().run({"say \"look\""});
  for (const std::size_t left : {1U, 0U}) {
    h.key('Z', true);
    EXPECT_EQ(h.session().marks().size(), left);
    EXPECT_EQ(h.session().position(), at);
    EXPECT_EQ(h.session().branches(), 1U);
  }
  EXPECT_FALSE(h.session().previous(session::Landmark::kBookmark));
  h.key('Y', true);
  ASSERT_EQ(h.session().marks().size(), 1U);

  h.app().commands().run({"tick 1", "put x 2"});
  h.key('Z', true);
  EXPECT_EQ(h.session().commands().size(), 1U);
  EXPECT_TRUE(h.session().previous(session::Landmark::kBookmark));
  h.key('Z', true);
  EXPECT_EQ(h.session().commands().size(), 1U);
  EXPECT_FALSE(h.session().previous(session::Landmark::kBookmark));
  h.key('Z', true);
  EXPECT_TRUE(h.session().commands().empty());
}

TEST(MenuBar, NoMenuCoversItsTitleAndASecondClickClosesIt) {
  for (const ImVec2 size : {ImVec2{1280, 720}, ImVec2{1024, 768}, ImVec2{1024, 600}}) {
    Harness h(with_leader(), size.x, size.y);
    const sim::Position at = h.session().position();
    for (const char* title :
         {"menu:File", "menu:Session", "menu:View", "menu:Lesson", "menu:Help"}) {
      ASSERT_TRUE(h.click(title));
      ASSERT_TRUE(h.app().gui().menu_open) << title;
      const float below = h.app().gui().widgets.find(title)->max.y;
      for (const ActionInfo& row : action_table()) {
        const auto item = h.app().gui().widgets.find(std::string(row.action.name));
        if (row.menu != Menu::kSession || !item || title != std::string("menu:Session")) continue;
        EXPECT_GE(item->min.y, below) << row.action.name;
        EXPECT_LE(item->max.y, size.y) << row.action.name;
        EXPECT_LE(item->max.x, size.x) << row.action.name;
      }
      if (title == std::string("menu:Session") && size.x == 1280)
        keep_picture_of(h, "session-menu");
      ASSERT_TRUE(h.click(title));
      EXPECT_FALSE(h.app().gui().menu_open) << title;
      EXPECT_FALSE(h.state().playing) << title;
      EXPECT_EQ(h.session().position(), at) << title;
    }
  }
}

TEST(FalseAnswerKey, TheRunDecidesTheVerdictAndWhatIsHandedIn) {
  for (const std::size_t choice : {0U, 1U}) {
    Harness h(started(), 1280, 720);
    ASSERT_TRUE(h.app().open_file(in_source_tree("tests/faults/false-answer.md")));
    h.frame(3);
    h.app().part<Guide>().answer(choice);
    ASSERT_TRUE(h.frames_until(3000, [&] { return h.app().part<Guide>().lesson()->finished(); }));
    h.frame(6);
    EXPECT_TRUE(h.draws(choice == 1 ? "Your answer: right" : "Your answer: not quite"));
    const std::vector<Fonts::Drawn> texts = h.drawn();
    EXPECT_TRUE(std::any_of(texts.begin(), texts.end(), [](const Fonts::Drawn& one) {
      return one.text.starts_with("The answer key contradicts");
    }));
    EXPECT_EQ(h.app().part<Guide>().lesson()->walk().score().right, choice);
    const auto& questions =
        h.app().part<Learning>().memory().learnt().lessons.begin()->second.questions;
    ASSERT_EQ(questions.size(), 1U);
    ASSERT_EQ(questions.begin()->second.answers.size(), 1U);
    EXPECT_EQ(questions.begin()->second.answers[0].right, choice == 1);
    if (choice == 0) keep_picture_of(h, "false-answer");
  }
}

TEST(FalseAnswerKey, TheRunDecidesInARoom) {
  Harness h(started(), 1280, 720);
  ASSERT_TRUE(h.app().open_file(in_source_tree("tests/faults/false-answer.md")));
  ASSERT_TRUE(h.app().part<Classroom>().open("127.0.0.1:0"));
  h.state().shown.open(Show::kDemo);
  h.frame(3);
  for (int i = 0; i < 2; ++i) h.key(key::kPageDown);
  const auto asked = h.app().part<Classroom>().host()->polls().for_phones();
  ASSERT_TRUE(asked);
  EXPECT_EQ(asked->right, std::vector<std::uint64_t>{1});
  EXPECT_NE(asked->reason.find("The answer key contradicts"), std::string::npos);
  const std::vector<Fonts::Drawn> texts = h.drawn();
  EXPECT_TRUE(std::any_of(texts.begin(), texts.end(), [](const Fonts::Drawn& one) {
    return one.text.find("contradicts") != std::string::npos;
  }));
  keep_picture_of(h, "false-answer-wall");
}

}  // namespace
}  // namespace ui
