// Lessons, puzzles and lectures that were written for model 7 still open, and name their rules.
#include <gtest/gtest.h>

#include <fstream>
#include <string>

#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/presenting/scene_script.h"
#include "app/teaching/lesson/playlist.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

constexpr const char* kOldHead = "---\ntitle: T\ngoal: G\nminutes: 1\n---\n";
// Only under model 7 do the followers keep their long timeout, so that nobody leads 100 ticks
// later.
constexpr const char* kLongTimeout =
    "nodes 3\nset election-tick 200\ncampaign n1\nuntil converged\nset election-tick 10\ntick 50\n"
    "crash n1\n";

class OlderRules : public testing::Test {
 protected:
  static std::string written(const std::string& name, const std::string& text) {
    std::string path = testing::TempDir() + "/older-" + name;
    std::ofstream(path) << text;
    return path;
  }
  static std::string lesson_that_stops() {
    return written("stops.md", std::string(kOldHead) + "## One\n```raft\n" + kLongTimeout +
                                   "```\n## Two\n```raft\ntick 100\nexpect no leader\n```\n");
  }
  void open(const std::string& path) {
    const Status opened = h.app().open_file(path);
    ASSERT_TRUE(opened) << opened.error().message;
    h.frame(3);
  }
  // The text may go over several lines.
  bool shows(const std::string& text) {
    std::string all;
    for (const Fonts::Drawn& one : h.drawn()) all += one.text + " ";
    return all.find(text) != std::string::npos;
  }
  void expect_old_rules() {
    EXPECT_EQ(session::rules_of(h.session()), 7U);
    EXPECT_TRUE(shows("old rules of model 7"));
    EXPECT_FALSE(h.has("guide.old_rules"));
  }
  void take_offer(const std::string& failure) {
    EXPECT_EQ(session::rules_of(h.session()), sim::kModelVersion);
    EXPECT_TRUE(shows(failure)) << failure;
    EXPECT_FALSE(shows("old rules of model"));
    ASSERT_TRUE(h.click("guide.old_rules"));
    h.frame(3);
    expect_old_rules();
  }

  Harness h{started(), 1920, 1080};
};

TEST_F(OlderRules, ALessonSaysWhatFailsAndOffersThem) {
  open(in_source_tree("tests/lesson/stale-read-as-right.md"));
  take_offer("In step 2, the run contradicts");
  open(lesson_that_stops());
  take_offer("expect no leader");
  h.app().part<Guide>().pass_to(2);
  EXPECT_TRUE(h.app().part<Guide>().lesson()->finished());
}

TEST_F(OlderRules, ATrueLessonNamesNone) {
  open(in_source_tree("tests/lesson/lessons/01-tiny.md"));
  EXPECT_FALSE(h.has("guide.old_rules"));
  EXPECT_FALSE(shows("old rules of model"));
}

TEST_F(OlderRules, ASliderOffersThemWhenItsRunsAreDone) {
  open(written("slider.md",
               std::string(kOldHead) +
                   "## One\n```slider\nAfter {wait} ticks, {none} runs have no leader.\n\n"
                   "value wait 90 100\nruns 2\ncount none no leader\nexpect none at 100 = 2\n" +
                   kLongTimeout + "tick {wait}\n```\n"));
  ASSERT_TRUE(h.frames_until(100'000, [&] { return h.has("guide.old_rules"); }));
  h.frame(2);
  take_offer("the slider's runs contradict");
}

TEST_F(OlderRules, APuzzleOffersThem) {
  // From model 8 on, n1's vote request tells n2 that entry 2 is committed.
  const std::string round = "deliver append n1->n2\ndeliver append-reply n2->n1\n";
  open(written("puzzle.md",
               std::string(kOldHead) +
                   "```task\nDo it.\n```\n```puzzle\nnodes 3\nelections 1\n"
                   "goal term n2 = 2 and commit n2 = 1\nfewest 1\n```\n```before\ncampaign n1\n"
                   "deliver vote n1->n2\ndeliver vote-reply n2->n1\n" +
                   round + round + "change -n3\n" + round +
                   "put x 1 via n1\ncrash n1\ncampaign n1\n```\n"
                   "```solution\ndeliver vote n1->n2\n```\n"));
  take_offer("solution does not work");
}

TEST_F(OlderRules, ALectureOpensEachSceneAndSaysWhatIsOld) {
  lesson_that_stops();
  written("stops.scenario", std::string(kLongTimeout) + "tick 100\nexpect no leader\ntick 1\n");
  const auto lecture = lesson::load_playlist(
      written("a.playlist", "title: T\n1 older-stops.md\n1 older-stops.scenario\n"));
  ASSERT_TRUE(lecture) << lecture.error().message;
  const auto last_words = [](const presenting::Press& press) {
    return press.sight.words.text.empty() ? "" : press.sight.words.text.back().front().text;
  };
  const auto first = presenting::open_scene(*lecture, 0);
  ASSERT_TRUE(first) << first.error().message;
  EXPECT_NE(last_words(first->script.presses.front()).find("rules of model 7"), std::string::npos);
  const auto second = presenting::open_scene(*lecture, 1);
  ASSERT_TRUE(second) << second.error().message;
  EXPECT_NE(last_words(second->script.presses.back()).find("line 9 of"), std::string::npos);
}

}  // namespace
}  // namespace ui
