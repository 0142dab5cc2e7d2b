// The run decides which option is right, whatever the answer key says.
#include "app/teaching/lesson/verdict.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <sstream>

#include "app/support/files/whole_file.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/text_play.h"
#include "app/teaching/lesson/walkthrough.h"
#include "tests/source_tree.h"

namespace lesson {
namespace {

// The lesson marks x = 1 as right. Its run puts `value`.
Lesson false_answer(const std::string& value = "2") {
  std::string text = *files::read_file(in_source_tree("tests/faults/false-answer.md"), 1 << 20);
  text.replace(text.find("put x 2"), 7, "put x " + value);
  return *parse_lesson(text, "false-answer.md").lesson;
}

std::string played(const Lesson& lesson, const std::string& input,
                   const std::string& language = "en") {
  std::istringstream in(input);
  std::string out;
  const auto add = [&out](std::string_view line) { out.append(line).append("\n"); };
  EXPECT_TRUE(play_as_text(lesson, in, add, {language, 200}));
  return out;
}

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

TEST(Verdict, AQuestionIsJudgedAfterItsCommandsEvenInTheNextStep) {
  std::string text = *files::read_file(in_source_tree("tests/faults/false-answer.md"), 1 << 20);
  text.insert(text.rfind("```raft"), "## The write\n\n");
  Walkthrough walk(*parse_lesson(text, "false-answer.md").lesson);
  EXPECT_EQ(check_run(walk.lesson()).errors.size(), 2U);
  session::Session session = *boot(walk.lesson());
  ASSERT_TRUE(walk.begin(session));
  const Predict& question = *walk.asked();
  ASSERT_TRUE(walk.answer(session, 1));
  EXPECT_EQ(contradiction(question), "");
  EXPECT_FALSE(walk.has_verdict(question));
  ASSERT_TRUE(walk.next(session));
  EXPECT_TRUE(walk.has_verdict(question));
  EXPECT_EQ(walk.score().right, 1U);
}

TEST(Verdict, TheTerminalFollowsTheRunAndNamesTheContradiction) {
  const std::string wrong = played(false_answer(), "A\n");
  for (const char* part : {"Not quite.", "Right is B)", "Predicted right: 0 of 1",
                           "“1” is marked as right, but “the store of n3 has x=1” is false."})
    EXPECT_TRUE(has(wrong, part)) << part << " in " << wrong;
  EXPECT_TRUE(has(played(false_answer(), "B\n"), "Predicted right: 1 of 1"));
  EXPECT_TRUE(has(played(false_answer(), "A\n", "zh"), "以运行为准"));
  EXPECT_FALSE(has(played(false_answer("1"), "A\n"), "contradicts"));
}

TEST(Verdict, NoOptionMayComeTrue) {
  const std::string out = played(false_answer("3"), "A\n");
  EXPECT_TRUE(has(out, "Predicted right: 0 of 1")) << out;
  EXPECT_FALSE(has(out, "Right is")) << out;
}

TEST(Verdict, SurvivesATranslationAndAReload) {
  session::Session run = *boot(false_answer());
  Walkthrough walk(false_answer());
  ASSERT_TRUE(walk.begin(run) && walk.answer(run, 1));
  ASSERT_TRUE(walk.retell(false_answer()));
  EXPECT_EQ(walk.score().right, 1U);
  session::Session again = *boot(false_answer());
  Walkthrough reloaded(false_answer());
  ASSERT_TRUE(reloaded.resume(again, walk));
  EXPECT_EQ(reloaded.score().right, 1U);
}

TEST(Verdict, NoShippedLessonContradictsALearnerWhoTypesItsModelAnswer) {
  std::size_t questions = 0;
  for (const auto& file : std::filesystem::directory_iterator(in_source_tree("lessons"))) {
    if (file.path().extension() != ".md" || file.path().stem() == "README") continue;
    Walkthrough walk(*load_lesson(file.path().string()).parsed.lesson);
    session::Session run = *boot(walk.lesson());
    ASSERT_TRUE(walk.begin(run));
    while (!walk.finished()) {
      if (const Commands* answer = walk.shown_step().by_hand();
          answer && walk.waits() == Waits::kGoal) {
        for (const scenario::Statement& statement : answer->statements) {
          if (walk.waits() != Waits::kGoal) break;
          ASSERT_TRUE(execute_up_to(run, statement, *walk.shown_step().goal())) << file.path();
          ASSERT_TRUE(walk.follow(run)) << file.path();
        }
      }
      ASSERT_TRUE(walk.go_on(run)) << file.path();
    }
    for (const Predict* predict : parts_of<Predict>(walk.lesson().steps)) {
      EXPECT_EQ(contradiction(*predict), "") << file.path() << ":" << predict->line;
      ++questions;
    }
  }
  EXPECT_GT(questions, 100U);
}

}  // namespace
}  // namespace lesson
