// Walks every pair of things that the window can show, and every value that the table can reach.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <ostream>

#include "app/addons/room/window/classroom.h"
#include "app/addons/room/window/panels.h"
#include "app/front_ends/window/features/draw_logs/actions.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lectures/hall_actions.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/story/actions.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/support/files/whole_file.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"
#include "tests/ui/same_moment.h"

namespace ui {
namespace {

// How a user gets to a thing, and what the window then has on its screen.
struct WayTo {
  Show show;
  const char* name;
  std::optional<Action> action{};
  const char* file = nullptr;
  const char* widget = nullptr;  // null: it has none of its own
};
std::ostream& operator<<(std::ostream& out, const WayTo& way) { return out << way.name; }

constexpr std::array<WayTo, static_cast<std::size_t>(Show::kCount)> kWaysTo = {{
    {Show::kWatch, "Watch", action::kWatchMode},
    {Show::kStep, "Step", action::kStepMode, nullptr, "quick.session.next_stop"},
    {Show::kSetUp, "SetUp", action::kSetUpMode, nullptr, "button.set_up.play"},
    {Show::kPractice, "Practice", action::kPractice, nullptr, "practice.reveal"},
    {Show::kStory, "Story", action::kStoryMode, nullptr, "story.try"},
    {Show::kProof, "Proof", action::kSetUpMode, nullptr, "button.proof.keep"},
    {Show::kTrial, "Trial", action::kStoryMode, nullptr, "button.view.story"},
    {Show::kCheck, "Check", action::kStepMode},
    {Show::kLesson, "Lesson", {}, "lessons/06-leader-in-the-minority.md", "lesson.next"},
    {Show::kPuzzle, "Puzzle", {}, "assets/puzzles/01-polite-voter.md", "puzzle.hint"},
    {Show::kAllTools, "AllTools", action::kAllTools, "lessons/07-heal.md", "lesson.bar"},
    {Show::kComparison, "Comparison", action::kCompare, nullptr, "compare.stage.A"},
    {Show::kCourse, "Course", action::kLessons, nullptr, "course.lesson:"},
    {Show::kDemo, "Demo", action::kDemo},
    {Show::kNotes, "Notes", action::kNotes},
    {Show::kLecture, "Lecture", {}, "lessons/lecture.playlist"},
    {Show::kGame, "Game", action::kGremlins},
}};

class PairWalker {
 public:
  PairWalker() {
    h_.state().reduced_motion = true;
    h_.app().part<Storytelling>().file().keep_in(testing::TempDir() + "stories");
    h_.app().part<SettingUp>().start_from("8c");
    h_.app().part<Storytelling>().enter();
    h_.draft_everything();
    h_.app().part<Storytelling>().typed.title = "Not saved";
    h_.app().perform(action::kWatchMode);
    h_.frame();
  }

  void begin_in(const WayTo& way) {
    ASSERT_EQ(go(way), "");
    if (asks()) discard();
    if (way.show == Show::kAllTools && !shown().has(way.show)) h_.app().perform(*way.action);
    ASSERT_TRUE(shown().has(way.show));
    make_unsaved_work();
  }

  void change_to(const WayTo& way) {
    const Shown before = shown();
    if (before.has(way.show)) return;  // as the notes are in a lecture
    // A lecture has a list of its own, which detour_test.cc tries.
    // Beside the class picture, its key offers detours or lectures.
    if (way.show == Show::kCourse && (offers_detours(h_.app()) || shown().has(Show::kDemo))) return;
    const Belongings had = belongings();
    story_may_go_ = false;
    const std::string refusal = go(way);
    if (!refusal.empty()) {
      EXPECT_TRUE(shown() == before) << "refused, but something has changed: " << refusal;
      EXPECT_EQ(belongings(), had);
      return;
    }
    const bool asked = asks();
    if (asked) {
      EXPECT_EQ(belongings(), had) << "it has asked too late";
      discard();
      if (way.show == Show::kTrial) go(way);
      if (way.show == Show::kAllTools) h_.app().perform(*way.action);
      h_.frame(2);
    }
    EXPECT_TRUE(shown().has(way.show)) << "neither shown nor refused";
    EXPECT_EQ(misfit_of_shown(h_), "");
    // Demo mode has no header and no panes, and a lecture takes over a lesson.
    const bool presented = way.file != nullptr && h_.app().part<Lecture>().now() != nullptr;
    if (way.widget != nullptr && !shown().has(Show::kDemo) && !presented) {
      EXPECT_TRUE(draws_widget(way.widget)) << way.widget;
    }
    expect_nothing_lost(before, had, asked);
  }

 private:
  struct Belongings {
    std::string run, drawing, story;
    bool unsaved = false;
    // A lecture plays an open lesson on a branch of its own. The learner's branches wait meanwhile.
    std::string branches;
    bool presented = false;
    bool has_run_of(const Belongings& other) const {
      return branches == other.branches && (presented != other.presented || run == other.run);
    }
    bool operator==(const Belongings& other) const {
      return has_run_of(other) && drawing == other.drawing && story == other.story &&
             unsaved == other.unsaved;
    }
  };

  const Shown& shown() { return h_.state().shown; }
  bool asks() { return h_.state().dialog.open == Dialog::kUnsaved; }
  void discard() {
    story_may_go_ = h_.state().dialog.unsaved_question.starts_with("Save the story");
    h_.app().leaving().answer(false);
    h_.frame(2);
  }

  bool draws_widget(const std::string& start) {
    const auto& all = h_.app().gui().widgets.all();
    return std::any_of(all.begin(), all.end(),
                       [&](const auto& widget) { return widget.first.starts_with(start); });
  }

  Belongings belongings() {
    App& app = h_.app();
    const session::Session* aside = app.files().set_aside();
    const session::Session& own = aside != nullptr ? *aside : h_.session();
    std::string run = std::to_string(own.branches()) + " branches";
    for (const auto& command : own.commands()) run += ", " + command.line;
    const bool presented =
        app.part<Guide>().lesson() != nullptr && app.part<Guide>().lesson()->presented;
    std::string branches;
    for (std::size_t i = 0; i < own.branches(); ++i) {
      if (presented && own.branch(i).name == app.part<Lecture>().now()->branch()) continue;
      branches += own.branch(i).name + ": " + std::to_string(own.branch(i).commands.size()) + "; ";
    }
    return {run,
            app.part<SettingUp>().draft().scenario(),
            app.part<Storytelling>().document()->text(),
            app.files().unsaved(),
            branches,
            presented};
  }

  void make_unsaved_work() {
    if (shown().has(Show::kLesson) && !shown().has(Show::kTrial)) {
      h_.app().commands().run({"tick 2", "back 3", "crash n2"});
      ASSERT_TRUE(h_.app().files().unsaved());
    }
    h_.frame(2);
  }

  void expect_nothing_lost(const Shown& before, const Belongings& had, bool asked) {
    const Belongings has = belongings();
    EXPECT_EQ(has.drawing, had.drawing);
    EXPECT_TRUE(has.story == had.story || story_may_go_);
    // A game plays on a branch of its own.
    const bool game = before.has(Show::kGame) || shown().has(Show::kGame);
    if (had.unsaved && !asked) {
      EXPECT_TRUE(has.unsaved && (game || has.has_run_of(had))) << has.run;
    }
    if (before.has(Show::kProof)) {
      // Only the ways back to the drawing, its draft, and opening another run leave a proof.
      const bool drafted = (shown().has(Show::kStory) || shown().has(Show::kTrial)) &&
                           h_.app().part<Storytelling>().document()->title() == "Proof";
      EXPECT_TRUE(shown().has(Show::kProof) || shown().sets_up() || drafted || asked);
    }
  }

  // Returns the sentence that the user reads if the window refuses.
  std::string go(const WayTo& way) {
    App& app = h_.app();
    if (way.file != nullptr) {
      // In Story itself, opening a lesson means editing it. The list plays it.
      const bool is_lesson = way.show == Show::kLesson || way.show == Show::kAllTools;
      if (shown().has(Show::kStory) && is_lesson) app.perform(action::kLessons);
      app.open_by_hand(in_source_tree(way.file));
      h_.frame(2);
      if (way.action && !asks()) app.perform(*way.action);
      h_.frame(2);
      return "";
    }
    if (way.show == Show::kGame) open_room();
    if (way.show == Show::kCheck && !may_show(h_.state(), way.show)) return h_.state().notice;
    const std::string why = app.why_off(*way.action);
    h_.state().notice.clear();
    app.perform(*way.action);
    if (!why.empty()) return h_.state().notice;
    h_.frame(2);
    if (way.show == Show::kProof) app.part<SettingUp>().show_proof("Proof", "nodes 3\ntick 3\n");
    if (way.show == Show::kCheck) {
      // core_checks_test.cc opens real checks. Here any run will do.
      app.files().visit(started());
      h_.state().shown.open(Show::kCheck);
    }
    if (way.show == Show::kTrial && !asks()) app.part<Storytelling>().try_as_learner();
    h_.frame(2);
    return "";
  }

  // A game needs a room. Its code takes the wall at first, so put that away.
  void open_room() {
    const Shown before = shown();
    h_.state().presenter.wall = true;  // or else this window would become the wall
    ASSERT_TRUE(h_.app().part<Classroom>().open("127.0.0.1:0"));
    ASSERT_TRUE(h_.frames_until(
        100000, [&] { return h_.app().part<Classroom>().host()->report() != nullptr; }));
    h_.app().part<Classroom>().put_away();
    h_.state().presenter.wall = before.has(Show::kNotes);
  }

  Harness h_{two_futures(), 1600, 900};
  bool story_may_go_ = false;  // the user has discarded it
};

class FromEachShow : public testing::TestWithParam<WayTo> {};

TEST_P(FromEachShow, EachChangeLosesNothingOrIsRefusedWithASentence) {
  for (const WayTo& to : kWaysTo) {
    SCOPED_TRACE(std::string("to ") + to.name);
    PairWalker walker;
    ASSERT_NO_FATAL_FAILURE(walker.begin_in(GetParam()));
    walker.change_to(to);
  }
}

INSTANTIATE_TEST_SUITE_P(Pairs, FromEachShow, testing::ValuesIn(kWaysTo),
                         [](const testing::TestParamInfo<WayTo>& way) { return way.param.name; });

// Returns every value that allowed changes can lead to.
std::vector<Shown> reachable_values() {
  std::vector<Shown> all{Shown{}};
  const auto add = [&all](const Shown& next) {
    if (std::find(all.begin(), all.end(), next) == all.end()) all.push_back(next);
  };
  for (std::size_t i = 0; i < all.size(); ++i) {
    for (const WayTo& way : kWaysTo) {
      Shown opened = all[i], closed = all[i];
      const bool offered = (way.show != Show::kProof || opened.sets_up()) &&
                           (way.show != Show::kTrial || opened.has(Show::kLesson));
      if (offered && opened.why_not(way.show).empty()) opened.open(way.show);
      closed.close(way.show);
      add(opened);
      add(closed);
    }
  }
  return all;
}

TEST(ShownTable, AnAllowedThingComesIntoSight) {
  for (const Shown& before : reachable_values()) {
    for (const WayTo& way : kWaysTo) {
      Shown after = before;
      after.open(way.show);
      EXPECT_TRUE(after.has(way.show) || !before.why_not(way.show).empty()) << way.name;
    }
  }
}

TEST(ShownTable, NoWayLeadsToThingsThatExcludeEachOther) {
  const std::vector<Shown> all = reachable_values();
  EXPECT_GT(all.size(), 100U);
  for (const Shown& shown : all) {
    int modes = 0;
    for (const Show mode : {Show::kWatch, Show::kStep, Show::kSetUp, Show::kPractice, Show::kStory})
      modes += shown.has(mode) ? 1 : 0;
    EXPECT_EQ(modes, 1);
    for (const Show on_run :
         {Show::kProof, Show::kCheck, Show::kLesson, Show::kPuzzle, Show::kComparison, Show::kGame})
      EXPECT_FALSE(shown.hides_run() && shown.has(on_run));
    EXPECT_NE(shown.hides_run(), shown.why_not(Use::kRun).empty());
    EXPECT_FALSE(shown.has(Show::kStep) && (shown.has(Show::kLesson) || shown.has(Show::kPuzzle)));
    EXPECT_FALSE(shown.has(Show::kDemo) &&
                 (shown.has(Show::kCourse) || shown.has(Show::kComparison)));
  }
}

TEST(ShownTable, AnActionThatNeedsAThingSaysSo) {
  for (const ActionInfo& row : action_table()) {
    const auto* window = std::get_if<OnWindow>(&row.does);
    if (window == nullptr || !window->within) continue;
    EXPECT_NE(Shown{}.why_missing(*window->within), "") << row.action.name;
  }
}

TEST(ShownInWindow, StepComesBackAfterDemoMode) {
  Harness h(with_leader());
  h.key('2', true);
  h.key(key::kF11);
  EXPECT_EQ(h.state().shown.mode(), Show::kWatch);
  h.key(key::kF11);
  EXPECT_EQ(h.state().shown.mode(), Show::kStep);
}

TEST(ShownInWindow, AClickOnTheVerdictInStepOpensTheChecks) {
  Harness h(with_leader());
  h.key('2', true);
  h.show_details();
  ASSERT_TRUE(h.click("verdict"));
  h.frame(2);
  EXPECT_TRUE(h.draws("Election safety"));
}

TEST(ShownInWindow, ALectureEndsAndPageDownStaysInTheRun) {
  Harness h(started());
  EXPECT_EQ(h.app().why_off(action::kEndLecture), "No lecture is open");
  ASSERT_TRUE(h.app().open_file(in_source_tree("lessons/lecture.playlist")));
  h.frame();
  ASSERT_TRUE(h.click("notes.end"));
  EXPECT_TRUE(h.state().shown == Shown{});
  const std::uint64_t runs = h.app().playback().runs();
  for (int i = 0; i < 3; ++i) h.key(key::kPageDown);
  EXPECT_EQ(h.app().playback().runs(), runs);
}

}  // namespace
}  // namespace ui
