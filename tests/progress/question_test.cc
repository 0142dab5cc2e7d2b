// Questions are known again in an edited lesson and in another language, unless they were
// rewritten.
#include "app/teaching/progress/question.h"

#include <gtest/gtest.h>

#include "app/teaching/lesson/library.h"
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
