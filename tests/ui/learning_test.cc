// The window remembers how a lesson goes, shows it in the list, and asks again after days.
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/shell/actions.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "app/front_ends/window/features/lessons/puzzling.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/progress/file_store.h"
#include "app/teaching/progress/hand_in.h"
#include "app/teaching/progress/text.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"
#include "tests/ui/student.h"

namespace ui {
namespace {

namespace fs = std::filesystem;

constexpr progress::Seconds kDay = 86400;
constexpr const char* kFirst = "01-first-election";

class LearningTest : public testing::Test {
 protected:
  explicit LearningTest(float width = 1920, float height = 1080)
      : folder(testing::TempDir() + "raftarium_learning_" +
               testing::UnitTest::GetInstance()->current_test_info()->name()),
        h(started(), width, height) {
    fs::remove_all(folder);
    fs::create_directories(folder);
    h.app().part<Learning>().memory().keep_in(std::make_unique<progress::FileStore>(file()));
    h.frame();
  }
  ~LearningTest() override { fs::remove_all(folder); }

  std::string file() const { return folder + "/learning.jsonl"; }
  const progress::Learnt& learnt() { return h.app().part<Learning>().memory().learnt(); }
  const lesson::Walkthrough& walk() { return h.app().part<Guide>().lesson()->walk(); }
  static std::string path_of(const std::string& name) {
    return in_source_tree("lessons/" + name + ".md");
  }
  static std::vector<progress::QuestionPlace> questions(const lesson::Lesson& lesson) {
    return progress::questions_of(lesson);
  }
  void open(const std::string& path) {
    const Status opened = h.app().open_file(path);
    ASSERT_TRUE(opened) << opened.error().message;
    h.frame(3);
  }
  void press(const std::string& name) {
    ASSERT_TRUE(h.click(name)) << name;
    h.frame(3);
  }
  // Two days ago, the learner answered these questions wrong and reached step 7 of the lesson.
  void remember_wrong(const std::string& name, const std::vector<std::size_t>& numbers) {
    const lesson::Loaded loaded = lesson::load_lesson(path_of(name));
    ASSERT_TRUE(loaded.parsed.lesson);
    progress::Learnt all = learnt();
    progress::LessonLearnt& lesson = all.lessons[name];
    lesson.step = 7;
    lesson.steps = 7;
    lesson.finished = true;
    const progress::Seconds then = progress::wall_clock() - 2 * kDay;
    for (const std::size_t number : numbers) {
      const auto question = questions(*loaded.parsed.lesson)[number];
      lesson.questions[question.marks] = {question.step, question.number, {{then, 1, false}}};
    }
    std::ofstream(file()) << progress::print_learnt(all);
    h.app().part<Learning>().memory().refresh();
  }

  const std::string folder;
  Harness h;
};

TEST_F(LearningTest, AnAnswerIsRememberedOnceWithWhatWasWrong) {
  open(path_of(kFirst));
  EXPECT_TRUE(learnt().empty()) << "to look at it is not to begin it";
  while (walk().asked() == nullptr) press("lesson.next");
  press("lesson.choice:1");
  ASSERT_TRUE(learnt().lessons.contains(kFirst));
  const progress::LessonLearnt& lesson = learnt().lessons.at(kFirst);
  const std::string marks = questions(walk().lesson())[0].marks;
  ASSERT_EQ(lesson.questions.size(), 1u);
  const progress::Question& question = lesson.questions.at(marks);
  ASSERT_EQ(question.answers.size(), 1u);
  EXPECT_EQ(question.answers[0].choice, 1u);
  EXPECT_FALSE(question.answers[0].right);
  EXPECT_EQ(question.step, 2u);
  EXPECT_EQ(lesson.step, 2u);
  EXPECT_EQ(lesson.steps, walk().lesson().steps.size());
  EXPECT_EQ(lesson.file, "");
  // A change of language does not record the answer a second time.
  h.app().perform(action::kChinese);
  h.frame(3);
  EXPECT_TRUE(lesson::is_translation(h.app().part<Guide>().lesson()->path()));
  h.app().perform(action::kEnglish);
  h.frame(3);
  EXPECT_EQ(learnt().lessons.at(kFirst).questions.at(marks).answers.size(), 1u);
}

TEST_F(LearningTest, AFileThatIsReadAgainAsksNothingAnew) {
  const std::string path = folder + "/01-own.md";
  const auto write = [&](const std::string& more) {
    std::ofstream(path) << "---\ntitle: T\ngoal: G\nminutes: 1\n---\n" + more +
                               "## One\n```predict\nQ: ?\n- [x] A | a\n- [ ] B | b\n```\n"
                               "## Two\n\nText.\n";
  };
  write("");
  open(path);
  press("lesson.choice:2");
  EXPECT_EQ(learnt().lessons.at("01-own").file, fs::weakly_canonical(path));
  write("Words.\n");
  fs::last_write_time(path, fs::last_write_time(path) + std::chrono::seconds(2));
  ASSERT_TRUE(h.app().part<Guide>().reload());
  h.frame(3);
  ASSERT_EQ(learnt().lessons.at("01-own").questions.size(), 1u);
  EXPECT_EQ(learnt().lessons.at("01-own").questions.begin()->second.answers.size(), 1u);
  open(path);
  press("lesson.next");  // the new words are a step
  press("lesson.choice:1");
  EXPECT_EQ(learnt().lessons.at("01-own").questions.begin()->second.answers.size(), 2u)
      << "opened anew it is answered anew";
}

TEST_F(LearningTest, AQuitInTheMiddleOfATaskKeepsItsStepAndItsAnswer) {
  open(path_of(kFirst));
  h.app().part<Guide>().pass_to(3);
  h.frame(3);
  press("lesson.choice:2");
  read_on_in_step(h);
  press("lesson.move:1");
  ASSERT_EQ(walk().waits(), lesson::Waits::kGoal);
  press("guide.close");
  progress::Memory later;
  later.keep_in(std::make_unique<progress::FileStore>(file()));
  const progress::LessonLearnt& kept = later.learnt().lessons.at(kFirst);
  EXPECT_EQ(kept.step, 4U);
  ASSERT_EQ(kept.questions.size(), 1U);
  EXPECT_TRUE(kept.questions.begin()->second.answers.at(0).right);
}

TEST_F(LearningTest, ASkippedQuestionIsNotAnswered) {
  open(path_of(kFirst));
  while (walk().asked() == nullptr) press("lesson.next");
  press("lesson.show");  // without an answer
  read_on_in_step(h);
  press("lesson.next");
  EXPECT_EQ(learnt().lessons.at(kFirst).step, 3u);
  EXPECT_TRUE(learnt().lessons.at(kFirst).questions.empty());
}

TEST_F(LearningTest, BeforeAnAudienceNothingIsRemembered) {
  h.state().shown.open(Show::kNotes);
  open(path_of(kFirst));
  h.app().part<Guide>().next();
  h.frame(2);
  h.app().part<Guide>().answer(0);
  h.frame(2);
  EXPECT_TRUE(learnt().empty());
}

TEST_F(LearningTest, TheCourseShowsHowFarOneIsAndWhatComesNext) {
  h.key(key::kF2);
  h.frame(3);
  EXPECT_TRUE(h.draws("Begin") && h.draws("What Raft is for"));
  h.key(key::kF2);
  open(path_of(kFirst));
  while (walk().step() < 2) press(next_button_of_student(h));
  h.key(key::kF2);
  h.frame(3);
  EXPECT_TRUE(h.draws("Go on") && h.draws("First election"));
  EXPECT_TRUE(h.draws("Lesson 1 · step 3 of 7"));
  EXPECT_FALSE(h.has("course.again"));
  // The lesson continues at that step, with its own run.
  const sim::Position here = h.session().position();
  const std::string digest = h.session().cluster().digest().text();
  ASSERT_TRUE(h.app().files().start(5, 3));
  h.key(key::kF2);
  h.frame(2);
  ASSERT_TRUE(h.click("course.go_on"));
  h.frame(3);
  ASSERT_NE(h.app().part<Guide>().lesson(), nullptr);
  EXPECT_EQ(walk().step(), 2u);
  EXPECT_EQ(h.session().position(), here);
  EXPECT_EQ(h.session().cluster().digest().text(), digest);
}

TEST_F(LearningTest, BehindAFinishedLessonComesTheFollowing) {
  remember_wrong("03-one-write", {});
  h.key(key::kF2);
  h.frame(3);
  const lesson::Loaded following = lesson::load_lesson(path_of("04-leader-dies"));
  ASSERT_TRUE(h.draws(following.parsed.lesson->title));
  EXPECT_EQ(h.app().why_off(action::kLessonGoOn), "There is no unfinished lesson");
  press("course.go_on");
  EXPECT_EQ(walk().lesson().title, following.parsed.lesson->title);
}

TEST_F(LearningTest, WrongAnswersAreAskedAgainAfterDays) {
  remember_wrong(kFirst, {0, 2});
  h.key(key::kF2);
  h.frame(3);
  EXPECT_TRUE(h.draws("2 questions to ask again"));
  ASSERT_TRUE(h.click("course.again"));
  h.frame(3);
  const auto all = questions(walk().lesson());
  EXPECT_EQ(walk().asked(), all[0].predict);
  EXPECT_EQ(walk().step(), 1u);
  EXPECT_TRUE(h.draws("Asked again: 1 of 2"));
  press("lesson.choice:2");
  EXPECT_TRUE(h.draws("Right: again in 3 days"));
  // The next question comes after a task, which the lesson does by itself.
  press("again.next");
  EXPECT_EQ(walk().asked(), questions(walk().lesson())[2].predict);
  EXPECT_EQ(h.view().leader.value, 3u);
  EXPECT_TRUE(h.draws("Asked again: 2 of 2"));
  press("lesson.choice:1");
  EXPECT_TRUE(h.draws("Asked again tomorrow"));
  EXPECT_TRUE(h.app().part<Learning>().to_ask_again().empty());
  press("again.next");
  EXPECT_TRUE(h.state().shown.has(Show::kCourse));
  EXPECT_EQ(h.app().part<Learning>().round(), nullptr);
  EXPECT_FALSE(h.has("course.again"));
}

TEST_F(LearningTest, WhatIsPassedIsAskedAnotherTime) {
  remember_wrong(kFirst, {0});
  h.app().perform(action::kAskAgain);
  h.frame(3);
  press("again.next");
  EXPECT_EQ(h.app().part<Learning>().to_ask_again().size(), 1u);
  h.app().perform(action::kAskAgain);
  h.frame(3);
  ASSERT_NE(walk().asked(), nullptr);
  // Opening another lesson ends the round.
  open(path_of("02-split-vote"));
  EXPECT_EQ(h.app().part<Learning>().round(), nullptr);
  EXPECT_FALSE(h.has("again.next"));
}

TEST_F(LearningTest, AQuestionThatWasRewrittenIsNotAskedAgain) {
  progress::Learnt all;
  all.lessons[kFirst].questions["0000000000000000"] = {2, 1, {{5, 1, false}}};
  std::ofstream(file()) << progress::print_learnt(all);
  h.app().part<Learning>().memory().refresh();
  EXPECT_TRUE(h.app().part<Learning>().to_ask_again().empty());
  EXPECT_EQ(h.app().why_off(action::kAskAgain), "No questions are due today");
}

TEST_F(LearningTest, ASolvedPuzzleIsRememberedWithItsFewestMoves) {
  open(in_source_tree("assets/puzzles/01-polite-voter.md"));
  const auto solve = [&](const std::vector<std::string>& lines) {
    h.app().part<Puzzling>().start_again();
    for (const std::string& line : lines) h.app().commands().run({line});
    h.frame(3);
    ASSERT_TRUE(h.app().part<Puzzling>().puzzle()->game().solved()) << h.state().console.error;
  };
  solve({"campaign n3", "deliver vote n3->n1", "deliver vote n3->n2", "deliver vote-reply n2->n3"});
  EXPECT_EQ(h.app().part<Learning>().memory().best("01-polite-voter"), 4u);
  h.app().perform(action::kLessons);
  h.frame(3);
  ASSERT_TRUE(h.hover("course.puzzle:01-polite-voter"));
  EXPECT_TRUE(h.frames_until(90, [&] { return h.draws("Solved. Your best number of moves: 4"); }));
  h.app().perform(action::kLessons);
  solve({"campaign n3", "deliver vote n3->n2", "deliver vote-reply n2->n3"});
  EXPECT_EQ(h.app().part<Learning>().memory().best("01-polite-voter"), 3u);
  ASSERT_TRUE(h.app().part<Learning>().memory().forget());
  h.frame(3);
  EXPECT_TRUE(learnt().empty()) << "what still stands there is not learnt anew";
}

TEST_F(LearningTest, IsHandedInWithANameOnlyIfOneWasTyped) {
  EXPECT_EQ(h.app().why_off(action::kHandIn), "You have not started a lesson yet");
  remember_wrong(kFirst, {0});
  const std::string out = folder + "/out.json";
  for (const std::string name : {"", "Ana"}) {
    h.app().perform(action::kHandIn);
    h.frame(3);
    h.replace(name);
    h.frame(2);
    h.state().dialog.path = out;
    ASSERT_TRUE(h.click("dialog.yes"));
    h.frame(3);
    if (!name.empty()) {
      EXPECT_NE(h.state().dialog.error, "") << "it is there already";
      ASSERT_TRUE(h.click("dialog.yes"));
      h.frame(3);
    }
    EXPECT_EQ(h.state().dialog.open, Dialog::kNone) << h.state().dialog.error;
    std::ifstream in(out);
    const auto read = progress::read_handed_in(std::string(std::istreambuf_iterator<char>(in), {}));
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(read->name, name);
    EXPECT_EQ(read->lessons.at(kFirst).questions.size(), 1u);
  }
}

TEST_F(LearningTest, TheSettingsForgetItWithASecondPress) {
  remember_wrong(kFirst, {0});
  h.app().perform(action::kSettings);
  h.frame(3);
  press("settings.forget");
  EXPECT_FALSE(learnt().empty());
  press("settings.forget");
  EXPECT_TRUE(learnt().empty());
  EXPECT_FALSE(fs::exists(file()));
  h.frame(2);
  EXPECT_FALSE(h.enabled("settings.forget"));
}

class LearningInASmallWindowTest : public LearningTest {
 protected:
  LearningInASmallWindowTest() : LearningTest(1024, 768) {}
};

TEST_F(LearningInASmallWindowTest, AQuestionIsAskedAgainInThePane) {
  remember_wrong(kFirst, {1});
  h.app().perform(action::kAskAgain);
  h.frame(3);
  ASSERT_TRUE(h.has("again.next"));
  ASSERT_TRUE(h.has("lesson.choice:1"));
  EXPECT_EQ(h.words_over_words(), std::vector<std::string>{});
  h.key(key::kF2);
  h.frame(3);
  EXPECT_TRUE(h.has("course.again"));
  EXPECT_EQ(h.words_over_words(), std::vector<std::string>{});
}

}  // namespace
}  // namespace ui
