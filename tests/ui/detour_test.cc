// Leaving a lecture and coming back: a detour to a lesson, and a lecture that was closed. The class
// sees none of the lecturer's tools meanwhile.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/shell/actions.h"
#include "app/teaching/lesson/library.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

class Detour : public testing::Test {
 protected:
  using Place = presenting::Lecture::Place;
  static constexpr Place kQuestion{1, 1};
  static std::string short_lecture() { return in_source_tree("tests/addons/room/short.playlist"); }

  void SetUp() override {
    ASSERT_TRUE(h.app().open_file(short_lecture()));
    ASSERT_TRUE(lecture.go_to(kQuestion.scene, kQuestion.press));
    h.frame(2);
  }
  void search(const std::string& words) {
    h.key(key::kF2);
    h.frame(3);
    h.type(words);
    h.key(key::kEnter);
    h.frame(2);
  }
  std::string shown_lesson() { return h.app().part<Audience>().board().lesson; }
  std::string shown_step() {
    return lecture.now()->script().lesson->steps[lecture.now()->press().in_outline()->step].title;
  }
  presenting::Sight sight() {
    h.frame(2);
    presenting::Sight seen = h.app().part<Audience>().sight();
    seen.deck = nullptr;  // a scene that opens again has a new one
    return seen;
  }
  bool says(const std::string& words) {
    const std::vector<Fonts::Drawn> all = h.drawn();
    return std::any_of(all.begin(), all.end(),
                       [&](const auto& one) { return one.text.find(words) != std::string::npos; });
  }
  // The second window stands to the right of the first.
  std::vector<std::uint8_t> wall_pixels() {
    h.frame(20);
    const Image all = h.picture();
    std::vector<std::uint8_t> wall;
    for (int y = 0; y < 480; ++y) wall.insert(wall.end(), all.at(1280, y), all.at(1280 + 639, y));
    return wall;
  }

  Harness h{started(), 1280, 720};
  Lecture& lecture = h.app().part<Lecture>();
};

TEST_F(Detour, AWordLeadsToItsStepAndTheLastSlideLeadsBack) {
  const presenting::Sight left = sight();
  search("lease");
  EXPECT_EQ(shown_lesson(), "28-clocks-and-leases");
  EXPECT_NE(shown_step().find("lease"), std::string::npos) << shown_step();
  EXPECT_TRUE(h.draws("A test")) << "the head keeps the lecture's title";
  for (int i = 0; i < 40 && lecture.waiting() != nullptr; ++i) h.key(key::kPageDown);
  EXPECT_EQ(lecture.now()->place(), kQuestion);
  EXPECT_TRUE(sight() == left && h.app().part<Audience>().board().question.open);
}

TEST_F(Detour, WorksWithTheMouseAloneAndOneAfterAnother) {
  h.state().own<HallState>().hands = "1 2 3";
  h.app().commands().run({"crash n2"});
  ASSERT_TRUE(h.click("lecture.lessons") && h.click("detour.lesson:02-split-vote"));
  ASSERT_TRUE(h.click("detour.step:2"));
  EXPECT_EQ(h.state().dialog.open, Dialog::kNone);
  EXPECT_EQ(shown_lesson(), "02-split-vote");
  EXPECT_EQ(lecture.now()->press().in_outline()->step, 1U);
  search("lease");
  ASSERT_TRUE(h.click("detour.end"));
  EXPECT_EQ(shown_lesson(), "two-questions");
  EXPECT_EQ(lecture.now()->place(), kQuestion);
  EXPECT_EQ(h.state().own<HallState>().hands, "1 2 3");
}

TEST_F(Detour, WorksOnTheWholeScreenAndFromASingleLesson) {
  lecture.end();
  ASSERT_TRUE(h.app().open_file(in_source_tree("tests/addons/room/two-questions.md")));
  h.key(key::kF11);
  h.key(key::kPageDown);
  const presenting::Sight left = sight();
  ASSERT_TRUE(h.click("bar.show") && (h.frame(30), h.click("bar.more")) && h.click("bar.lessons"));
  ASSERT_TRUE(h.click("detour.lesson:01-first-election") && h.click("detour.step:1"));
  EXPECT_EQ(shown_lesson(), "01-first-election");
  ASSERT_TRUE(h.click("bar.show") && (h.frame(30), h.click("bar.script")));
  EXPECT_TRUE(sight() == left && h.state().shown.has(Show::kDemo));
}

TEST_F(Detour, SearchesInTheLanguageOfTheWindow) {
  if (!Fonts::find_han()) GTEST_SKIP() << "not checked: there is no Chinese font";
  h.state().language = words::Language::kChinese;
  h.frame(2);
  search("租约");
  EXPECT_EQ(shown_lesson(), "28-clocks-and-leases");
  EXPECT_TRUE(lesson::is_translation(lecture.now()->script().lesson->file));
  h.state().language = words::Language::kEnglish;
  h.frame(2);
}

TEST_F(Detour, EachLessonCanBeFoundByTheTitleOfAStep) {
  const lesson::WordSearch& lessons = h.app().part<Guide>().search();
  ASSERT_GT(lessons.entries().size(), 40U);
  for (std::size_t i = 0; i < lessons.entries().size(); ++i) {
    const auto all = lessons.find(lessons.entries()[i].steps.front().title);
    EXPECT_TRUE(std::any_of(all.begin(), all.end(), [i](const auto& one) {
      return one.entry == i;
    })) << lessons.entries()[i].path;
  }
}

TEST_F(Detour, AClosedLectureOffersItsPlaceAndTheClockGoesOn) {
  ASSERT_TRUE(h.click("notes.end"));
  std::vector<std::string> remarks;
  Settings kept = parse_settings(print_settings(h.app().look().settings()), {}, remarks);
  ASSERT_EQ(kept.lecture_stops.size(), 1U);
  ASSERT_TRUE(kept.lecture_stops[0].starts_with("2 2 "));
  kept.lecture_stops = {"nonsense", "9 1 0 " + short_lecture(), "2 2 24 " + short_lecture()};
  h.app().look().adopt(kept);
  ASSERT_TRUE(h.app().open_file(short_lecture()));
  h.frame(2);
  EXPECT_EQ(lecture.now()->place(), Place{});
  ASSERT_TRUE(h.click("lecture.resume"));
  EXPECT_EQ(lecture.now()->place(), kQuestion);
  search("lease");
  ASSERT_TRUE(h.click("detour.end"));
  EXPECT_GE(lecture.seconds(), 24U * 60) << "a detour must not start the clock again";
  ASSERT_TRUE(lecture.go_to(2));
  lecture.end();
  ASSERT_TRUE(h.app().open_file(short_lecture()));
  EXPECT_FALSE(lecture.offered_stop()) << "the lecture was given to its end";
}

TEST_F(Detour, NoListDialogOrMenuReachesTheWall) {
  h.state().presenter.wall = true;
  h.state().presenter.size = {640, 480};
  const std::vector<std::uint8_t> slide = wall_pixels();
  h.key(key::kF2);
  EXPECT_TRUE(h.has("detour.words") && wall_pixels() == slide);
  h.key(key::kEscape);
  ASSERT_TRUE(h.click("lecture.more"));
  EXPECT_TRUE(!h.has("detour.words") && wall_pixels() == slide);
  h.key(key::kEscape);
  h.app().perform(action::kNewRun);
  EXPECT_TRUE(wall_pixels() == slide);
}

TEST_F(Detour, OnlyTheLecturerReadsWhereFreePlayIsSaved) {
  const std::string folder = testing::TempDir() + "detour-" + std::to_string(::getpid());
  ASSERT_EQ(setenv("XDG_STATE_HOME", folder.c_str(), 1), 0);
  h.key(key::kF11);
  EXPECT_FALSE(says("F11"));
  h.app().commands().run({"crash n2"});
  ASSERT_TRUE(lecture.go_to(2));
  EXPECT_FALSE(says("Your run is saved"));
  h.key(key::kF11);
  EXPECT_TRUE(says("Your run is saved"));
  ASSERT_EQ(unsetenv("XDG_STATE_HOME"), 0);
  std::filesystem::remove_all(folder);
}

TEST_F(Detour, TheFieldForHandsSaysWhatItRefuses) {
  ASSERT_TRUE(h.click("notes.hands"));
  h.type("-3");
  EXPECT_TRUE(says("Type the number of hands") && !h.enabled("notes.bars"));
  h.replace("3");
  EXPECT_TRUE(says("3 hands") && h.enabled("notes.bars"));
}

TEST(DetourList, FitsEverywhere) {
  expect_fits_everywhere(
      [] { return started(); },
      [](Harness& h) {
        EXPECT_TRUE(h.app().open_file(in_source_tree("tests/addons/room/short.playlist")));
        h.state().own<HallState>().detours = {.open = true, .words = "lease 租约"};
        return "###detours";
      });
}

}  // namespace
}  // namespace ui
