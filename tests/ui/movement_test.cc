// A lesson's steps are seen as they happen: how long it takes, how one skips it, what must not be
// told before its time.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>

#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/presenting/pace.h"
#include "app/teaching/lesson/library.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"
#include "tests/ui/student.h"

namespace ui {
namespace {

constexpr int kFrames = 60;  // a second

class MovingLesson : public testing::Test {
 protected:
  MovingLesson() : h(started()) { h.app().part<Guide>().set_moves(true); }

  void open(const std::string& path) {
    const Status opened = h.app().open_file(path);
    ASSERT_TRUE(opened) << opened.error().message;
    h.frame(3);
  }
  void open_text(const std::string& text) {
    const std::string path = testing::TempDir() + "/moving.md";
    std::ofstream(path) << "---\ntitle: T\ngoal: G\nminutes: 1\n---\n" + text;
    open(path);
  }
  void open_lesson(const std::string& name) { open(in_source_tree("lessons/" + name + ".md")); }

  LessonRun& run() { return *h.app().part<Guide>().lesson(); }
  const lesson::Walkthrough& walk() { return run().walk(); }
  bool at_end() { return h.session().position() == walk().here().at; }
  // Frames until nothing moves.
  int watched() {
    int frames = 0;
    while (h.app().playback().moves() && frames < 20 * kFrames) {
      h.frame();
      ++frames;
    }
    h.frame(2);
    return frames;
  }

  Harness h;
};

const std::string kWrite =
    "## One\n\n```raft\nseed 7\nnodes 3\ncampaign n1\nuntil leader n1\n```\n"
    "## Two\n\n```raft\nput x 1\nuntil converged within 30\n```\n\nItstext.\n\n"
    "```predict\nQ: ?\n- [x] A | yes\n- [ ] B | no\n```\n\n```raft\ncrash n1\ntick 3\n```\n\n"
    "Whatfollows.\n";

TEST_F(MovingLesson, NextPlaysWhatHappensAndTheQuestionComesBehindIt) {
  open_text(kWrite);
  EXPECT_TRUE(at_end()) << "a lesson opens at once";
  const sim::Position from = h.session().position();
  h.key(key::kPageDown);
  ASSERT_TRUE(run().movement);
  EXPECT_EQ(walk().step(), 1u);
  EXPECT_LT(h.session().position().events, from.events + 5);
  EXPECT_TRUE(h.draws("Itstext.")) << "it can be read meanwhile";
  EXPECT_FALSE(h.has("lesson.choice:1"));
  EXPECT_FALSE(h.has("lesson.return")) << "nobody has gone astray";
  EXPECT_FALSE(h.has("past")) << "what is on its way is not the past";
  const int frames = watched();
  EXPECT_GE(frames, explain::Pace::kLeast * kFrames - 10);
  EXPECT_LE(frames, explain::Pace::kMost * kFrames);
  EXPECT_TRUE(at_end());
  EXPECT_FALSE(run().movement);
  EXPECT_FALSE(h.state().playing);
  EXPECT_TRUE(h.has("lesson.choice:1"));
  EXPECT_EQ(h.session().branches(), 1u);
}

TEST_F(MovingLesson, TheSameKeySkipsToTheEnd) {
  open_text(kWrite);
  h.key(key::kPageDown);
  h.frame(20);
  ASSERT_FALSE(at_end());
  h.key(key::kPageDown);
  EXPECT_TRUE(at_end());
  EXPECT_EQ(walk().step(), 1u) << "it does not go on, too";
  EXPECT_TRUE(h.has("lesson.choice:1"));
  ASSERT_TRUE(h.click("lesson.choice:1"));
  h.frame(10);
  ASSERT_TRUE(run().movement);
  ASSERT_TRUE(h.click("lesson.next"));
  EXPECT_TRUE(at_end());
  EXPECT_TRUE(walk().finished());
}

TEST_F(MovingLesson, TheVerdictComesBehindTheExperiment) {
  open_text(kWrite);
  h.key(key::kPageDown);
  h.key(key::kPageDown);
  ASSERT_TRUE(h.click("lesson.choice:2"));
  h.frame(5);
  ASSERT_TRUE(run().movement);
  EXPECT_TRUE(h.draws("The answer follows. It is not checked against the run."));
  EXPECT_FALSE(h.draws("Your answer: not quite"));
  EXPECT_FALSE(h.draws("no")) << "that is the comment";
  EXPECT_FALSE(h.draws("Whatfollows."));
  watched();
  EXPECT_TRUE(h.draws("Your answer: not quite"));
  EXPECT_TRUE(h.draws("no"));
  EXPECT_TRUE(h.draws("Whatfollows."));
}

TEST_F(MovingLesson, AVerdictWaitsForTheLearnersTask) {
  open(in_source_tree("tests/lesson/lessons/01-tiny.md"));
  for (int i = 0; i < 6 && walk().asked() == nullptr; ++i) h.key(key::kPageDown);
  ASSERT_TRUE(h.click("lesson.choice:1"));
  h.frame(3);
  ASSERT_EQ(walk().waits(), lesson::Waits::kGoal);
  EXPECT_TRUE(h.draws("The run will decide."));
  EXPECT_FALSE(h.draws("Your answer: not quite"));
  h.key(key::kPageDown);  // show me
  h.frame(3);
  EXPECT_FALSE(h.draws("Your answer: not quite"));
  EXPECT_FALSE(h.draws("shown"));
  watched();
  EXPECT_TRUE(h.draws("Your answer: not quite"));
  EXPECT_TRUE(h.draws("shown"));
}

TEST_F(MovingLesson, ReducedMotionLecturesAndWhoeverHasNoDisplayJump) {
  const auto jumps = [&] {
    open_text(kWrite);
    h.key(key::kPageDown);
    return at_end() && !run().movement && walk().asked() != nullptr;
  };
  EXPECT_FALSE(jumps());
  h.state().reduced_motion = true;
  EXPECT_TRUE(jumps());
  h.state().reduced_motion = false;
  h.app().part<Guide>().set_moves(false);
  EXPECT_TRUE(jumps());
}

TEST_F(MovingLesson, AStepThatWasSeenIsThereAtOnce) {
  open_text(kWrite);
  h.key(key::kPageDown);
  h.key(key::kPageUp);  // while it moves
  EXPECT_EQ(walk().step(), 0u);
  EXPECT_TRUE(at_end());
  EXPECT_FALSE(run().movement);
  h.key(key::kPageDown);
  EXPECT_EQ(walk().step(), 1u);
  EXPECT_TRUE(at_end());
  EXPECT_FALSE(run().movement);
}

TEST_F(MovingLesson, SpaceStopsItAndWhoeverStepsByHandGoesOnAlone) {
  open_text(kWrite);
  h.key(key::kPageDown);
  h.frame(40);
  h.key(key::kSpace);
  const sim::Position stopped = h.session().position();
  h.frame(60);
  EXPECT_EQ(h.session().position(), stopped);
  h.key(key::kSpace);
  h.frame(60);
  EXPECT_GT(h.session().position().events, stopped.events);
  h.key(key::kRight);
  const sim::Position alone = h.session().position();
  h.frame(60);
  EXPECT_EQ(h.session().position(), alone);
  EXPECT_TRUE(h.has("lesson.return"));
  ASSERT_TRUE(h.click("lesson.return"));
  h.frame(2);
  EXPECT_TRUE(at_end());
}

TEST_F(MovingLesson, WhoeverActsMeanwhileActsWhereItEnds) {
  open_text(kWrite);
  h.key(key::kPageDown);
  h.frame(30);
  const std::size_t before = h.session().branches();
  h.app().commands().run({"crash n3"});
  h.frame(3);
  EXPECT_EQ(h.session().branches(), before) << "no future is left behind";
  EXPECT_EQ(h.session().position().events, walk().here().at.events + 1);
}

TEST_F(MovingLesson, EndsInTheStateOfARunThatJumps) {
  const auto digest = [&](bool moves) {
    h.app().part<Guide>().set_moves(moves);
    open_lesson("06-leader-in-the-minority");
    for (int i = 0; i < 40 && walk().step() < 3; ++i) {
      h.key(key::kPageDown);
      watched();
    }
    return h.session().cluster().digest().text();
  };
  const std::string moved = digest(true);
  EXPECT_EQ(moved, digest(false));
}

// Each refusal is shown long enough to be read.
TEST_F(MovingLesson, MessagesThatAreDeliveredOneByOneAreSeenOneByOne) {
  open_lesson("08-walking-back");
  h.app().part<Guide>().pass_to(3);
  h.app().part<Guide>().pass_until([](const auto& walk) { return walk.asked() != nullptr; });
  h.frame(3);
  ASSERT_EQ(walk().shown_step().title, "Step by step");
  ASSERT_TRUE(h.click(next_button_of_student(h)));
  ASSERT_TRUE(run().movement);
  std::uint64_t newest = 0;
  for (const sim::MessageView& one : h.view().messages) newest = std::max(newest, one.id);
  std::map<std::uint64_t, int> refusals;  // frames by message
  while (h.app().playback().moves()) {
    for (const picture::Message& one : h.app().part<Guide>().picture().content().messages) {
      if (one.kind == picture::MessageKind::kDoesNotFit && one.id > newest) ++refusals[one.id];
    }
    h.frame();
  }
  EXPECT_EQ(refusals.size(), 3u) << "the first was the learner's task";
  for (const auto& [event, frames] : refusals) EXPECT_GE(frames, kFrames / 3) << event;
}

const std::string kTask =
    "## One\n\n```raft\nseed 7\nnodes 3\ncampaign n1\nuntil leader n1\ntick 3\n```\n\n"
    "```raft do\nput x 1\n```\n\n```goal\nresult r1 = ok\n```\n";

TEST_F(MovingLesson, TheConsequenceOfALearnersCommandIsPlayed) {
  open_text(kTask);
  const sim::Position begin = h.session().position();
  h.frame(3 * kFrames);
  EXPECT_EQ(h.session().position(), begin) << "the task is his";
  h.app().commands().run({"crash n3"});
  h.frame(3 * kFrames);
  EXPECT_LT(h.session().position().at, begin.at + sim::ticks(1)) << "that does not lead there";
  h.app().commands().run({"put x 1"});
  ASSERT_TRUE(h.frames_until(2 * kFrames, [&] { return h.app().playback().moves(); }));
  EXPECT_TRUE(h.draws("not yet"));
  watched();
  EXPECT_TRUE(h.draws("reached"));
  EXPECT_EQ(h.view().requests[0].outcome, sim::Outcome::kOk);
}

TEST_F(MovingLesson, WithReducedMotionThatTimeIsOverAtOnce) {
  h.state().reduced_motion = true;
  open_text(kTask);
  h.app().commands().run({"put x 1"});
  std::set<std::uint64_t> seen;
  ASSERT_TRUE(h.frames_until(12 * kFrames, [&] {
    seen.insert(h.session().position().events);
    return walk().goal_reached();
  }));
  EXPECT_EQ(seen.size(), 2u) << "where he acted, and the goal";
}

TEST_F(MovingLesson, AGoalThatComesAnywayIsLeftToTheLearner) {
  open_text(
      "## One\n\n```raft\nseed 7\nnodes 3\n```\n\n"
      "```raft do\ncampaign n1\n```\n\n```goal\nleader any\n```\n");
  h.frame(3 * kFrames);
  EXPECT_EQ(h.session().position().events, 0u) << "he is to call the election";
  h.app().commands().run({"campaign n1"});
  ASSERT_TRUE(h.frames_until(12 * kFrames, [&] { return walk().goal_reached(); }));
  watched();
  EXPECT_EQ(h.view().leader.value, 1u);
}

}  // namespace
}  // namespace ui
