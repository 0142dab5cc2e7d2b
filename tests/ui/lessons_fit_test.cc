// The panels of lessons, puzzles and lectures, and the tour fit every screen.
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <algorithm>
#include <fstream>

#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/lessons/panels/lesson_slider.h"
#include "app/front_ends/window/features/welcome/actions.h"
#include "app/front_ends/window/platform/png.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/support/words/tr.h"
#include "app/teaching/progress/file_store.h"
#include "app/teaching/progress/text.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

void expect_panel_fits(const char* pane, const std::function<void(Harness&)>& prepare) {
  expect_fits_everywhere([] { return started(); },
                         [&](Harness& h) {
                           prepare(h);
                           return pane;
                         });
}

bool shows(Harness& h, const std::string& pane) {
  h.frame(2);
  const std::vector<Fonts::Drawn> texts = h.drawn();
  return std::any_of(texts.begin(), texts.end(),
                     [&](const Fonts::Drawn& text) { return text.pane == pane; });
}

// Where a screen is too low for the strip, the strip scrolls in the pane or is left out.
void expect_strip_fits(const char* strip, const char* pane,
                       const std::function<void(Harness&)>& prepare) {
  expect_fits_everywhere([] { return started(); },
                         [&](Harness& h) {
                           prepare(h);
                           return h.app().gui().display.y < 768 && !shows(h, strip) ? pane : strip;
                         });
}

void open_and_draw(Harness& h, const std::string& path) {
  const Status opened = h.app().open_file(path);
  ASSERT_TRUE(opened) << opened.error().message;
  h.frame(2);
}

void open_lesson_with(Harness& h, const std::string& step) {
  const std::string path = testing::TempDir() + "/01-fits.md";
  std::ofstream(path) << "---\ntitle: A title that needs more than one line on a phone\ngoal: G\n"
                         "minutes: 1\n---\n## The only step\n\n"
                      << step;
  open_and_draw(h, path);
}

constexpr const char* kLongQuestion =
    "```predict\nQ: Which node wins the election when two of them time out together?\n"
    "- [x] The node whose request reaches a majority first | It gets the votes.\n"
    "- [ ] The node with the highest number, in every term | Numbers do not matter.\n```\n\n";

// The pane scrolls to the newest part, and the test wants to see all of it.
void back_to_the_top(Harness& h) {
  h.frame(2);
  h.app().part<Guide>().lesson()->to_end = 0;
  h.app().part<Guide>().lesson()->to_top = true;
}

TEST(GuideFits, Prose) {
  expect_panel_fits("###lesson", [](Harness& h) {
    open_lesson_with(h,
                     "Some **strong** words, `code` and " + std::string(70, 'w') +
                         ".\n\n### A heading\n\n10. An item that is long enough to need two lines\n"
                         "    - and one inside it\n\n> A quote\n\n    a line of code that is much "
                         "wider than the pane is\n\n![A picture](missing.png)\n\n"
                         "```raft\ntick\ntick\n```\n\n" +
                         kLongQuestion);
  });
}

TEST(GuideFits, AnswerGoalAndHint) {
  expect_panel_fits("###lesson", [](Harness& h) {
    open_lesson_with(h, std::string(kLongQuestion) +
                            "```raft do\ncampaign n3\n```\n\n```goal\nleader n3\n```\n\n"
                            "```hint\nChoose n3, and make it start an election.\n```\n");
    h.app().part<Guide>().answer(1);
    h.frame(2);
    h.app().perform(action::kLessonHint);
    back_to_the_top(h);
    EXPECT_TRUE(h.app().part<Guide>().lesson()->hint_shown);
  });
}

TEST(GuideFits, Header) {
  expect_panel_fits("###guide_header", [](Harness& h) { open_lesson_with(h, "Text.\n"); });
}

TEST(GuideFits, Summary) {
  expect_panel_fits("###lesson", [](Harness& h) {
    open_lesson_with(h,
                     std::string("```raft hidden\nmistake vote-twice on\n```\n\n") + kLongQuestion +
                         "```raft step\nstop: term\nSee which rule makes n1 take the term.\n```\n");
    h.app().part<Guide>().answer(1);
    back_to_the_top(h);
    EXPECT_TRUE(h.app().part<Guide>().lesson()->finished());
  });
}

TEST(GuideFits, LastFooter) {
  expect_strip_fits("###lesson_footer", "###lesson", [](Harness& h) {
    open_lesson_with(h, "Text.\n\n```raft step\nstop: term\nSee the rule.\n```\n");
  });
}

TEST(GuideFits, Slider) {
  expect_panel_fits("###lesson", [](Harness& h) {
    open_lesson_with(h,
                     "```slider\nOf {nodes} nodes {up} are there, and {late} ticks pass.\n\n"
                     "value nodes 1..9 at 9\nruns 1\ncount up up n3\naverage late ticks\n"
                     "nodes {nodes}\ntick\n```\n");
    finish_sliders(h.app().part<Guide>().lesson());
  });
}

TEST(GuideFits, Course) {
  expect_panel_fits("###course", [](Harness& h) { h.app().perform(action::kLessons); });
}

TEST(GuideFits, CourseHeader) {
  expect_panel_fits("###course_header", [](Harness& h) { h.app().perform(action::kLessons); });
}

TEST(GuideFits, LessonBar) {
  expect_fits_everywhere([] { return started(); },
                         [](Harness& h) {
                           open_lesson_with(h, kLongQuestion);
                           h.app().perform(action::kAllTools);
                           return "###lesson_bar";
                         });
}

void make_a_refused_move(Harness& h) {
  open_and_draw(h, in_source_tree("assets/puzzles/08-ambition.md"));
  h.app().perform(action::kPuzzleHint);
  for (const char* move : {"campaign n3", "deliver vote n3->n2"}) h.app().commands().run({move});
}

void solve_a_puzzle(Harness& h) {
  open_and_draw(h, in_source_tree("assets/puzzles/01-polite-voter.md"));
  for (const char* move : {"campaign n3", "deliver vote n3->n2", "deliver vote-reply n2->n3"})
    h.app().commands().run({move});
}

TEST(GuideFits, Puzzle) { expect_panel_fits("###puzzle", make_a_refused_move); }
TEST(GuideFits, PuzzleNews) {
  expect_strip_fits("###puzzle_news", "###puzzle", make_a_refused_move);
}
TEST(GuideFits, SolvedPuzzle) { expect_panel_fits("###puzzle", solve_a_puzzle); }
TEST(GuideFits, PuzzleFooter) {
  expect_strip_fits("###puzzle_footer", "###puzzle", solve_a_puzzle);
}

TEST(GuideFits, WayBackToTheLesson) {
  expect_strip_fits("###lesson_back", "###lesson", [](Harness& h) {
    open_lesson_with(h, "Text.\n");
    ASSERT_TRUE(h.session().act(sim::Crash{{1}}));
  });
}

TEST(GuideFits, AskedAgain) {
  expect_strip_fits("###asked_again", "###lesson", [](Harness& h) {
    open_and_draw(h, in_source_tree("lessons/01-first-election.md"));
    const auto question =
        progress::questions_of(h.app().part<Guide>().lesson()->walk().lesson()).front();
    progress::Learnt learnt;
    learnt.lessons["01-first-election"].questions[question.marks] = {
        question.step, question.number, {{5, 1, false}}};
    const std::string file = testing::TempDir() + "/fits.jsonl";
    std::ofstream(file) << progress::print_learnt(learnt);
    h.app().part<Learning>().memory().keep_in(std::make_unique<progress::FileStore>(file));
    h.app().perform(action::kAskAgain);
    ASSERT_NE(h.app().part<Learning>().round(), nullptr);
    back_to_the_top(h);
  });
}

// A lecture at a question, with hands counted.
void open_lecture_with_hands(Harness& h) {
  open_lesson_with(h, std::string("Two nodes time out together.\n\n") + kLongQuestion);
  const std::string path = testing::TempDir() + "/fits.playlist";
  std::ofstream(path) << "8 01-fits.md\n5 A scene that the lecturer only talks about, at length\n";
  open_and_draw(h, path);
  h.key(key::kPageDown);
  h.state().own<HallState>().hands = "123 45";
  h.state().own<HallState>().bars = true;
}

TEST(GuideFits, TheHandsNeedNoScrollbarOnALaptop) {
  Harness h(started(), 1280, 720);
  open_and_draw(h, in_source_tree("tests/ui/stored.playlist"));
  ASSERT_TRUE(h.click("notes.scene:5"));
  h.settle();
  for (int beat = 0; beat < 9 && !h.has("notes.hands"); ++beat) {
    h.key(key::kPageDown);
    h.settle();
    h.frame(3);
  }
  ASSERT_TRUE(h.has("notes.hands"));
  EXPECT_EQ(ImGui::FindWindowByName("###notes_status")->ScrollMax.y, 0);
}

TEST(GuideFits, TheLecturersScreen) {
  for (const char* pane : {"###notes_head", "###notes_wall", "###notes_buttons", "###notes_status",
                           "###notes_scenes", "###notes"}) {
    expect_panel_fits(pane, [](Harness& h) { open_lecture_with_hands(h); });
  }
}

TEST(GuideFits, QuestionOnTheWall) {
  expect_panel_fits("###class", [](Harness& h) {
    open_lecture_with_hands(h);
    h.state().shown.open(Show::kDemo);
  });
}

TEST(GuideFits, Tour) {
  expect_panel_fits("###tour", [](Harness& h) {
    h.app().perform(action::kTour);
    h.state().tour = 2;  // a long text, and all three buttons
  });
}

TEST(GuideFits, AHintShowsItsPictureInFrontOfItsBackground) {
  Image green{80, 40, {}};
  for (int i = 0; i < 80 * 40; ++i) green.rgba.insert(green.rgba.end(), {10, 250, 20, 255});
  ASSERT_TRUE(write_png(green, testing::TempDir() + "/in-hint.png"));
  Harness h(started(), 1024, 768);
  open_lesson_with(h, "Text.\n\n```hint\n![](in-hint.png)\n```\n");
  ASSERT_TRUE(h.click("lesson.hint"));
  h.frame(2);
  const Image drawn = h.picture();
  int count = 0;
  for (std::size_t i = 0; i < drawn.rgba.size(); i += 4)
    count += drawn.rgba[i] == 10 && drawn.rgba[i + 1] == 250 ? 1 : 0;
  EXPECT_NEAR(count, 40 * 20, 60);
}

TEST(GuideFits, APictureInAnotherFormatSaysHowToConvertItInTheWindowsLanguage) {
  std::ofstream(testing::TempDir() + "/a-ppm.png") << "P6 1 1 255 xxx";
  Harness h(started(), 1024, 768);
  open_lesson_with(h, "![Greydot](a-ppm.png)\n");
  const auto shows = [&h](const char* wanted) {
    std::vector<Fonts::Drawn> drawn;
    h.frame(2);
    h.app().gui().fonts->watch(&drawn);
    h.frame();
    h.app().gui().fonts->watch(nullptr);
    std::string all;
    for (const Fonts::Drawn& piece : drawn) all += piece.text;
    return all.find(wanted) != std::string::npos;
  };
  EXPECT_TRUE(shows("Greydot") && shows("export"));
  const words::LanguageScope restore(words::language());
  h.state().language = words::Language::kChinese;
  EXPECT_TRUE(shows("Greydot") && shows("导出为"));
}

TEST(GuideFits, AWallsPictureFillsTheStageAndALearnerCanUnfoldIt) {
  Image green{80, 40, {}};
  for (int i = 0; i < 80 * 40; ++i) green.rgba.insert(green.rgba.end(), {10, 250, 20, 255});
  ASSERT_TRUE(write_png(green, testing::TempDir() + "/on-wall.png"));
  Harness h(started(), 1024, 768);
  const auto green_pixels = [&h] {
    // From the third frame on, an unchanged drawing would come from the cache.
    h.frame(4);
    const Image drawn = h.picture();
    int count = 0;
    for (std::size_t i = 0; i < drawn.rgba.size(); i += 4)
      count += drawn.rgba[i] == 10 && drawn.rgba[i + 1] == 250 ? 1 : 0;
    return count;
  };
  open_lesson_with(h, "Text.\n\n```raft wall\n![](on-wall.png)\n```\n");
  EXPECT_EQ(green_pixels(), 0);
  ASSERT_TRUE(h.click("lesson.figures"));
  EXPECT_NEAR(green_pixels(), 40 * 20, 60);
  h.app().perform(action::kDemo);
  EXPECT_GT(green_pixels(), 800 * 400);
}

}  // namespace
}  // namespace ui
