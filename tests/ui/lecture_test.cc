// A lecture: the notes, what the class sees, one scene after the other, the way back.
#include "app/front_ends/window/learning/lecture.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "app/front_ends/window/learning/hands.h"
#include "app/teaching/lesson/library.h"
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
  h.app().lecture().healthy_cluster();
  EXPECT_TRUE(h.frames_until(60, [&] { return h.view().leader == first; }));
}

TEST_F(LectureWindow, PageUpGoesBackThroughARunsBookmarksBeforeItLeavesTheScene) {
  std::ofstream(folder_ + "/a.scenario")
      << "tick 5\nbookmark \"one\"\ntick 30\nbookmark \"two\"\ntick 1\n";
  Harness h(started());
  ASSERT_TRUE(h.app().open_file(playlist("5 Hello\n5 a.scenario at bookmark:two\n")));
  h.key(key::kPageDown);
  ASSERT_EQ(h.view().position.at, sim::Instant{35'000});
  h.key(key::kPageUp);
  EXPECT_TRUE(h.frames_until(600, [&] { return h.view().position.at == sim::Instant{5000}; }));
  EXPECT_EQ(h.app().lecture().scene(), 1u);
  h.key(key::kPageUp);
  EXPECT_EQ(h.app().lecture().scene(), 0u);
}

TEST_F(LectureWindow, AClickerGoesFromSceneToScene) {
  Harness h(started());
  ASSERT_TRUE(
      h.app().open_file(playlist("5 What may be lost?\n8 01-first-election.md\n"
                                 "5 06-leader-in-the-minority.md step 2\n")));
  h.frame(2);
  EXPECT_EQ(h.app().guide().lesson(), nullptr);  // that scene has no file
  h.key(key::kPageDown);
  ASSERT_NE(h.app().guide().lesson(), nullptr);
  EXPECT_EQ(h.app().guide().lesson()->walk().lesson().title, "First election");
  for (int i = 0; i < 40 && h.app().lecture().scene() == 1; ++i) h.key(key::kPageDown);
  EXPECT_EQ(h.app().lecture().scene(), 2u);
  EXPECT_EQ(h.app().guide().lesson()->walk().step(), 1u);
  EXPECT_EQ(h.app().lecture().playlist()->scenes.size(), 3u);
}

TEST_F(LectureWindow, WhatWasDoneInASceneIsKeptWithoutAQuestion) {
  ASSERT_EQ(setenv("XDG_STATE_HOME", folder_.c_str(), 1), 0);
  Harness h(started());
  ASSERT_TRUE(h.app().open_file(playlist("8 01-first-election.md\n5 And now?\n")));
  h.frame(2);
  h.app().commands().run({"crash n2"});
  h.frame(2);
  ASSERT_TRUE(h.app().lecture().go_to(1));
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
  // The later part of the run is kept.
  EXPECT_GT(h.session().tip().at, begin.at);
}

TEST_F(LectureWindow, TheClassSeesTheQuestionAndTheLecturerTheNotes) {
  Harness h(started());
  ASSERT_TRUE(h.app().open_file(playlist("8 06-leader-in-the-minority.md\n")));
  // Pretend that the second window is open.
  h.state().presenter.wall = true;
  h.state().presenter.size = {1280, 720};
  h.frame(3);
  const auto wall = [&] {
    std::vector<Fonts::Drawn> seen;
    h.app().look().wall_fonts()->watch(&seen);
    h.frame();
    h.app().look().wall_fonts()->watch(nullptr);
    std::string all;
    for (const Fonts::Drawn& one : seen) {
      EXPECT_GE(one.left, 1920) << one.text;  // right of the first window
      all += one.text + " ";
    }
    return all;
  };
  std::string notes;
  for (const Fonts::Drawn& one : h.drawn()) notes += one.text + " ";
  EXPECT_NE(notes.find("crowns"), std::string::npos) << notes;
  const std::string picture = wall();
  EXPECT_NE(picture.find("Elect a new leader"), std::string::npos) << picture;
  EXPECT_EQ(picture.find("crowns"), std::string::npos);
  h.state().presenter.black = true;
  EXPECT_EQ(wall(), "");
}

TEST(Hands, AreCountedAsTheyAreTyped) {
  EXPECT_EQ(count_hands("3 22 16", 3).of, (std::vector<std::uint64_t>{3, 22, 16}));
  EXPECT_EQ(count_hands("B 22, a3", 3).of, (std::vector<std::uint64_t>{3, 22, 0}));
  EXPECT_EQ(count_hands("1 2 3 4 5", 2).all, 3u);
  EXPECT_EQ(count_hands("", 2).all, 0u);
}

}  // namespace
}  // namespace ui
