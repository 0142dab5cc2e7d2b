// The course, the ways to and from it, and the beats of its basics, as a student uses them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <set>

#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/teaching/lesson/library.h"
#include "tests/source_tree.h"
#include "tests/ui/student.h"

namespace ui {
namespace {

using testing::HasSubstr;
using testing::Not;

class Course : public testing::Test {
 protected:
  Course() : h(started(), 1280, 720) {}

  Guide& guide() { return h.app().part<Guide>(); }
  const lesson::Walkthrough& walk() { return guide().lesson()->walk(); }
  bool shows_course() { return h.has("course.search"); }

  std::vector<lesson::Station> stations(bool puzzles) {
    std::vector<lesson::Station> all;
    for (const lesson::Chapter& chapter : guide().course()) {
      std::ranges::copy_if(chapter.stations, std::back_inserter(all),
                           [&](const lesson::Station& one) { return one.is_puzzle == puzzles; });
    }
    return all;
  }
  void open(const std::string& path) {
    ASSERT_TRUE(h.app().open_file(path)) << path;
    h.frame(3);
  }
  // `step` counts from 1.
  void open_lesson(std::uint64_t number, std::size_t step = 1) {
    for (const lesson::Station& one : stations(false)) {
      if (one.number == number) open(one.path);
    }
    guide().pass_to(step - 1);
    h.frame(3);
  }
  void click(const std::string& name) {
    ASSERT_TRUE(scroll_to(h, name) && h.click(name)) << name;
    h.frame(3);
  }
  void go_on_until(const std::function<bool()>& done) {
    for (int clicks = 0; clicks < 100 && !done(); ++clicks) click(next_button_of_student(h));
    ASSERT_TRUE(done());
  }
  std::string text_in(const std::string& pane) {
    std::string all;
    for (const Fonts::Drawn& text : h.drawn()) {
      if (text.pane == pane) all += text.text + (text.text.ends_with(' ') ? "" : " ");
    }
    return all;
  }
  std::string picture_text() { return text_in("###guide_picture"); }
  // Returns "lesson.step" of the search's first answer, or "none".
  std::string answer_to(const std::string& question) {
    if (!shows_course()) h.key(key::kF2);
    click("course.search");
    h.replace(question);
    h.frame(2);
    if (!h.has("course.found:1")) return "none";
    click("course.found:1");
    return lesson::name_of(guide().lesson()->path()).substr(0, 2) + "." +
           std::to_string(walk().step() + 1);
  }

  Harness h;
};

TEST_F(Course, HasEachShippedLessonAndPuzzleOnce) {
  for (const bool puzzles : {false, true}) {
    std::vector<std::string> names, files;
    for (const lesson::Station& one : stations(puzzles)) names.push_back(one.name);
    const auto paths =
        lesson::lessons_in(in_source_tree(puzzles ? "assets/puzzles" : "lessons"), false);
    for (const std::string& path : *paths) files.push_back(lesson::name_of(path));
    EXPECT_THAT(names, testing::UnorderedElementsAreArray(files));
  }
}

TEST_F(Course, AFinishedLessonOpensAtAnyStep) {
  open_lesson(1);
  EXPECT_FALSE(h.enabled("lesson.step:5"));
  guide().pass_until([](const lesson::Walkthrough& walk) { return walk.finished(); });
  h.frame(3);
  open_lesson(1);
  ASSERT_EQ(walk().reached_step(), 0U);
  click("lesson.step:5");
  EXPECT_EQ(walk().step(), 4U);
  EXPECT_EQ(walk().shown_beat().first, 0U);
}

TEST_F(Course, EachExitOfEachLessonLeadsThereOrHasAWayBack) {
  const std::vector<lesson::Station> all = stations(false);
  for (const lesson::Station& one : all) {
    SCOPED_TRACE(one.name);
    open(one.path);
    click("guide.list");
    EXPECT_TRUE(shows_course());
    h.key(key::kEscape);
    click("guide.tools");
    click("lesson.bar");
    guide().pass_until([](const lesson::Walkthrough& walk) { return walk.finished(); });
    h.frame(3);
    if (h.has("lesson.inside")) {
      click("lesson.inside");
      EXPECT_FALSE(h.has("lesson.next"));
      ASSERT_TRUE(h.has("core.go")) << "no way back from Look inside";
      click("core.go");
      ASSERT_NE(guide().lesson(), nullptr);
      EXPECT_EQ(guide().lesson()->path(), one.path);
      guide().pass_until([](const lesson::Walkthrough& walk) { return walk.finished(); });
      h.frame(3);
    }
    click("lesson.all");
    EXPECT_TRUE(shows_course());
    h.key(key::kEscape);
    click("lesson.next");
    EXPECT_TRUE(shows_course() || guide().lesson()->path() != one.path);
    open(one.path);
    click("guide.close");
    EXPECT_TRUE(shows_course());
    EXPECT_EQ(guide().lesson(), nullptr);
  }
}

TEST_F(Course, EachExitOfEachPuzzleLeadsThereOrHasAWayBack) {
  for (const lesson::Station& one : stations(true)) {
    SCOPED_TRACE(one.name);
    open(one.path);
    click("guide.tools");
    click("lesson.bar");
    for (const char* exit : {"guide.list", "guide.close"}) {
      if (shows_course()) h.key(key::kEscape);
      click(exit);
      EXPECT_TRUE(shows_course()) << exit;
    }
  }
}

TEST_F(Course, ASearchOpensTheStepThatAnswers) {
  EXPECT_EQ(answer_to("vote twice"), "01.3");
  EXPECT_EQ(answer_to("even number"), "05.7");
  EXPECT_EQ(answer_to("Byzantine"), "00.6");
  EXPECT_EQ(answer_to("Can there be two leaders?"), "06.2");
  EXPECT_EQ(answer_to("how does the leader get elected"), "01.4");
  EXPECT_EQ(answer_to("what is a quorum"), "00.4");
  EXPECT_EQ(answer_to("Why is Raft safe?").substr(0, 2), "27");
  EXPECT_THAT(h.app().part<Learning>().memory().learnt().lessons, testing::IsEmpty())
      << "to look something up is no progress";
  EXPECT_EQ(answer_to("how do I bake bread"), "none");
  EXPECT_THAT(text_in("###course"), HasSubstr("does not cover"));
  const words::LanguageScope restore(words::language());
  h.app().perform(action::kChinese);
  h.frame(3);
  EXPECT_EQ(answer_to("投两次票"), "01.3");
  EXPECT_EQ(answer_to("拜占庭"), "00.6");
}

TEST_F(Course, ASearchAnswersEachChaptersOwnQuestion) {
  const words::LanguageScope restore(words::language());
  for (int language = 0; language < 2; ++language) {
    for (const char* question :
         {"How do servers agree?", "What survives a power cut?", "What if a message is late?",
          "How do I add a node?", "Why is Raft safe?", "Why does my test fail?"})
      EXPECT_NE(answer_to(words::tr(question)), "none") << words::tr(question);
    h.app().perform(action::kChinese);
    h.frame(3);
  }
}

TEST_F(Course, TheWayBackFromLookInsideKeepsTheScore) {
  open_lesson(9, 2);
  click("lesson.choice:3");
  guide().pass_until([](const lesson::Walkthrough& walk) { return walk.finished(); });
  h.frame(3);
  ASSERT_EQ(walk().score().right, 1U);
  h.app().perform(action::kLessonInside);
  h.frame(3);
  ASSERT_EQ(guide().lesson(), nullptr);
  click("core.go");
  EXPECT_EQ(walk().score().right, 1U);
}

TEST_F(Course, TheNextStartComesBackToTheBeat) {
  open_lesson(3, 4);
  click("lesson.next");
  const std::size_t beat = walk().beat();
  const Settings kept = h.app().look().settings();
  const sim::Position here = h.session().position();
  Harness again(started(), 1280, 720);
  again.app().look().adopt(kept);
  again.app().begin_first_start();
  again.frame(3);
  ASSERT_NE(again.app().part<Guide>().lesson(), nullptr);
  EXPECT_EQ(again.app().part<Guide>().lesson()->walk().beat(), beat);
  EXPECT_EQ(again.session().position(), here);
  EXPECT_EQ(again.state().dialog.open, Dialog::kNone);
}

TEST_F(Course, TheNextStartKeepsTheAnswersForTheSummary) {
  open_lesson(9, 2);
  const std::size_t question = walk().asked()->index;
  click("lesson.choice:3");
  guide().pass_until([](const lesson::Walkthrough& walk) { return walk.step() == 2; });
  h.frame(3);
  Harness again(started(), 1280, 720);
  progress::Memory& memory = again.app().part<Learning>().memory();
  const auto place = progress::questions_of(walk().lesson())[question];
  memory.remember_answer("09-who-may-lead", place, progress::stored_number(*place.predict, 2),
                         true);
  again.app().look().adopt(h.app().look().settings());
  again.app().begin_first_start();
  again.frame(3);
  EXPECT_EQ(again.app().part<Guide>().lesson()->walk().score().right, 1U);
  EXPECT_EQ(memory.learnt().lessons.at("09-who-may-lead").questions.at(place.marks).answers.size(),
            1U)
      << "it is not stored a second time";
}

TEST_F(Course, AWrongAnswerGetsItsReasonAndAnotherTry) {
  open_lesson(9, 2);
  const lesson::Predict& question = *walk().asked();
  click("lesson.choice:1");
  EXPECT_EQ(walk().asked(), &question);
  EXPECT_THAT(text_in("###lesson"), HasSubstr("older ones"));
  EXPECT_EQ(
      h.app().part<Learning>().memory().learnt().lessons.at("09-who-may-lead").questions.size(), 1U)
      << "it is stored at once";
  click("lesson.choice:3");
  EXPECT_EQ(walk().asked(), nullptr);
  EXPECT_EQ(walk().score().right, 0U) << "the first try counts";
}

TEST_F(Course, PlayAgainRepeatsTheMovementAfterTheSentence) {
  open_lesson(1, 3);
  EXPECT_FALSE(h.has("lesson.again")) << "this beat has no movement";
  go_on_until([&] { return h.has("lesson.again"); });
  const sim::Position end = h.session().position();
  const std::size_t beat = walk().beat();
  guide().set_moves(true);
  click("lesson.again");
  EXPECT_EQ(h.session().position(), walk().beat_begins_at());
  EXPECT_THAT(text_in("###lesson"), HasSubstr("says yes"));
  // A click during the movement ends it, and skips no beat.
  h.frame(40);
  click("lesson.next");
  EXPECT_EQ(walk().beat(), beat);
  EXPECT_EQ(h.session().position(), end);
}

TEST_F(Course, AClickOnAnyYesDeliversIt) {
  open_lesson(1, 4);
  go_on_until([&] { return walk().waits() == lesson::Waits::kGoal; });
  for (int yes = 0; yes < 2; ++yes)
    click("message:m" + std::to_string(h.view().messages.back().id));
  EXPECT_TRUE(guide().lesson()->has_reached_goal());
  EXPECT_FALSE(guide().picture().has_opened());
}

TEST_F(Course, EachKeyIdeaIsDrawn) {
  for (const auto& [number, step, words] : {std::tuple{1U, 5U, "in both"},
                                            {2U, 2U, "faster"},
                                            {3U, 3U, "copies n1 knows of"},
                                            {3U, 4U, "copies n1 knows of"},
                                            {3U, 6U, "“done” comes"}}) {
    SCOPED_TRACE(words);
    open_lesson(number, step);
    go_on_until([&] { return picture_text().contains(words) || walk().step() == step; });
    EXPECT_EQ(walk().step() + 1, step);
  }
}

TEST_F(Course, ABeatCanPointAtADecision) {
  open_lesson(9, 2);
  EXPECT_THAT(guide().picture().content().reasons, testing::IsEmpty());
  click("lesson.show");
  click("lesson.next");
  ASSERT_EQ(guide().picture().content().reasons.size(), 1U);
  EXPECT_TRUE(guide().picture().content().reasons.front().refuses);
  EXPECT_EQ(guide().picture().content().highlights.size(), 3U) << "the three last entries";
}

TEST_F(Course, ASliderChangesTheBigPicture) {
  open_lesson(5, 7);
  EXPECT_EQ(guide().picture().content().nodes.size(), 5U);
  const auto slider = h.app().gui().widgets.find(
      "lesson.slider:" +
      std::to_string(lesson::parts_of<lesson::Slider>(walk().shown_step()).front()->line));
  ASSERT_TRUE(slider);
  h.click_at({slider->max.x - 4, slider->max.y - 8});
  h.frame(3);
  EXPECT_EQ(guide().picture().content().nodes.size(), 9U);
}

// A word counts as taught from the first beat whose sentence has it.
TEST_F(Course, ThePicturesOfTheBasicsUseOnlyWordsThatWereTaught) {
  std::set<std::string> untaught{"majority", "term",      "commit",   "candidate",    "follower",
                                 "entry",    "heartbeat", "votedFor", "currentTerm",  "lastApplied",
                                 "next",     "match",     "index",    "AppendEntries"};
  for (std::uint64_t number = 0; number <= 10; ++number) {
    open_lesson(number);
    for (std::string button = "-"; !button.empty() && !HasFatalFailure(); h.frame()) {
      const std::string sentence =
          walk().sentence() == nullptr ? "" : lesson::plain(*walk().sentence());
      std::erase_if(untaught, [&](const std::string& word) { return sentence.contains(word); });
      const std::string drawn = picture_text();
      for (const std::string& word : untaught)
        EXPECT_THAT(drawn, Not(HasSubstr(word))) << "lesson " << number << ": " << sentence;
      button = next_button_of_student(h);
      if (!button.empty()) click(button);
    }
  }
  EXPECT_THAT(untaught, testing::IsEmpty());
}

}  // namespace
}  // namespace ui
