// A slider in a lesson: results come while the window draws, and mouse and arrow keys move it.
#include "app/front_ends/window/features/lessons/panels/lesson_slider.h"
#include "app/front_ends/window/features/lessons/guide.h"

#include <gtest/gtest.h>

#include <fstream>
#include <set>

#include "app/front_ends/window/state/lesson_run.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

constexpr std::string_view kPlot = "lesson.slider:8", kNumber = "lesson.slider:8.value";

class SliderTest : public testing::Test {
 protected:
  explicit SliderTest(float width = 1920, float height = 1080) : h(started(), width, height) {}

  // Each test needs rules of its own, because results are cached by their rules.
  void open(const std::string& rules) {
    const std::string path = testing::TempDir() + "/slider.md";
    std::ofstream(path) << "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n\n```slider\n"

                        << sentence << "\n\nvalue nodes 1..9 at 5\n"
                        << rules << "```\n";
    const Status opened = h.app().open_file(path);
    ASSERT_TRUE(opened) << opened.error().message;
    h.frame();
  }
  void open_and_wait(const std::string& runs) {
    open("runs " + runs +
         "\ncount up up n3\naverage late ticks\nnodes {nodes}\ntimer n1 {nodes}\n"
         "until term n1 = 1 within 20\n");
    ASSERT_TRUE(h.frames_until(100'000, [&] { return slider().work.done(); }));
    ASSERT_EQ(slider().work.error(), "");
    h.frame(2);
  }

  LessonSliders::Slider& slider() {
    LessonRun& run = *h.app().part<Guide>().lesson();
    return run.sliders->of(std::get<lesson::Slider>(run.walk().shown_step().parts[0]));
  }
  ImVec2 middle_of(std::string_view name) {
    const auto place = h.app().gui().widgets.find(std::string(name));
    EXPECT_TRUE(place) << name;
    return place ? ImVec2{(place->min.x + place->max.x) / 2, (place->min.y + place->max.y) / 2}
                 : ImVec2{0, 0};
  }

  Harness h;
  std::string sentence = "Of {nodes} nodes {up} are there, and {late} ticks pass.";
};

TEST_F(SliderTest, TheSentenceHasWhatTheRunsComeTo) {
  open_and_wait("3");
  EXPECT_EQ(slider().at, 4u);
  EXPECT_TRUE(h.draws("5 "));
  EXPECT_TRUE(h.draws("3 ")) << "n3 is there in all three runs";
  h.click(std::string(kPlot));
  h.key(key::kHome);
  h.frame(2);
  EXPECT_TRUE(h.draws("1 "));
  EXPECT_TRUE(h.draws("0 ")) << "a cluster of one has no n3";
  EXPECT_TRUE(h.words_over_words("###lesson").empty()) << h.words_over_words("###lesson").front();
}

// Otherwise the slider would move away from the mouse that drags it.
TEST_F(SliderTest, StaysWhereItIsWhateverTheNumbers) {
  std::string many;
  for (int i = 0; i < 40; ++i) many += "{up} of them, ";
  sentence = many + "{nodes}, {late}.";
  open_and_wait("25");
  std::set<float> tops;
  for (slider().at = 0; slider().at < 9; ++slider().at) {
    h.frame(2);
    tops.insert(middle_of(kPlot).y);
  }
  EXPECT_EQ(tops.size(), 1u);
}

TEST_F(SliderTest, TheWindowGoesOnDrawingMeanwhile) {
  open("runs 200\ncount up up n3\naverage late ticks\nnodes {nodes}\nuntil leader any within 40\n");
  EXPECT_EQ(slider().work.known(), 0u);
  EXPECT_TRUE(h.app().moving()) << "somebody has to ask for the next frame";
  EXPECT_TRUE(h.draws("… "));
  EXPECT_TRUE(h.draws("0 of 9 values tried"));
  ASSERT_TRUE(h.frames_until(100'000, [&] { return slider().work.known() == 1; }));
  EXPECT_TRUE(slider().work.curve()[4]) << "the one that is shown comes first";
}

TEST_F(SliderTest, TheMouseMovesIt) {
  open_and_wait("2");
  const auto plot = h.app().gui().widgets.find(std::string(kPlot));
  ASSERT_TRUE(plot);
  const ImVec2 middle = middle_of(kPlot);
  h.drag(middle, {plot->max.x - 3, middle.y});
  EXPECT_EQ(slider().at, 8u);
  h.drag(middle, {plot->min.x - 300, middle.y});
  EXPECT_EQ(slider().at, 0u) << "beyond the end is the end";
  h.click_at(middle);
  EXPECT_EQ(slider().at, 4u);
  const ImVec2 number = middle_of(kNumber);
  h.drag(number, {number.x + 28 * h.app().gui().k, number.y});
  EXPECT_EQ(slider().at, 6u);
}

TEST_F(SliderTest, ArrowKeysMoveItAndNotTime) {
  open_and_wait("4");
  h.session().tick(sim::ticks(2));
  const std::uint64_t events = h.session().position().events;
  h.click(std::string(kPlot));
  ASSERT_EQ(slider().at, 4u);
  h.key(key::kRight);
  h.key(key::kUp);
  EXPECT_EQ(slider().at, 6u);
  h.key(key::kLeft);
  EXPECT_EQ(slider().at, 5u);
  h.key(key::kEnd);
  EXPECT_EQ(slider().at, 8u);
  EXPECT_EQ(h.session().position().events, events);
  // When the slider loses the focus, the arrow keys move time again.
  h.key(key::kEscape);
  h.key(key::kLeft);
  EXPECT_EQ(slider().at, 8u);
  EXPECT_EQ(h.session().position().events, events - 1);
}

TEST_F(SliderTest, WhatCannotBeDoneIsSaid) {
  open("runs 1\ncount up up n3\naverage late ticks\nnodes {nodes}\ntick\ncrash n9\n");
  ASSERT_TRUE(h.frames_until(100'000, [&] { return slider().work.done(); }));
  EXPECT_NE(slider().work.error().find("slider.md:17:1: "), std::string::npos)
      << slider().work.error();
  h.frame();
  EXPECT_FALSE(h.has(std::string(kPlot)));
}

}  // namespace
}  // namespace ui
