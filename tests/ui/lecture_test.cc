// A lecture: the notes, what the class sees, one scene after the other, the way back.
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lectures/audience.h"
#include "app/front_ends/window/features/lessons/guide.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "app/front_ends/window/features/lectures/hands.h"
#include "app/teaching/lesson/library.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

namespace fs = std::filesystem;

class LectureWindow : public testing::Test {
 protected:
  LectureWindow() : folder_(testing::TempDir() + "lecture-" + std::to_string(::getpid())) {
    fs::create_directories(folder_);
  }
  ~LectureWindow() override { fs::remove_all(folder_); }

  std::string playlist(const std::string& text) {
    const std::string path = folder_ + "/a.playlist";
    std::ofstream(path) << text;
    for (const std::string name : {"01-first-election.md", "06-leader-in-the-minority.md"})
      fs::copy_file(fs::path(lesson::lessons_folder()) / name, folder_ + "/" + name,
                    fs::copy_options::overwrite_existing);
    return path;
  }
  std::string folder_;
};

TEST_F(LectureWindow, TheHealthyClusterHasItsFirstLeader) {
  Harness h(with_leader());
  const raft::NodeId first = h.view().leader;
  ASSERT_TRUE(h.session().act(sim::Crash{first}));
  h.session().tick(sim::ticks(60));
  h.app().part<Lecture>().healthy_cluster();
  EXPECT_TRUE(h.frames_until(60, [&] { return h.view().leader == first; }));
}

using Place = presenting::Lecture::Place;

TEST_F(LectureWindow, ANewLecturerGetsThroughByClicks) {
  Harness h(started(), 1440, 900);
  h.key(key::kF2);
  ASSERT_TRUE(h.click("course.teach"));
  ASSERT_TRUE(h.click("welcome.lecture:lecture"));
  ASSERT_TRUE(h.click("notes.open_wall"));
  EXPECT_TRUE(h.state().presenter.wall);
  presenting::Lecture& lecture = *h.app().part<Lecture>().now();
  ASSERT_TRUE(h.click("lecture.next"));
  EXPECT_EQ(lecture.place(), (Place{1, 0}));
  ASSERT_TRUE(h.click("lecture.back"));
  EXPECT_EQ(lecture.place(), Place{});
  ASSERT_TRUE(h.click("notes.scene:7") && h.click("lecture.press:2"));
  EXPECT_EQ(lecture.place(), (Place{6, 1}));
  const presenting::Sight left = h.app().part<Audience>().sight();
  ASSERT_TRUE(h.click("bar.partition"));
  EXPECT_EQ(h.app().part<Audience>().sight().content.islands.size(), 2U);
  EXPECT_TRUE(h.draws("Heal") && h.draws("Return to the script") &&
              h.draws("The script waits here"));
  ASSERT_TRUE(h.click("node:n4") && h.click("class.crash"));
  EXPECT_EQ(h.view().node({4})->state, sim::NodeState::kDown);
  ASSERT_TRUE(h.click("lecture.back") && h.click("bar.play"));
  const sim::Instant before = h.view().position.at;
  h.frame(30);
  EXPECT_GT(h.view().position.at, before);
  EXPECT_EQ(h.view().node({4})->state, sim::NodeState::kUp);
  ASSERT_TRUE(h.click("lecture.next"));
  EXPECT_TRUE(h.app().part<Audience>().sight() == left);
  EXPECT_FALSE(h.state().playing);
  ASSERT_TRUE(h.click("notes.end"));
  EXPECT_TRUE(h.state().shown == Shown{} && !h.state().presenter.wall);
}

TEST_F(LectureWindow, ALessonIsShownFromItsStepAndTheLearnerGoesOnFromThere) {
  Harness h(started());
  ASSERT_TRUE(h.app().open_file(in_source_tree("tests/addons/room/two-questions.md")));
  h.key(key::kPageDown);
  h.key(key::kF11);
  EXPECT_TRUE(h.draws("What happens first?"));
  for (int i = 0; i < 2; ++i) h.key(key::kPageDown);
  EXPECT_TRUE(h.draws("n3 asks for votes"));
  h.key(key::kF11);
  EXPECT_EQ(h.app().part<Lecture>().now(), nullptr);
  EXPECT_EQ(h.app().part<Guide>().lesson()->walk().step(), 2U);
  EXPECT_EQ(h.session().branches(), 1U);
  EXPECT_FALSE(h.app().files().unsaved());
}

TEST_F(LectureWindow, TheConsoleLeavesTheScriptAndTimeStopsAtAViolation) {
  Harness h(started());
  ASSERT_TRUE(h.app().open_file(playlist("5 Hello\n")));
  h.key(key::kSlash);
  h.frame(2);
  h.replace("mistake vote-twice on");
  h.key(key::kEnter);
  ASSERT_TRUE(h.app().part<Lecture>().now()->improvises());
  h.app().commands().run({"network perfect", "cut n1 n3", "campaign n1", "campaign n3"});
  h.key(key::kSpace);
  ASSERT_TRUE(h.frames_until(1000, [&] { return !h.state().playing; }));
  EXPECT_TRUE(h.app().part<Audience>().sight().words.alarmed);
}

TEST_F(LectureWindow, WhatWasDoneInASceneIsKeptWithoutAQuestion) {
  ASSERT_EQ(setenv("XDG_STATE_HOME", folder_.c_str(), 1), 0);
  Harness h(started());
  ASSERT_TRUE(h.app().open_file(playlist("8 01-first-election.md\n5 And now?\n")));
  h.frame(2);
  h.app().commands().run({"crash n2"});
  h.frame(2);
  ASSERT_TRUE(h.app().part<Lecture>().go_to(1));
  EXPECT_EQ(h.state().dialog.open, Dialog::kNone);
  EXPECT_TRUE(fs::exists(folder_ + "/raftarium/lectures/a-1.raftrec"));
  ASSERT_EQ(unsetenv("XDG_STATE_HOME"), 0);
}

TEST_F(LectureWindow, OneKeyLeadsBackAndKeepsWhatWasLeft) {
  Harness h(started());
  ASSERT_TRUE(h.app().open_file(playlist("8 06-leader-in-the-minority.md\n")));
  h.frame(2);
  const sim::Position begin = h.session().position();
  h.app().commands().run({"crash n3"});
  h.session().tick(sim::ticks(20));
  h.frame(2);
  h.key(key::kHome);
  h.frame(2);
  EXPECT_EQ(h.session().position(), begin);
  const auto states = h.view().nodes;
  EXPECT_TRUE(std::all_of(states.begin(), states.end(), [](const sim::NodeView& node) {
    return node.state == sim::NodeState::kUp;
  }));
  EXPECT_TRUE(h.session().recording().find_branch("free-play"));
}

TEST(Hands, AreCountedAsTheyAreTyped) {
  EXPECT_EQ(count_hands("3 22 16", 3).of, (std::vector<std::uint64_t>{3, 22, 16}));
  EXPECT_EQ(count_hands("B 22, a3", 3).of, (std::vector<std::uint64_t>{3, 22, 0}));
  EXPECT_EQ(count_hands("３，２", 2).of, (std::vector<std::uint64_t>{3, 2}));
  EXPECT_EQ(count_hands("", 2).refusal, "");
}

TEST(Hands, ThatAreNoCountsAreRefused) {
  for (const char* typed :
       {"abc", "-3", "4 -3", "2.5", "1 2 3", "c 1", "99999999999999999999999"}) {
    EXPECT_NE(count_hands(typed, 2).refusal, "") << typed;
    EXPECT_EQ(count_hands(typed, 2).all, 0U) << typed;
  }
}

}  // namespace
}  // namespace ui
