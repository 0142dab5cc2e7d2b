// What is remembered, and the text that keeps it.
#include "app/teaching/progress/learnt.h"

#include <gtest/gtest.h>

#include "app/teaching/progress/text.h"

namespace progress {
namespace {

Learnt some() {
  Learnt out;
  LessonLearnt& first = out.lessons["01-first-election"];
  first.step = 4;
  first.steps = 8;
  first.at = 100;
  first.questions["00112233aabbccdd"] = {2, 1, {{50, 1, false}, {90, 2, true}}};
  first.questions["00112233aabbccdd-2"] = {4, 1, {{100, 3, false}}};
  LessonLearnt& own = out.lessons["Mein „Kurs“ \\ 1\n"];
  own.step = own.steps = 3;
  own.finished = true;
  own.at = 70;
  own.file = "/tmp/a \"b\".md";
  out.puzzles["two-leaders"] = {7, 80};
  return out;
}

Learnt other() {
  Learnt out;
  LessonLearnt& first = out.lessons["01-first-election"];
  first.step = 2;
  first.steps = 7;
  first.finished = true;
  first.at = 120;
  first.questions["00112233aabbccdd"] = {3, 2, {{60, 3, false}, {90, 2, true}}};
  out.puzzles["two-leaders"] = {5, 90};
  out.puzzles["lost-write"] = {3, 10};
  return out;
}

TEST(Learnt, ReadsBackAsItWasWritten) {
  const Read read = read_learnt(print_learnt(some()));
  EXPECT_EQ(read.learnt, some());
  EXPECT_EQ(read.damaged, 0u);
  EXPECT_EQ(print_learnt({}), "");
  EXPECT_TRUE(read_learnt("").learnt.empty());
}

TEST(Learnt, WhatOneDamagedLineSaysIsAllThatIsLost) {
  const std::string text = print_learnt(some());
  std::size_t lines = 0;
  for (std::size_t at = 0; at < text.size(); at = text.find('\n', at) + 1, ++lines) {
    std::string damaged = text;
    damaged[at + 3] = '\x01';
    const Read read = read_learnt(damaged);
    EXPECT_EQ(read.damaged, 1u) << damaged;
    Learnt all = some();
    merge(all, read.learnt);
    EXPECT_EQ(all, some()) << "nothing was made up";
    // The head says nothing that somebody learnt.
    EXPECT_EQ(read.learnt == some(), lines == 0) << damaged;
  }
  EXPECT_EQ(lines, 7u);
}

TEST(Learnt, LinesThatCannotBeAreDamaged) {
  for (const char* line :
       {R"({"lesson":"a","step":0,"steps":3,"finished":false,"at":1})",
        R"({"lesson":"a","step":1,"steps":3,"finished":"no","at":1})",
        R"({"lesson":"","step":1,"steps":3,"finished":true,"at":1})",
        R"({"lesson":"a","question":"x","step":1,"number":1,"choice":0,"right":true,"at":1})",
        R"({"lesson":"a","question":"x","step":1,"number":1,"choice":1,"right":true,"at":-1})",
        R"({"puzzle":"p","at":1})", R"({"puzzle":7,"moves":1,"at":1})", "[]", "{}", "\xff\xfe"}) {
    const Read read = read_learnt(line);
    EXPECT_EQ(read.damaged, 1u) << line;
    EXPECT_TRUE(read.learnt.empty()) << line;
  }
  const Read more =
      read_learnt(R"({"lesson":"a","step":1,"steps":3,"finished":true,"at":1,"mood":"fine"})");
  EXPECT_EQ(more.damaged, 0u);
  EXPECT_TRUE(more.learnt.lessons.at("a").finished);
}

TEST(Learnt, NothingOfANewerVersionIsTaken) {
  const Read read =
      read_learnt("{\"raftarium\":\"learning\",\"version\":3}\n" + print_learnt(some()).substr(41));
  EXPECT_EQ(read.version, 3U);
  EXPECT_TRUE(read.learnt.empty());
}

TEST(Learnt, InWhateverOrderEntriesComeTheResultIsTheSame) {
  Learnt one = some(), two = other();
  merge(one, other());
  merge(two, some());
  EXPECT_EQ(one, two);
  merge(two, other());
  merge(two, one);
  EXPECT_EQ(one, two) << "however often";
  const LessonLearnt& first = one.lessons.at("01-first-election");
  EXPECT_EQ(first.step, 4u);
  EXPECT_EQ(first.steps, 7u) << "as it was last";
  EXPECT_TRUE(first.finished);
  EXPECT_EQ(first.questions.at("00112233aabbccdd").answers,
            (std::vector<Answer>{{50, 1, false}, {60, 3, false}, {90, 2, true}}));
  EXPECT_EQ(one.puzzles.at("two-leaders").moves, 5u);
}

TEST(Learnt, TheNewestAnswersStay) {
  Learnt all;
  for (Seconds at = 1; at <= kMostAnswers + 20; ++at) {
    Learnt one;
    one.lessons["a"].questions["x"].answers = {{at, 1, false}};
    merge(all, one);
  }
  const std::vector<Answer>& answers = all.lessons["a"].questions["x"].answers;
  ASSERT_EQ(answers.size(), kMostAnswers);
  EXPECT_EQ(answers.back().at, kMostAnswers + 20);
}

TEST(Learnt, RightIsWhatWasRightTheLastTime) {
  const LessonLearnt lesson = some().lessons.at("01-first-election");
  EXPECT_EQ(right_answers(lesson, {"00112233aabbccdd", "00112233aabbccdd-2", "never-answered"}),
            1u);
  EXPECT_EQ(right_answers(lesson, {"00112233aabbccdd-2"}), 0u);
}

}  // namespace
}  // namespace progress
