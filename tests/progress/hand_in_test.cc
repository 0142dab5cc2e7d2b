// What a learner hands in, and what a class's answers come to.
#include "app/teaching/progress/hand_in.h"

#include <gtest/gtest.h>

#include "app/teaching/progress/memory.h"
#include "app/teaching/progress/report.h"
#include "app/teaching/progress/table.h"
#include "app/teaching/progress/text.h"

namespace progress {
namespace {

Question answered(std::uint64_t step, std::vector<std::uint64_t> choices) {
  Question out{step, 1, {}};
  for (const std::uint64_t choice : choices)
    out.answers.push_back({1'700'000'000 + out.answers.size(), choice, choice == 2});
  return out;
}

// Answers to question "a" of step 2 and "b" of step 5; the second option is right.
HandedIn learner(const std::string& name, std::vector<std::uint64_t> a,
                 std::vector<std::uint64_t> b) {
  Learnt learnt;
  LessonLearnt& lesson = learnt.lessons["01-first"];
  lesson.step = 5;
  lesson.steps = 6;
  lesson.file = "/a/folder/of/mine/01-first.md";
  lesson.at = 1'700'000'000;
  if (!a.empty()) lesson.questions["a"] = answered(2, std::move(a));
  if (!b.empty()) lesson.questions["b"] = answered(5, std::move(b));
  learnt.puzzles["p"] = {3, 1'700'000'000};
  const auto handed_in = hand_in(learnt, name);
  EXPECT_TRUE(handed_in);
  return *handed_in;
}

TEST(HandIn, ReadsBackWithItsAnswersInTheirOrder) {
  const HandedIn before = learner("Ana \"A.\"\n李", {1, 3, 2}, {2});
  const auto read = read_handed_in(print_handed_in(before));
  ASSERT_TRUE(read) << read.error().message;
  EXPECT_EQ(read->name, before.name);
  EXPECT_EQ(read->copy, before.copy);
  const Question& question = read->lessons.at("01-first").questions.at("a");
  EXPECT_EQ(question.step, 2u);
  std::vector<std::uint64_t> choices;
  for (const Answer& answer : question.answers) choices.push_back(answer.choice);
  EXPECT_EQ(choices, (std::vector<std::uint64_t>{1, 3, 2}));
  EXPECT_TRUE(question.answers[2].right);
}

// As 77d239d wrote it.
constexpr const char* kWithoutPuzzles =
    R"({"raftarium":"answers","version":1,"name":"=Old","copy":"00","lessons":[{"lesson":"01-first",)"
    R"("step":6,"steps":6,"finished":true,"questions":[]}]})";

TEST(HandIn, TheTableHasARowForEachLearnerAndLeavesWhatIsNotKnownEmpty) {
  Memory memory;
  memory.remember_solved("p", 4);
  for (const bool right : {true, false, true}) memory.remember_practice("elect", 1, right);
  memory.remember_practice("elect", 2, false);
  const auto practised = read_handed_in(print_handed_in(*hand_in(memory.learnt(), "李, \"L\"")));
  const auto old = read_handed_in(kWithoutPuzzles);
  ASSERT_TRUE(practised && old);
  const std::vector<std::string> lines =
      class_table({{"a", learner("Ana", {1, 2}, {2})}, {"b", *practised}, {"c", *old}});
  ASSERT_EQ(lines.size(), 4U);
  EXPECT_TRUE(
      lines[0].ends_with(R"("practice_right","lesson_01-first_answered","lesson_01-first_right",)"
                         R"("puzzle_p_moves","practice_elect_answered","practice_elect_right")"));
  EXPECT_EQ(lines[1], R"("Ana","a",1,0,2,1,1,0,0,2,1,3,0,0)");
  EXPECT_EQ(lines[2], R"("李, ""L""","b",0,0,0,0,1,4,2,,,4,4,2)");
  EXPECT_EQ(lines[3], R"("'=Old","c",1,1,0,0,,,,0,0,,,)");
}

TEST(HandIn, ALaterFileWithMorePracticeIsNoCopy) {
  Memory memory;
  memory.remember_practice("node", 1, true);
  const HandedIn first = *hand_in(memory.learnt(), "Ana");
  memory.remember_practice("node", 1, false);
  const HandedIn second = *hand_in(memory.learnt(), "Ana");
  memory.remember_solved("p", 3);
  const HandedIn third = *hand_in(memory.learnt(), "Ana");
  EXPECT_TRUE(holds_all_of(second, first) && holds_all_of(third, second));
  EXPECT_FALSE(holds_all_of(first, second) || holds_all_of(second, third));
}

TEST(Practice, CountsOfTwoWindowsAddUpOnce) {
  Memory one;
  Memory other;
  one.remember_solved("p", 3);
  EXPECT_TRUE(print_learnt(one.learnt()).starts_with(R"({"raftarium":"learning","version":2})"));
  one.remember_practice("entry", 1, true);
  const std::string early = print_learnt(one.learnt());
  EXPECT_TRUE(early.starts_with(R"({"raftarium":"learning","version":2})"));
  one.remember_practice("entry", 1, false);
  other.remember_practice("entry", 1, true);
  const Read read = read_learnt(print_learnt(one.learnt()) + print_learnt(other.learnt()) + early);
  EXPECT_EQ(read.damaged, 0U);
  EXPECT_EQ(practised(read.learnt.practice), (Practised{3, 2}));
}

TEST(HandIn, HasNothingElseAboutMachineOrPerson) {
  const std::string text = print_handed_in(learner("", {1}, {}));
  for (const char* piece : {"name", "folder", "file", "17000", "at\":"})
    EXPECT_EQ(text.find(piece), std::string::npos) << piece << " in " << text;
  EXPECT_NE(learner("", {1}, {}).copy, learner("", {1}, {}).copy);
}

TEST(HandIn, ThereMustBeSomethingAndTheNameIsShort) {
  EXPECT_FALSE(hand_in({}, ""));
  Learnt learnt;
  learnt.lessons["a"].step = 2;
  EXPECT_TRUE(hand_in(learnt, std::string(kMostWriterBytes, 'x')));
  EXPECT_FALSE(hand_in(learnt, std::string(kMostWriterBytes + 1, 'x')));
}

TEST(HandIn, WhatIsForeignNewerOrDamagedSaysSo) {
  const std::string whole = print_handed_in(learner("x", {1}, {2}));
  const auto code = [](const std::string& text) {
    const auto read = read_handed_in(text);
    return read ? std::string("read") : std::to_string(static_cast<int>(read.error().code));
  };
  const auto with = [&](const std::string& piece, const std::string& other) {
    std::string text = whole;
    const std::size_t at = text.find(piece);
    EXPECT_NE(at, std::string::npos) << piece;
    return text.replace(at, piece.size(), other);
  };
  const std::string damaged = std::to_string(static_cast<int>(Code::kCorruption));
  EXPECT_EQ(code(whole), "read");
  EXPECT_EQ(code("{\"raftarium\":\"run\",\"version\":1}"),
            std::to_string(static_cast<int>(Code::kInvalidArgument)));
  EXPECT_EQ(code(with("\"version\":1", "\"version\":2")),
            std::to_string(static_cast<int>(Code::kVersion)));
  for (std::size_t length = 0; length + 2 < whole.size(); length += 7)
    EXPECT_EQ(code(whole.substr(0, length)), damaged) << length;
  EXPECT_EQ(code(with("\"choice\":1", "\"choice\":0")), damaged);
  EXPECT_EQ(code(with("\"right\":true", "\"right\":1")), damaged);
  EXPECT_EQ(code(with("\"question\":\"a\"", "\"question\":\"b\"")), damaged);
  EXPECT_EQ(code(with("\"answers\":[{\"choice\":1,\"right\":false}]", "\"answers\":[]")), damaged);
}

TEST(Report, CountsFirstAnswersAndPutsTheWorstFirst) {
  const auto lessons = report_on({learner("1", {1, 2}, {2}), learner("2", {3}, {1}),
                                  learner("3", {3}, {2}), learner("4", {2, 3}, {})});
  ASSERT_EQ(lessons.size(), 1u);
  EXPECT_EQ(lessons[0].learners, 4u);
  EXPECT_EQ(lessons[0].finished, 0u);
  ASSERT_EQ(lessons[0].questions.size(), 2u);
  const QuestionReport& a = lessons[0].questions[0];
  EXPECT_EQ(a.marks, "a");
  EXPECT_EQ(a.step, 2u);
  EXPECT_EQ(a.answered, 4u);
  EXPECT_EQ(a.right, 1u);
  EXPECT_EQ(a.wrong, (std::vector<WrongAnswer>{{3, 2}, {1, 1}}));
  EXPECT_EQ(lessons[0].questions[1].answered, 3u);
  EXPECT_EQ(lessons[0].questions[1].right, 2u);
}

TEST(Report, KnowsWhatSomebodyHasHandedInTwice) {
  const HandedIn first = learner("Ana", {1}, {}), later = learner("Ana", {1, 2}, {2});
  EXPECT_TRUE(holds_all_of(first, first));
  EXPECT_TRUE(holds_all_of(later, first));
  EXPECT_FALSE(holds_all_of(first, later));
  EXPECT_FALSE(holds_all_of(learner("Ana", {3, 2}, {2}), first)) << "another of that name";
  EXPECT_FALSE(holds_all_of(learner("Bo", {1, 2}, {2}), first));
  EXPECT_FALSE(holds_all_of(learner("", {1}, {}), learner("", {1}, {}))) << "no name is no name";
}

}  // namespace
}  // namespace progress
