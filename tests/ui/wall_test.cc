// What the class sees in the second window.
#include <gtest/gtest.h>

#include <cstdio>
#include <fstream>
#include <set>

#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/teaching/lesson/library.h"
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
  void open(std::size_t press) {
    ASSERT_TRUE(h.app().open_file(in_source_tree("tests/addons/room/short.playlist")));
    go_to(press);
  }
  void go_to(std::size_t press) {
    ASSERT_TRUE(h.app().part<Lecture>().go_to(1, press));
    h.frame(2);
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

TEST_F(Wall, NamesABrokenPropertyOnlyOnceItIsBroken) {
  ASSERT_TRUE(h.app().open_file(in_source_tree("lessons/10-figure-8.md")));
  EXPECT_FALSE(shows("is violated"));
  const auto& presses = h.app().part<Lecture>().now()->script().presses;
  std::size_t last_answer = presses.size() - 1;
  while (presses.at(last_answer).kind() != story::SceneKind::kAnswer) --last_answer;
  ASSERT_TRUE(h.app().part<Lecture>().go_to(0, last_answer));
  EXPECT_TRUE(shows("is violated"));
  ASSERT_TRUE(h.app().part<Lecture>().go_to(0, SIZE_MAX));
  EXPECT_FALSE(shows("is violated")) << "the last press shows the right rule as code";
  EXPECT_FALSE(shows("Try next") || shows("Sources"));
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

TEST_F(Wall, HandsShowAsSharesAndStayWithTheirQuestion) {
  open(1);
  h.state().own<HallState>().hands = "2 5 3";
  EXPECT_FALSE(shows("50%"));
  ASSERT_TRUE(h.click("notes.bars"));
  EXPECT_TRUE(shows("patience alone 50%"));
  EXPECT_FALSE(shows("Its waiting time"));
  h.key(key::kPageDown);
  EXPECT_TRUE(shows("Its waiting time") && shows("patience alone 50%"));
  go_to(4);
  EXPECT_TRUE(shows("How many of these answers"));
  EXPECT_EQ(h.state().own<HallState>().hands, "");
  go_to(2);
  EXPECT_TRUE(shows("patience alone 50%"));
}

TEST_F(Wall, NotesAreThoseOfTheStepAndStayWithTheLecturer) {
  open(0);
  EXPECT_TRUE(h.draws("Point at") && holds(h.drawn(), "the arcs."));
  h.state().notice = "for the lecturer alone";
  EXPECT_FALSE(shows("for the lecturer alone") || shows("the arcs") ||
               shows("What happens first?"));
  EXPECT_TRUE(shows("Five nodes wait"));
  for (const Fonts::Drawn& one : texts()) EXPECT_GE(one.left, 1920) << one.text;
  go_to(1);
  EXPECT_FALSE(holds(h.drawn(), "the arcs."));
  ASSERT_TRUE(h.click("notes.black"));
  EXPECT_TRUE(texts().empty());
}

TEST_F(Wall, APlaylistBeginsWithAFreshCluster) {
  h.app().commands().run({"crash n1", "tick 30"});
  ASSERT_TRUE(h.app().open_file(in_source_tree("lessons/running.playlist")));
  EXPECT_EQ(h.view().nodes.front().state, sim::NodeState::kUp);
  EXPECT_TRUE(shows(h.app().part<Lecture>().playlist()->scenes.front().title));
}

TEST_F(Wall, NoShippedLessonHasMoreThanFourLinesOfProse) {
  std::size_t most = 0;
  const auto paths = lesson::lessons_in(in_source_tree("lessons"), false);
  for (const std::string& path : *paths) {
    ASSERT_TRUE(h.app().open_file(path));
    h.frame(2);
    const std::size_t presses = h.app().part<Lecture>().now()->script().presses.size();
    for (std::size_t press = 0; press < presses; ++press) {
      const story::Scene* scene =
          h.app().part<Lecture>().now()->script().presses[press].in_outline();
      std::string prose;
      for (std::size_t i = 0; scene != nullptr && i < scene->text.size(); ++i) {
        // A table is no prose.
        if (scene->text[i].front().cell == characters::CellStart{})
          prose += lesson::plain(scene->text[i]) + " ";
      }
      if (prose.size() < 160) continue;
      ASSERT_TRUE(h.app().part<Lecture>().go_to(0, press));
      std::set<float> lines;
      for (const Fonts::Drawn& text : texts()) {
        if (text.text.size() > 24 && prose.contains(text.text)) lines.insert(text.bottom);
      }
      EXPECT_LE(lines.size(), 4U) << path << ": " << prose;
      most = std::max(most, lines.size());
    }
  }
  EXPECT_GE(most, 3U) << "the lines were not found";
}

TEST(LessonPictures, EachLessonHasOne) {
  Harness h(started(), 1024, 768);
  const scene::RoughMeasure measure;
  for (const LessonEntry& entry : h.app().part<Guide>().lessons()) {
    scene::DisplayList list(measure);
    h.app().part<Learning>().pictures().begin_frame();
    if (entry.lecture) continue;
    ASSERT_TRUE(h.app().part<Learning>().pictures().draw({list, *h.state().theme}, entry.path, {}));
    EXPECT_GT(list.shapes().size(), 5U) << entry.name;
  }
}

}  // namespace
}  // namespace ui
