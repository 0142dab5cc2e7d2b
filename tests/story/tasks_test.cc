// A task that Story writes needs the learner's command, and leaves the later steps true.
#include <array>
#include <sstream>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/teller/orders.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/lesson/deed.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/text_play.h"
#include "app/teaching/lesson/walkthrough.h"
#include "tests/source_tree.h"
#include "tests/story/runs.h"

namespace story {
namespace {

Document draft_of_scenario(const std::string& name) {
  return drafted(run_of(
      *files::read_file(in_source_tree("tests/story/scenarios/" + name + ".scenario"), 9999)));
}

// Returns the task's step.
std::size_t make_task_of(Document& story, const std::string& command) {
  for (std::size_t step = 0; step < story.steps(); ++step) {
    for (const Task& task : tasks_of(*story.played(), step)) {
      if (task.command == command && story.make_task(step, task)) return step;
    }
  }
  ADD_FAILURE() << "no task " << command << "\n" << story.text();
  return 0;
}

// Somebody who has reached the task of a step.
struct TaskLearner {
  TaskLearner(const Document& story, std::size_t step)
      : run(*lesson::boot(story.played()->lesson)), walk(story.played()->lesson) {
    EXPECT_TRUE(walk.begin(run));
    while (!walk.finished() && (walk.step() < step || walk.waits() != lesson::Waits::kGoal) &&
           walk.go_on(run)) {
    }
  }
  // Returns true if the goal is reached afterwards.
  bool types(const std::string& line) {
    EXPECT_TRUE(run.execute(*scenario::parse_statement(line))) << line;
    EXPECT_TRUE(walk.follow(run));
    if (walk.attempt()->has_reached_goal()) {
      EXPECT_TRUE(walk.show(run));
    }
    return walk.goal_reached();
  }
  auto last_digest() {
    while (!walk.finished() && walk.go_on(run)) {
    }
    EXPECT_TRUE(walk.finished());
    return run.cluster().digest();
  }

  session::Session run;
  lesson::Walkthrough walk;
};

TEST(Tasks, WaitingReachesNoneAndTheLessonEndsAsWrittenWheneverTheLearnerActs) {
  std::size_t tried = 0;
  for (const char* name : {"retried-write", "stale-read"}) {
    Document story = draft_of_scenario(name);
    const std::string first = story.text();
    const auto end = lesson::play_own_run(story.played()->lesson)->cluster().digest();
    for (std::size_t step = 0; step < story.steps(); ++step) {
      for (const Task& task : tasks_of(*story.played(), step)) {
        SCOPED_TRACE(std::string(name) + ": " + task.command);
        ASSERT_TRUE(story.make_task(step, task));
        ASSERT_TRUE(story.problems().empty()) << story.problems().front().text;
        for (const std::uint64_t millis : {0U, 1U, 730U, 12'345U, 60'000U}) {
          TaskLearner learner(story, step);
          ASSERT_FALSE(millis > 0 && learner.types("tick " + sim::short_text({millis}))) << millis;
          const std::size_t branch = learner.run.active_branch();
          ASSERT_TRUE(learner.types(task.command)) << millis;
          EXPECT_EQ(learner.run.position(), story.played()->span_of(step).to);
          // Without waiting, the learner's run is the author's.
          if (millis > 0) {
            EXPECT_NE(learner.run.active_branch(), branch);
            EXPECT_EQ(learner.run.branch(branch).commands.back().line, task.command);
          }
          EXPECT_EQ(learner.last_digest(), end) << millis;
          ++tried;
        }
        ASSERT_TRUE(story.remove_task(step));
        ASSERT_EQ(story.text(), first);
      }
    }
  }
  EXPECT_GE(tried, 60U);
}

TEST(Tasks, OnlyTheLearnersOwnCommandCountsInAnySpelling) {
  Document story = draft_of_scenario("retried-write");
  const std::size_t write = make_task_of(story, "put x 5");
  TaskLearner writer(story, write);
  EXPECT_FALSE(writer.types("put x 6") || writer.types("put y 5") || writer.types("append x 5") ||
               writer.types("tick 250"));
  EXPECT_TRUE(writer.types("put x 5 via n2"));

  TaskLearner early(story, write);
  ASSERT_TRUE(early.run.seek(session::AtTick{{20'000}}));
  EXPECT_FALSE(early.types("tick 1"));
  EXPECT_TRUE(early.types("put x 5")) << "before the task's start";
  EXPECT_EQ(early.run.position(), story.played()->span_of(write).to);

  ASSERT_TRUE(story.undo());
  TaskLearner cutter(story, make_task_of(story, "partition {n5}"));
  EXPECT_FALSE(cutter.types("partition {n4}") || cutter.types("heal") ||
               cutter.types("cut n5 n1") || cutter.types("cut n5 n2") || cutter.types("cut n3 n5"));
  EXPECT_TRUE(cutter.types("cut n4 n5"));
}

TEST(Tasks, NoOtherLinkCountsForAClientsLink) {
  for (const std::string command : {"cut n2->c1", "mend n1->c1", "heal"}) {
    Document story(
        "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n\n```raft\ncampaign n2\ntick 4\n"
        "cut n1->c1\n```\n\n## Two\n\n```raft\n" +
            command + "\n```\n",
        "f.md");
    TaskLearner learner(story, make_task_of(story, command));
    EXPECT_FALSE(learner.types("mend n3 n4")) << command;
    EXPECT_TRUE(learner.types(command));
  }
}

// Each row has the commands before the task, the task, its words, a command that does not do what
// they say, and one that does.
TEST(Tasks, AreGoalsInWordsAndAcceptWhatTheWordsSay) {
  const std::vector<std::array<std::string, 5>> rows = {
      {"", "partition {n2}", "Cut off the leader n2", "cut n2 n1", "cut n2 *"},
      {"cut n1->c1\nmend n1->c1", "partition {n2}", "Cut off the leader n2", "cut n2 n1",
       "cut n2 *"},
      {"", "partition {n1 n2}", "Cut off n3", "partition {n1}", "partition {n3}"},
      {"cut n1 n3", "partition {n2}", "Cut off the leader n2, and restore all other links",
       "cut n2 *", "partition {n1 n3}"},
      {"", "partition {n1} {n2}", "Partition the network into these groups: n1 / n2 / n3",
       "cut n1 *", "cut n2 n3"},
      {"", "cut n2 *", "Cut off the leader n2", "cut n2->n1", "partition {n2}"},
      {"", "cut n1->n3", "Cut the way from n1 to n3", "cut n3->n1", "cut n1 n3"},
      {"cut n1 *", "mend n1 *", "Restore all links of n1", "mend n1 n2", "heal"},
      {"cut n1 *", "heal", "Restore all links", "mend n1 n2", "mend n1 n3"},
      {"", "crash n2", "Crash the leader n2", "crash n1", "crash n2"},
      {"transfer n1\ntick 4", "crash n2", "Crash n2", "pause n3", "crash n2"},
      {"cut n2 *\ncampaign n1\ntick 4", "pause n2", "Pause n2", "pause n1", "pause n2"},
      {"", "crash n1 lose=disk", "Crash n1 so that it loses its disk", "crash n3",
       "crash n1 lose=disk"},
      {"", "crash n1 at=mid-apply", "Set n1 to crash while it writes, with “crash n1 at=mid-apply”",
       "crash n3", "crash n1 at=mid-apply"},
      {"crash n1", "restart n1", "Restart n1", "crash n3", "restart n1"},
      {"", "campaign n1", "Tell n1 to start an election", "campaign n3", "campaign n1"},
      {"", "transfer n1", "Hand the leadership over to n1", "transfer n3", "transfer n1"},
      {"", "put \"a\\\\*\" `", "Write a\\*=`", "put a 1", "put \"a\\\\*\" ` via n2"},
      {"", "get x read=local via n1", "Read x directly at n1, as a local read", "get x via n1",
       "get x read=local via n1"},
      {"", "change -n2", "Remove the leader n2 from the cluster", "change -n1", "change -n2"},
      {"put x 1\ntick 6", "compact", "Compact the log", "put x 2", "compact n2"},
      {"", "hold *->n1", "Hold back all messages from any node to n1", "hold n2->n1", "hold *->n1"},
      {"campaign n1", "drop vote n1->n3", "Drop one “vote” message from n1 to n3",
       "drop vote n1->n2", "drop m"},
      {"campaign n1", "deliver vote n1->n3", "Deliver one “vote” message from n1 to n3 by hand",
       "drop vote n1->n2", "deliver m"},
      {"", "disk n1 full", "Fill the disk of n1", "disk n3 full", "disk n1 full"},
      {"", "clients 2", "Start 2 busy clients", "clients 1", "clients 2"},
      {"", "mistake vote-twice on n1", "Switch on the mistake vote-twice, only on n1",
       "mistake vote-twice on n3", "mistake vote-twice on n1"},
      {"", "set pre-vote on", "Set the option pre-vote to on", "set check-quorum on",
       "set pre-vote on"}};
  for (const auto& [before, command, goal, wrong, right] : rows) {
    SCOPED_TRACE(command);
    Document story(
        "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n\n```raft\nnodes 3\ncampaign n2\ntick "
        "4\n" +
            before + "\n```\n\n## Two\n\n```raft\n" + command + "\n```\n",
        "f.md");
    ASSERT_FALSE(story.has_errors()) << story.problems().front().text;
    const std::string first = story.text();
    ASSERT_TRUE(story.make_task(1, tasks_of(*story.played(), 1).at(0)));
    EXPECT_EQ(story.text_of(1), "Your turn: " + goal + ".");
    TaskLearner learner(story, 1);
    // The mouse names a message by its id.
    std::string id;
    for (const sim::MessageView& message : learner.run.view().messages) {
      if (right.ends_with(" m") && message.type == "vote") id = std::to_string(message.id);
    }
    EXPECT_FALSE(learner.types(wrong));
    // A wrong command's consequences arrive, and so does the message.
    if (!id.empty()) {
      ASSERT_TRUE(learner.walk.step_back(learner.run));
    }
    EXPECT_TRUE(learner.types(right + id));
    ASSERT_TRUE(story.remove_task(1));
    EXPECT_EQ(story.text(), first);
  }
}

TEST(Tasks, TheLessonsOwnEarlierCommandDoesNotCount) {
  const Document story(
      "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n\n```raft\nuntil leader any\nput x "
      "5\n```\n\n"
      "```raft do\nput x 5\ntick 5\n```\n\n```goal\ndid put x 5\n```\n",
      "f.md");
  ASSERT_TRUE(story.problems().empty());
  TaskLearner learner(story, 0);
  EXPECT_FALSE(learner.types("tick 30"));
  ASSERT_TRUE(learner.run.seek(session::AtTick{{1000}}));
  EXPECT_FALSE(learner.types("tick 50"));
  EXPECT_TRUE(learner.types("put x 5"));
}

TEST(Tasks, AGoalWithDidNeedsACommandThatTheModelAnswerHas) {
  const auto error_of = [](const std::string& blocks) {
    const lesson::Parsed parsed = lesson::parse_lesson(
        "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n\n" + blocks, "f.md");
    return parsed.errors.empty() ? "" : parsed.errors.front();
  };
  const std::string answer = "```raft do\ncrash n1\n```\n";
  EXPECT_EQ(error_of(answer + "```goal\ndid crash n1\n```\n"), "");
  EXPECT_EQ(error_of(answer + "```goal\ndid tick 3\n```\n"),
            "f.md:12: expected a command after did, such as did put x 5");
  const std::string lacking = "a goal with did needs a block `raft do` that has its command";
  EXPECT_EQ(error_of(answer + "```goal\ndid crash n2\n```\n"), "f.md:11: " + lacking);
  EXPECT_EQ(error_of("```goal\ndid crash n2\n```\n"), "f.md:8: " + lacking);
}

TEST(Tasks, TheTerminalWaitsForTheCommandAndSaysThatItGoesBack) {
  Document story = draft_of_scenario("retried-write");
  const std::size_t step = make_task_of(story, "put x 5");
  const auto printed = [&](const std::string& typed) {
    std::istringstream in(std::string(step, '\n') + typed);
    std::string out;
    EXPECT_TRUE(
        lesson::play_as_text(story.played()->lesson, in,
                             [&](std::string_view line) { out += std::string(line) + "\n"; }, {}));
    return out;
  };
  const std::string waited = printed("tick 100\n"), acted = printed("tick 100\nput x 5\n");
  EXPECT_NE(waited.find("Goal: Write x=5."), std::string::npos);
  EXPECT_LT(waited.find("This is how:"), waited.find("Goal reached"));
  EXPECT_EQ(waited.find(lesson::own_run_words()), std::string::npos);
  EXPECT_EQ(acted.find("This is how:"), std::string::npos);
  EXPECT_LT(acted.find(lesson::own_run_words()), acted.find("Goal reached"));
  EXPECT_EQ(acted.substr(acted.find("Goal reached")), waited.substr(waited.find("Goal reached")));
}

TEST(Tasks, ARemovedStepStillPlaysItsTask) {
  Document story = draft_of_scenario("retried-write");
  const sim::Position end = story.played()->parts.back().back();
  ASSERT_TRUE(story.remove(make_task_of(story, "put x 4")));
  ASSERT_FALSE(story.has_errors()) << story.problems().front().text;
  EXPECT_EQ(story.played()->parts.back().back(), end);
}

TEST(Tasks, ARemovedStepWaitsForTheConditionOfItsGoal) {
  Document story(
      "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n\n```raft do\ncampaign n1\n```\n\n```goal\n"
      "say: It leads.\nleader n1\nbuttons: shown\n```\n\n## Two\n\nText.\n",
      "f.md");
  ASSERT_TRUE(story.remove(0));
  EXPECT_NE(story.text().find("\nuntil leader n1\n"), std::string::npos);
}

TEST(Tasks, ATaskOfAnEarlierVersionIsRemovedWhole) {
  const std::string head = "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n\n```raft\ntick\n";
  Document story(
      head +
          "```\n\nYour turn: Crash n1.\n\n```raft window\nPress **/** to type a "
          "command.\n```\n\n```raft do\ncrash n1\n```\n\n```hint\nOne way is the command "
          "`crash n1`.\n```\n\n```goal\ndid crash n1\n```\n",
      "f.md");
  ASSERT_TRUE(story.remove_task(0));
  EXPECT_EQ(story.text(), head + "crash n1\n```\n");
}

TEST(Tasks, EachOfAShippedLessonKeepsItsAnswersAndReachesTheClass) {
  std::size_t made = 0;
  for (const char* name : {"06-leader-in-the-minority", "10-figure-8", "46-lab-save-and-restart"}) {
    const std::string path = in_source_tree("lessons/" + std::string(name) + ".md");
    Document story(*files::read_file(path, lesson::kMaxLessonBytes), path);
    for (std::size_t step = 0; step < story.steps(); ++step) {
      for (const Task& task : tasks_of(*story.played(), step)) {
        SCOPED_TRACE(path + ": " + task.command);
        ASSERT_TRUE(story.make_task(step, task));
        ASSERT_FALSE(story.has_errors()) << story.problems().front().text;
        std::string shown;
        for (const Scene& scene : outline_of(*story.played()).scenes) {
          for (const lesson::Text& paragraph : scene.text) shown += lesson::plain(paragraph);
        }
        EXPECT_NE(shown.find("Your turn: " + task.goal + "."), std::string::npos);
        ASSERT_TRUE(story.undo());
        ++made;
      }
    }
  }
  EXPECT_GE(made, 15U);
}

TEST(MoveWords, ACrashSaysWhetherThePuzzleErasesTheDisk) {
  sim::Crash crash;
  crash.node = raft::NodeId{2};
  EXPECT_EQ(words::move_words(crash, nullptr, false), "Crash and restart n2");
  EXPECT_EQ(words::move_words(crash, nullptr, true), "Crash n2 so that it loses its disk");
}

}  // namespace
}  // namespace story
