// Questions are known again in an edited lesson and in another language, unless they were
// rewritten.
#include "app/teaching/progress/question.h"

#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/support/files/whole_file.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/progress/hand_in.h"
#include "app/teaching/progress/report.h"
#include "app/teaching/progress/text.h"
#include "tests/source_tree.h"

namespace progress {
namespace {

std::string asked(const std::string& words, const std::string& leader) {
  return "```predict\nQ: " + words + "\n- [x] A " + words + " | a | holds: leader " + leader +
         "\n- [ ] B | b | holds: leader n2\n```\n\n```raft\ntick\n```\n";
}

std::vector<std::string> marks_of(const std::string& steps) {
  const lesson::Parsed parsed =
      lesson::parse_lesson("---\ntitle: T\ngoal: G\nminutes: 1\n---\n" + steps, "a.md");
  EXPECT_TRUE(parsed.lesson) << parsed.errors.front();
  std::vector<std::string> out;
  for (const QuestionPlace& question : questions_of(*parsed.lesson)) out.push_back(question.marks);
  return out;
}

TEST(Question, SurvivesWhatIsWrittenAroundIt) {
  const auto before = marks_of("## One\n\n" + asked("who?", "n1") + asked("and then?", "n3"));
  const auto behind = marks_of("## New\n\nText.\n\n" + asked("new", "n4") + "\n## One\n\n" +
                               asked("Who is it?", "n1") + "\n## Two\n\n" + asked("Then?", "n3"));
  ASSERT_EQ(before.size(), 2u);
  ASSERT_EQ(behind.size(), 3u);
  EXPECT_EQ(before[0], behind[1]);
  EXPECT_EQ(before[1], behind[2]);
  EXPECT_NE(before[0], before[1]);
}

TEST(Question, IsANewOneWhenItWasRewritten) {
  EXPECT_NE(marks_of("## One\n\n" + asked("who?", "n1")),
            marks_of("## One\n\n" + asked("who?", "n5")));
  EXPECT_NE(marks_of("## One\n\n```predict\nQ: a\n- [x] A\n- [ ] B\n```\n"),
            marks_of("## One\n\n```predict\nQ: a\n- [ ] A\n- [x] B\n```\n"));
}

TEST(Question, ThoseAlikeAreToldApart) {
  const auto marks = marks_of("## One\n\n" + asked("who?", "n1") + asked("again: who?", "n1"));
  EXPECT_EQ(marks[1], marks[0] + "-2");
}

// What is kept on people's disks names questions by these marks.
TEST(Question, TheMarksStayInEveryVersion) {
  EXPECT_EQ(marks_of("## One\n\n" + asked("who?", "n1")),
            (std::vector<std::string>{"aa2e37555b130e4c"}));
  EXPECT_EQ(marks_of("## One\n\n```predict\nQ: a\n- [x] A\n- [ ] B\n- [ ] C\n```\n\n"
                     "```predict\nQ: a\n- [ ] A\n- [x] B\n```\n"),
            (std::vector<std::string>{"12d77c0e30692b3a", "0e795b1e5d176754"}));
}

TEST(Question, KeepsItsMarksAndNumbersWhenItsOptionsAreReordered) {
  const std::string moved =
      "## One\n\n```predict\nQ: a\nstored: 2 3 1\n- [ ] B\n- [ ] C\n- [x] A\n```\n";
  EXPECT_EQ(marks_of(moved), std::vector<std::string>{"12d77c0e30692b3a"});
  const std::string head = "---\ntitle: T\ngoal: G\nminutes: 1\n---\n";
  const lesson::Lesson text = lesson::parse_lesson(head + moved, "a.md").lesson.value();
  const lesson::Predict& question = *questions_of(text).front().predict;
  EXPECT_EQ(lesson::plain(question.question), "a");
  EXPECT_EQ(stored_number(question, 2), 1U);
  EXPECT_EQ(lesson::plain(stored_choice(question, 3)->text), "C");
  EXPECT_EQ(stored_choice(question, 4), nullptr);
  for (const std::string numbers : {"2 2 1", "2 1", "1 2 3 4"}) {
    std::string wrong = head + moved;
    wrong.replace(wrong.find("2 3 1"), 5, numbers);
    EXPECT_TRUE(lesson::parse_lesson(wrong, "a.md").errors.at(0).starts_with("a.md:10: stored:"));
  }
}

// The marks cover the order of the options, so equal marks mean equal numbers, too.
TEST(Question, ThoseOfReleasedLessonsAreStillThere) {
  std::ifstream released(in_source_tree("tests/stored/questions.txt"));
  std::size_t count = 0;
  for (std::string name, marks; released >> name >> marks; ++count) {
    const lesson::Loaded now = lesson::load_lesson(in_source_tree("lessons/" + name + ".md"));
    std::set<std::string> all;
    for (const QuestionPlace& one : questions_of(now.parsed.lesson.value())) all.insert(one.marks);
    EXPECT_TRUE(all.contains(marks)) << name << " " << marks;
  }
  EXPECT_GT(count, 90U);
}

// Returns a line for each step: its lesson, its number, the ids of its questions, and its title.
std::vector<std::string> step_lines_of(const std::string& path) {
  const lesson::Lesson read = lesson::load_lesson(path).parsed.lesson.value();
  const std::vector<QuestionPlace> questions = questions_of(read);
  std::vector<std::string> lines;
  for (std::size_t step = 1; step <= read.steps.size(); ++step) {
    std::string line = lesson::name_of(path) + " " + std::to_string(step);
    for (const QuestionPlace& one : questions) line += one.step == step ? " " + one.marks : "";
    lines.push_back(line + ": " + read.steps[step - 1].title);
  }
  return lines;
}

// Progress, hand-ins, links to a page, and a playlist's `step` and `omit` all use a step's number.
TEST(Question, ReleasedStepsKeepTheirNumbersAndQuestions) {
  std::set<std::string> today;
  const auto paths = lesson::lessons_in(in_source_tree("lessons"), false);
  for (const std::string& path : *paths) {
    for (const std::string& line : step_lines_of(path)) today.insert(line);
  }
  std::ifstream released(in_source_tree("tests/stored/steps.txt"));
  std::size_t count = 0;
  for (std::string line; std::getline(released, line); ++count)
    EXPECT_TRUE(today.contains(line)) << line;
  EXPECT_GT(count, 300U);
}

// Returns the stored answers that today's lessons do not have, or judge in another way.
std::vector<std::string> lost_answers(const std::map<std::string, LessonLearnt>& stored) {
  std::vector<std::string> lost;
  std::size_t count = 0;
  for (const auto& [name, learnt] : stored) {
    for (const std::string folder : {"lessons/", "lessons/zh/"}) {
      const lesson::Lesson now =
          lesson::load_lesson(in_source_tree(folder + name + ".md")).parsed.lesson.value();
      EXPECT_EQ(now.steps.size(), learnt.steps) << name;
      std::map<std::string, Question> left = learnt.questions;
      for (const QuestionPlace& one : questions_of(now)) {
        const auto found = left.find(one.marks);
        if (found == left.end() || found->second.step != one.step) continue;
        const Answer& answer = found->second.answers.back();
        if (stored_choice(*one.predict, answer.choice)->marked == answer.right) left.erase(found);
      }
      for (const auto& [id, question] : left)
        lost.push_back(folder + name + " " + std::to_string(question.step));
    }
    count += learnt.questions.size();
  }
  EXPECT_EQ(count, 35U);
  return lost;
}

// One question has a new meaning, because a new leader no longer appends a no-op.
TEST(Question, AnswersFromBeforeFigure2StillCount) {
  const auto text_of = [](const std::string& name) {
    return *files::read_file(in_source_tree("tests/stored/before-figure-2/" + name), 65536);
  };
  const std::vector<std::string> asked_anew = {"lessons/04-leader-dies 3",
                                               "lessons/zh/04-leader-dies 3"};
  const Read kept = read_learnt(text_of("learning.jsonl"));
  EXPECT_EQ(kept.damaged, 0U);
  EXPECT_EQ(lost_answers(kept.learnt.lessons), asked_anew);
  const HandedIn handed_in = *read_handed_in(text_of("hand-in.json"));
  EXPECT_EQ(lost_answers(handed_in.lessons), asked_anew);
  std::size_t reported = 0;
  for (const LessonReport& lesson : report_on({handed_in})) reported += lesson.questions.size();
  EXPECT_EQ(reported, 35U);
}

TEST(Question, OnlyAShippedOneKeepsAnOldId) {
  lesson::Lesson read =
      lesson::load_lesson(in_source_tree("lessons/03-one-write.md")).parsed.lesson.value();
  EXPECT_EQ(questions_of(read).front().marks, "0e6dfdc8911065d6");
  read.file = "my-lesson.md";
  EXPECT_EQ(questions_of(read).front().marks, "a0ccd2c85628a1c5");
}

TEST(Question, EveryLessonHasTheSameOnesInBothLanguages) {
  const auto paths = lesson::lessons_in(in_source_tree("lessons"));
  ASSERT_TRUE(paths);
  std::size_t count = 0;
  for (const std::string& path : *paths) {
    if (lesson::is_translation(path)) continue;
    const lesson::Loaded english = lesson::load_lesson(path);
    const lesson::Loaded chinese = lesson::load_lesson(lesson::translation_path(path));
    ASSERT_TRUE(english.parsed.lesson && chinese.parsed.lesson) << path;
    const auto ours = questions_of(*english.parsed.lesson);
    const auto theirs = questions_of(*chinese.parsed.lesson);
    ASSERT_EQ(ours.size(), theirs.size()) << path;
    for (std::size_t i = 0; i < ours.size(); ++i) {
      EXPECT_EQ(ours[i].marks, theirs[i].marks) << path;
      EXPECT_EQ(ours[i].step, theirs[i].step) << path;
    }
    count += ours.size();
  }
  EXPECT_GT(count, 50u);
}

}  // namespace
}  // namespace progress
