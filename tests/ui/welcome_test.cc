// The welcome screen.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "app/explaining/explain/first_start.h"
#include "app/front_ends/web/description.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/sharing/export_state.h"
#include "app/front_ends/window/features/sharing/exporting.h"
#include "app/front_ends/window/features/welcome/welcome.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"
#include "tests/ui/harness.h"
#include "tests/ui/student.h"

namespace ui {
namespace {

struct Welcomed : Harness {
  explicit Welcomed(float width = 1440, float height = 900, session::Session run = started())
      : Harness(std::move(run), width, height) {
    app().begin_first_start();
    frame(2);
  }
};

TEST(Welcome, HasThreeWaysThreeLinksAndTheLeaderInSightOnEveryScreen) {
  for (const ImVec2 size : {ImVec2{390, 664}, {800, 540}, {1024, 768}, {1920, 1080}}) {
    Welcomed h(size.x, size.y);
    const std::vector<std::string>& order = h.app().gui().order;
    EXPECT_EQ(order, (std::vector<std::string>{"welcome.learn", "welcome.teach", "welcome.play",
                                               "welcome.figures", "welcome.open",
                                               "welcome.language", "welcome.leader"}))
        << size.x;
    EXPECT_FALSE(h.has("menu:File"));
  }
}

TEST(Welcome, BothPagesFitEverywhere) {
  for (const bool lectures : {false, true}) {
    expect_fits_everywhere([] { return started(); },
                           [&](Harness& h) {
                             h.app().begin_first_start();
                             if (lectures)
                               h.app().part<Welcome>().choose(FromWelcome::What::kTeach);
                             return "###welcome";
                           });
  }
}

TEST(Welcome, TheCardsShowAnElectionAWriteAndTwoLeaders) {
  using picture::MessageKind;
  Welcomed h;
  const WelcomePage page = h.app().part<Welcome>().page();
  const auto messages = [&](std::size_t card, MessageKind kind) {
    const auto& all = page.cards[card].picture->messages;
    return std::count_if(all.begin(), all.end(), [&](const auto& one) { return one.kind == kind; });
  };
  EXPECT_EQ(messages(0, MessageKind::kYes), 2);
  EXPECT_EQ(messages(1, MessageKind::kEntries), 4);
  const picture::Content& cut = *page.cards[2].picture;
  EXPECT_EQ(cut.islands.size(), 2U);
  EXPECT_EQ(std::count_if(cut.nodes.begin(), cut.nodes.end(),
                          [](const auto& node) { return node.role == picture::Role::kLeader; }),
            2);
}

TEST(Welcome, EnterBeginsLessonZeroAndLettersDoNothing) {
  Welcomed h;
  for (const int code : std::initializer_list<int>{'3', 'C', 'T', '/'}) h.key(code);
  EXPECT_TRUE(h.state().welcome_open && h.state().playing);
  EXPECT_TRUE(h.session().commands().empty());
  h.key(key::kEnter);
  ASSERT_NE(h.app().part<Guide>().lesson(), nullptr);
  EXPECT_EQ(h.app().part<Guide>().lesson()->number(), "Lesson 0");
  EXPECT_FALSE(h.state().welcome_open);
  EXPECT_FALSE(h.app().look().settings().welcomed);
}

TEST(Welcome, LessonZeroIsClickedToItsEndWithTheButtonsOfItsTasks) {
  for (const bool chinese : {false, true}) {
    const words::LanguageScope afterwards(words::Language::kEnglish);
    Welcomed h;
    h.app().part<Guide>().set_moves(true);
    if (chinese && !Fonts::find_han()) GTEST_SKIP() << "no Chinese font";
    if (chinese) h.app().perform(action::kChinese);
    h.frame(2);
    ASSERT_TRUE(h.click("welcome.learn"));
    const LessonRun& run = *h.app().part<Guide>().lesson();
    // Six buttons of tasks, and Next for each beat but the last.
    for (std::size_t clicks = 0; clicks < 6 + run.walk().beats().size() - 1; ++clicks) {
      ASSERT_TRUE(h.frames_until(9000, [&] { return !run.movement; }));
      h.frame(30);
      ASSERT_EQ(run.error, "");
      ASSERT_TRUE(h.click(next_button_of_student(h))) << clicks;
    }
    EXPECT_TRUE(h.frames_until(9000, [&] { return run.finished(); }));
    EXPECT_EQ(h.view().requests[0].outcome, sim::Outcome::kOk);
  }
}

TEST(Welcome, LearnGoesOnWhereTheLearnerWas) {
  Welcomed h;
  h.app().part<Learning>().memory().remember_step("02-split-vote", 3, 7, false);
  ASSERT_TRUE(h.click("welcome.learn"));
  ASSERT_NE(h.app().part<Guide>().lesson(), nullptr);
  EXPECT_EQ(h.app().part<Guide>().lesson()->walk().step(), 2U);
  EXPECT_FALSE(h.state().welcome_open);
}

TEST(Welcome, KeysAndTheBrowsersTextLeadToALecture) {
  Welcomed h;
  const auto says = [&](const std::string& text) {
    return web::description(h.app()).find(text) != std::string::npos;
  };
  EXPECT_TRUE(says("Raftarium: See how servers agree") && says("Try it: Crash nodes"));
  EXPECT_TRUE(says("n" + std::to_string(h.view().leader.value) + " leads term 1."));
  h.key(key::kDown);
  EXPECT_TRUE(says(R"("now":"Teach a class: Ready lectures)"));
  h.key(key::kSpace);
  EXPECT_TRUE(says("A first lecture: Slides…"));
  h.key(key::kEscape);
  EXPECT_TRUE(h.has("welcome.teach"));
  h.key(key::kDown);
  h.key(key::kEnter);
  h.key(key::kEnter);
  ASSERT_NE(h.app().part<Lecture>().playlist(), nullptr);
  EXPECT_EQ(h.app().part<Lecture>().playlist()->title, "A first lecture");
  EXPECT_FALSE(h.state().welcome_open);
}

TEST(Welcome, SlidesAndExercisesAreBesideTheLectures) {
  Welcomed h;
  ASSERT_TRUE(h.click("welcome.teach") && h.click("welcome.lecture:lab:slides"));
  EXPECT_EQ(h.state().dialog.open, Dialog::kExport);
  EXPECT_TRUE(h.state().own<ExportState>().path.ends_with("lab.pdf"));
  EXPECT_EQ(h.app().part<Lecture>().playlist(), nullptr);
  h.state().own<ExportState>().path = testing::TempDir() + "no/such/folder/lab.pdf";
  EXPECT_FALSE(h.app().part<Exporting>().begin());
  h.key(key::kEscape);
  ASSERT_TRUE(h.click("welcome.exercises"));
  EXPECT_EQ(h.state().dialog.open, Dialog::kExercises);
  h.key(key::kEscape);
  ASSERT_TRUE(h.click("welcome.back"));
  EXPECT_TRUE(h.has("welcome.play"));
}

TEST(Welcome, AClickOnTheLeaderCrashesItAndTheNextLeadsAfterASkip) {
  Welcomed h;
  const raft::NodeId first = h.view().leader;
  ASSERT_TRUE(h.click("welcome.leader"));
  h.frame(2);
  EXPECT_EQ(h.view().node(first)->state, sim::NodeState::kDown);
  EXPECT_TRUE(h.has("welcome.learn")) << "the crash plays on the first screen";
  // Each stop on the way is given up to three seconds to be read.
  EXPECT_TRUE(h.frames_until(60 * (6 + 3), [&] { return h.state().skipping; }));
  EXPECT_TRUE(h.frames_until(60 * (6 + 6), [&] { return h.view().leader.value != 0; }));
  h.frame(2);
  EXPECT_FALSE(h.state().skipping);
  EXPECT_FALSE(h.app().files().unsaved());
}

TEST(Welcome, TryItShowsTheFirstElectionAndTheFirstWriteGoesToTheLeader) {
  Welcomed h(1280, 720, *explain::start_new_run());
  ASSERT_TRUE(h.click("welcome.play"));
  for (const sim::NodeView& node : h.view().nodes) EXPECT_EQ(node.term.value, 0U);
  const auto campaigns = [&] { return h.view().nodes[0].role == sim::RoleName::kCandidate; };
  ASSERT_TRUE(h.frames_until(60 * 4, campaigns));
  EXPECT_FALSE(h.state().skipping);
  ASSERT_TRUE(h.frames_until(60 * 6, [&] { return h.view().leader != raft::kNoNode; }));
  EXPECT_FALSE(h.app().files().unsaved());
  ASSERT_TRUE(h.click("quick.write"));
  EXPECT_TRUE(
      h.frames_until(60 * 20, [&] { return h.view().requests[0].outcome == sim::Outcome::kOk; }));
  EXPECT_EQ(h.view().requests[0].attempts, 1U);

  // Now the run is the user's own.
  h.key(key::kF1);
  ASSERT_TRUE(h.click("welcome.play"));
  EXPECT_EQ(h.view().requests.size(), 1U);
}

TEST(FastForward, WaitsFiveSecondsAfterACommandInWatchAndOnTheWall) {
  for (const bool wall : {false, true}) {
    Harness h(*explain::start_new_run(), 1280, 720);
    h.app().begin_first_start(false);
    if (wall) h.key(key::kF11);
    const raft::NodeId leader = h.view().leader;
    const auto cut_off_for = [&](int frames) {
      h.app().commands().run({"partition {n" + std::to_string(leader.value) + "}"});
      h.state().playing = true;
      return h.frames_until(frames, [&] { return h.state().skipping; });
    };
    EXPECT_FALSE(cut_off_for(60 * 5 - 5)) << wall;
    h.app().commands().run({"heal", "tick 25"});
    EXPECT_EQ(h.view().node(leader)->term.value, 1U) << wall;
    EXPECT_EQ(h.view().leader, leader) << wall;
    EXPECT_TRUE(cut_off_for(60 * 5 + 30)) << wall;
  }
}

TEST(Welcome, TheLinksLeadToFigure7AFileAndChinese) {
  const words::LanguageScope restore(words::language());
  Welcomed h;
  ASSERT_TRUE(h.click("welcome.open"));
  EXPECT_EQ(h.state().dialog.open, Dialog::kOpen);
  h.key(key::kEscape);
  ASSERT_TRUE(h.click("welcome.language"));
  h.frame(3);
  EXPECT_TRUE(h.draws("讲课") && h.draws("English"));
  ASSERT_TRUE(h.click("welcome.figures"));
  EXPECT_TRUE(h.state().shown.has(Show::kSetUp) && !h.state().welcome_open);
  EXPECT_EQ(h.app().part<SettingUp>().draft().drawing().size(), 7U);
}

TEST(Welcome, IsOnlyForABareStartAndIsSkippedAfterPlay) {
  Settings kept;
  {
    Welcomed h;
    ASSERT_TRUE(h.click("welcome.play"));
    EXPECT_FALSE(h.state().welcome_open);
    kept = h.app().look().settings();
  }
  for (const bool bare : {true, false}) {
    Harness h(started());
    h.app().look().adopt(bare ? kept : Settings{});
    h.app().begin_first_start(bare);
    EXPECT_FALSE(h.state().welcome_open);
    EXPECT_TRUE(h.state().playing && h.view().leader != raft::kNoNode);
  }
}

TEST(Welcome, HelpBringsItBackAndLeavesALessonOrATraceAlone) {
  for (const char* file : {"lessons/04-leader-dies.md", "assets/own-raft.jsonl"}) {
    Harness h(started());
    ASSERT_TRUE(h.app().open_file(in_source_tree(file)));
    h.frame(2);
    h.click("guide.tools");
    const Shown before = h.state().shown;
    ASSERT_TRUE(h.click("menu:Help") && h.click("help.welcome"));
    h.frame(2);
    EXPECT_TRUE(h.has("welcome.play"));
    EXPECT_FALSE(h.has("welcome.leader"));
    h.key(key::kEscape);
    EXPECT_TRUE(h.has("menu:Help") && h.state().shown == before);
  }
}

}  // namespace
}  // namespace ui
