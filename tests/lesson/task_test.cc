// A task's buttons and words, and what a student's own commands can do to it.
#include "app/teaching/lesson/task.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "app/simulation/scenario/parser.h"
#include "app/teaching/lesson/goal_words.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/other_ways.h"
#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/walkthrough.h"
#include "tests/source_tree.h"

namespace lesson {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

Parsed parsed_task(const std::string& answer, const std::string& goal) {
  return parse_lesson(
      "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n\n```raft\nnodes 3\nnetwork "
      "perfect\ncampaign n1\nuntil leader n1 and converged\n```\n\n```raft do\n" +
          answer + "\n```\n\n```goal\n" + goal + "\n```\n",
      "t.md");
}

Lesson shipped_lesson(const std::string& number) {
  for (const auto& file : std::filesystem::directory_iterator(in_source_tree("lessons"))) {
    if (file.path().filename().string().starts_with(number))
      return load_lesson(file.path().string()).parsed.lesson.value();
  }
  return {};
}

// Stands at the task of this step, which counts from 1.
struct StudentAtTask {
  explicit StudentAtTask(const Lesson& lesson, std::size_t step = 1)
      : run(*boot(lesson)), walk(lesson) {
    EXPECT_TRUE(walk.begin(run));
    while ((walk.step() + 1 < step || walk.waits() != Waits::kGoal) && !walk.finished() &&
           walk.go_on(run)) {
    }
    EXPECT_EQ(walk.waits(), Waits::kGoal);
  }
  StudentAtTask(const std::string& answer, const std::string& goal)
      : StudentAtTask(parsed_task(answer, goal).lesson.value()) {}

  const Attempt& attempt() const { return *walk.attempt(); }
  void types(const std::string& line) {
    EXPECT_TRUE(run.execute(*scenario::parse_statement(line))) << line;
    EXPECT_TRUE(walk.follow(run));
  }
  // A button that cannot be pressed is in brackets, and gold is a star.
  std::vector<std::string> buttons(bool has_seen_hint = false) const {
    std::vector<std::string> all;
    for (const Offer& offer : offers_of(attempt().task(), attempt().made(), has_seen_hint)) {
      const std::string label = attempt().task().moves[offer.move].label.text();
      all.push_back(offer.state == Offer::State::kNext ? "*" + label
                    : offer.can_be_pressed()           ? label
                                                       : "(" + label + ")");
    }
    return all;
  }
  void presses_buttons() {
    for (int i = 0; i < 9 && walk.waits() == Waits::kGoal && !attempt().has_reached_goal(); ++i)
      EXPECT_TRUE(attempt().is_out_of_reach() ? walk.step_back(run)
                                              : walk.press(run, attempt().made()));
    EXPECT_TRUE(walk.goal_reached() || attempt().has_reached_goal());
  }
  void expect_authors_end() {
    while (!walk.finished()) ASSERT_TRUE(walk.go_on(run));
    EXPECT_EQ(run.cluster().digest(), play_own_run(walk.lesson())->cluster().digest());
  }

  session::Session run;
  Walkthrough walk;
};

TEST(TaskButtons, EachCommandIsOneAndTheyComeInOrder) {
  StudentAtTask student("crash n3\ntick 2\nput x 1", "value n2 x = 1\nbuttons: shown");
  EXPECT_THAT(student.buttons(), ElementsAre("*Crash n3", "(Write x=1)"));
  const sim::Position start = student.run.position();
  ASSERT_TRUE(student.walk.press(student.run, 1));
  EXPECT_EQ(student.run.position(), start) << "not yet";
  ASSERT_TRUE(student.walk.press(student.run, 0));
  EXPECT_EQ(student.run.position().at, start.at + sim::ticks(2));
  EXPECT_THAT(student.buttons(), ElementsAre("(Crash n3)", "*Write x=1"));
  ASSERT_TRUE(student.walk.press(student.run, 1));
  EXPECT_TRUE(student.walk.goal_reached());
  EXPECT_FALSE(student.walk.goal_shown());
  EXPECT_EQ(student.run.branches(), 1U);
}

TEST(TaskButtons, AnOlderLessonShowsItsModelAnswerOnlyAfterTheHint) {
  EXPECT_THAT(StudentAtTask("crash n3", "not up n3").buttons(), IsEmpty());
  EXPECT_THAT(StudentAtTask("crash n3", "not up n3").buttons(true), ElementsAre("*Crash n3"));
}

TEST(TaskButtons, NothingMarksTheRightOneOfSeveralMoves) {
  StudentAtTask student("campaign n3", "leader n3\ntry: campaign n2\ntry: crash n3");
  EXPECT_THAT(student.buttons(), ElementsAre("Crash n3", "Tell n2 to start an election",
                                             "Tell n3 to start an election"));
  ASSERT_TRUE(student.walk.press(student.run, 3));
  EXPECT_TRUE(student.attempt().is_out_of_reach());
  student.presses_buttons();
  EXPECT_EQ(student.run.view().leader, raft::NodeId{3});
}

TEST(TaskButtons, WrongLinesOfAGoalSayWhatToWrite) {
  for (const auto& [lines, error] :
       {std::pair{"buttons: all", "t.md:21: expected buttons: shown"},
        {"try: tick 3", "t.md:21: expected a command after try:"},
        {"say:", "t.md:21: say: needs the goal as a sentence"},
        {"try: heal\ntry: heal\ntry: heal", "t.md:23: a task has at most three buttons"}}) {
    EXPECT_THAT(parsed_task("crash n3", std::string("not up n3\n") + lines).errors,
                ElementsAre(HasSubstr(error)));
  }
}

TEST(GoalWords, AreASentenceOrTheAuthorsOwn) {
  const auto sentence = [](const std::string& answer, const std::string& goal) {
    const StudentAtTask student(answer, goal);
    return plain(goal_sentence(*student.walk.shown_step().goal(), student.attempt().task()));
  };
  EXPECT_EQ(sentence("crash n2\nput x 4", "not up n2 and value n1 x = 4"),
            "n2 is down, and the store of n1 has x=4.");
  EXPECT_EQ(sentence("put x 4", "result r1 = ok"), "The request “write x=4” has succeeded.");
  EXPECT_EQ(sentence("crash n2", "did crash n2"), "Crash n2.");
  EXPECT_EQ(sentence("crash n2", "not up n2\nsay: One is *gone*."), "One is gone.");
  EXPECT_EQ(goal_words(*scenario::parse_predicate("not (up n1 or leader n2) and up n3")).text(),
            "it is not true that (n1 is up, or n2 is the leader), and n3 is up");
}

TEST(OwnCommands, TimeRunsOnlyForACommandThatBringsTheGoalNearer) {
  StudentAtTask student("put x 1", "value n2 x = 1");
  const sim::Instant start = student.run.position().at;
  student.types("crash n3");
  EXPECT_LT(student.run.position().at, start + sim::ticks(1));
  EXPECT_FALSE(student.attempt().has_reached_goal() || student.attempt().is_out_of_reach());
  student.types("put x 1");
  EXPECT_TRUE(student.attempt().has_reached_goal());
  EXPECT_EQ(student.run.view().requests.back().outcome, sim::Outcome::kOk) << "its answer is there";
  student.expect_authors_end();
  EXPECT_EQ(student.run.branches(), 2U);
}

TEST(OwnCommands, TwoQuickMovesWorkInAnyOrder) {
  StudentAtTask student("campaign n2\ndrop vote n2->n1\ndrop vote n2->n3\ntick 2",
                        "role n2 = candidate and in-flight vote n2->* = 0 and term n3 = 1 and "
                        "term n1 = 1");
  for (const char* line : {"campaign n2", "drop vote n2->n3", "drop vote n2->n1"}) {
    EXPECT_FALSE(student.attempt().is_out_of_reach()) << line;
    student.types(line);
  }
  EXPECT_TRUE(student.attempt().has_reached_goal());
}

TEST(OwnCommands, ABlockBetweenTheAnswerAndTheGoalCounts) {
  StudentAtTask student("crash n3\n```\n```raft\nput y 2", "value n2 y = 2");
  student.types("get x");
  EXPECT_FALSE(student.attempt().is_out_of_reach());
  student.presses_buttons();
  student.expect_authors_end();
}

TEST(OwnCommands, WaitingOrCompactingFirstDoesNotBreakALaterStep) {
  for (const auto& [lesson, step, wait] :
       {std::tuple{"01", 4U, "tick 17"}, {"19", 6U, "tick 60"}, {"40", 3U, "compact"}}) {
    StudentAtTask student(shipped_lesson(lesson), step);
    student.types(wait);
    student.presses_buttons();
    student.expect_authors_end();
  }
}

TEST(OwnCommands, AGoalOutOfReachOffersOneMoveBack) {
  for (const auto& [lesson, step, stray] :
       {std::tuple{"15", 2U, "compact"}, {"12", 4U, "tick 11"}}) {
    SCOPED_TRACE(lesson);
    StudentAtTask student(shipped_lesson(lesson), step);
    const sim::Position start = student.run.position();
    student.types(stray);
    ASSERT_TRUE(student.attempt().is_out_of_reach() && student.attempt().can_step_back());
    ASSERT_TRUE(student.walk.step_back(student.run));
    EXPECT_EQ(student.run.position(), start);
    EXPECT_FALSE(student.attempt().is_out_of_reach());
    student.presses_buttons();
    student.expect_authors_end();
  }
}

TEST(OtherWays, AGoalThatAStrayCommandReachesGetsANote) {
  EXPECT_THAT(try_other_ways(parsed_task("put x 1", "result r1 = ok").lesson.value()),
              ElementsAre(HasSubstr("t.md:20:1: after a stray read, the goal holds")));
  EXPECT_THAT(try_other_ways(parsed_task("put x 1", "value n1 x = 1").lesson.value()), IsEmpty());
  EXPECT_THAT(try_other_ways(parsed_task("crash n2", "not up n2\ntry: restart n1").lesson.value()),
              ElementsAre(HasSubstr("the cluster refuses a move of try:")));
  EXPECT_THAT(
      try_other_ways(parsed_task("campaign n3", "leader n3\ntry: transfer n3").lesson.value()),
      ElementsAre(HasSubstr("a move of try: reaches the goal")));
}

TEST(OtherWays, NoShippedLessonGetsANoteAndEachGoalHasItsButtons) {
  for (const std::string& path : std::vector(*lessons_in(in_source_tree("lessons")))) {
    const Lesson lesson = load_lesson(path).parsed.lesson.value();
    if (!is_translation(path)) {
      EXPECT_THAT(try_other_ways(lesson), IsEmpty());
    }
    for (const Goal* goal : parts_of<Goal>(lesson.steps)) {
      EXPECT_FALSE(goal->sentence.empty()) << goal->place.text();
      EXPECT_NE(goal->buttons, Buttons::kAfterHint) << goal->place.text();
    }
  }
}

}  // namespace
}  // namespace lesson
