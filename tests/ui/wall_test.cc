// What the class sees in the second window.
#include <gtest/gtest.h>

#include <cstdio>
#include <fstream>

#include "app/front_ends/window/state/lesson_run.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

class Wall : public testing::Test {
 protected:
  Wall() : h(started()) {
    h.state().presenter.wall = true;
    h.state().shown.open(Show::kNotes);
    h.state().presenter.size = {1280, 720};
    h.state().reduced_motion = true;
  }
  void open(const std::string& name, std::size_t step) {
    ASSERT_TRUE(h.app().open_file(in_source_tree("lessons/" + name)));
    h.app().guide().set_lecture(true);
    go_to(step);
  }
  void go_to(std::size_t step) {
    h.app().guide().pass_to(step - 1);
    h.frames_until(600, [&] { return !h.app().guide().lesson()->movement; });
  }
  std::vector<Fonts::Drawn> texts() {
    std::vector<Fonts::Drawn> seen;
    h.frame(3);
    h.app().look().wall_fonts()->watch(&seen);
    h.frame();
    h.app().look().wall_fonts()->watch(nullptr);
    return seen;
  }
  // Lines break anywhere, so blanks do not count.
  static bool holds(const std::vector<Fonts::Drawn>& drawn, std::string text) {
    std::string all;
    for (const Fonts::Drawn& one : drawn) all += one.text;
    std::erase(all, ' ');
    std::erase(text, ' ');
    return all.find(text) != std::string::npos;
  }
  bool shows(const std::string& text) { return holds(texts(), text); }
  Harness h;
};

TEST_F(Wall, AStepThatPointsAtTheTapeShowsItInsteadOfTheSeats) {
  open("17-the-disruptive-rejoiner.md", 5);
  EXPECT_TRUE(shows("stopped"));
  open("01-first-election.md", 1);
  EXPECT_FALSE(shows("stopped"));
}

TEST_F(Wall, TheLastStepShowsItsTakeAwaysAndFigure8ItsLostWrite) {
  open("10-figure-8.md", 6);
  EXPECT_FALSE(shows("is broken"));
  go_to(10);
  EXPECT_TRUE(shows("For an entry from an older term"));
  EXPECT_TRUE(shows("Count only the entries of your own term"));
  EXPECT_FALSE(shows("Try next"));
  EXPECT_FALSE(shows("Sources"));
  EXPECT_TRUE(shows("is broken"));
  EXPECT_TRUE(shows("lacks entry 5"));
}

TEST_F(Wall, AStepHasAllItsParagraphsButNoInstructionsForAMouse) {
  const std::string path = testing::TempDir() + "prose-" + std::to_string(::getpid()) + ".md";
  std::ofstream(path)
      << "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n```raft\ntick\n```\n"
         "x is now on four of five disks.\n\n```raft window\nNow scroll down.\n```\n\n"
         "Choose n1, and crash it.\n";
  ASSERT_TRUE(h.app().open_file(path));
  std::remove(path.c_str());
  EXPECT_TRUE(shows("x is now on four of five disks"));
  EXPECT_TRUE(shows("crash it."));
  EXPECT_FALSE(shows("scroll down"));
}

TEST_F(Wall, AnAuthorChoosesItsWords) {
  const std::string path = testing::TempDir() + "wall-" + std::to_string(::getpid()) + ".md";
  std::ofstream(path)
      << "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n```raft\ntick\n```\nA long story.\n"
         "```raft wall\nFew words.\n```\n";
  ASSERT_TRUE(h.app().open_file(path));
  std::remove(path.c_str());
  EXPECT_TRUE(shows("Few words."));
  EXPECT_FALSE(shows("A long story."));
}

TEST_F(Wall, TheRightAnswersReasonFollowsAWrongAnswerAndTheNextQuestionHasNoVotes) {
  open("10-figure-8.md", 3);
  h.frame(2);
  h.state().presenter.hands = "22 31 16";
  h.state().presenter.bars = true;
  EXPECT_FALSE(shows("A leader counts copies only"));
  h.app().guide().answer(1);
  h.frames_until(600, [&] { return !h.app().guide().lesson()->movement; });
  EXPECT_TRUE(shows("A leader counts copies only"));
  EXPECT_TRUE(shows("a majority 31"));
  go_to(5);
  EXPECT_TRUE(shows("Can n5 be elected without x?"));
  EXPECT_EQ(h.state().presenter.hands, "");
}

TEST_F(Wall, NotesAreThoseOfTheStepAndNoticesStayWithTheLecturer) {
  open("10-figure-8.md", 3);
  h.frame(2);
  EXPECT_TRUE(holds(h.drawn(), "Do not explain yet"));
  go_to(4);
  h.frame(2);
  EXPECT_FALSE(holds(h.drawn(), "Do not explain yet"));
  h.state().notice = "for the lecturer alone";
  EXPECT_FALSE(shows("for the lecturer alone"));
}

TEST_F(Wall, APlaylistBeginsWithAFreshCluster) {
  h.app().commands().run({"crash n1", "tick 30"});
  ASSERT_TRUE(h.app().open_file(in_source_tree("lessons/running.playlist")));
  EXPECT_EQ(h.view().nodes.front().state, sim::NodeState::kUp);
  EXPECT_TRUE(shows("What goes wrong in a year"));
}

TEST(LessonList, HasChaptersWholeSentencesPicturesAndAllPlaylists) {
  Harness h(started(), 1024, 768);
  h.app().perform(Action::kLessons);
  h.frame(10);
  EXPECT_TRUE(h.draws("A leader and its log"));
  EXPECT_TRUE(h.has("lesson.open:running"));
  std::string all;
  for (const Fonts::Drawn& text : h.drawn())
    all += text.pane == "###lessons" ? text.text + " " : "";
  EXPECT_NE(all.find("Five equals choose one, without a judge."), std::string::npos) << all;
  EXPECT_EQ(all.find("…"), std::string::npos) << all;
  const scene::RoughMeasure measure;
  for (const LessonEntry& entry : h.app().guide().lessons()) {
    scene::DisplayList list(measure);
    h.app().learning().pictures().begin_frame();
    if (entry.lecture) continue;
    ASSERT_TRUE(h.app().learning().pictures().draw({list, *h.state().theme}, entry.path, {}));
    EXPECT_GT(list.shapes().size(), 5U) << entry.name;
  }
}

}  // namespace
}  // namespace ui
