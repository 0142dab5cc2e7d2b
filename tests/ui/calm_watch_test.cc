// What keeps Watch calm and true: new runs, the header, panes, notices and the view Class.
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "app/explaining/explain/first_start.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/welcome/welcome.h"
#include "app/simulation/session/run_scenario.h"
#include "raft/rng.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

session::Session run_under_model_7(const std::string& lines) {
  return session::run_scenario_text("rules 7\nset apply-latency 0.5\n" + lines, "test", {})
      .session.value();
}

// Three writes and a compaction. c1 writes x=1 and x=2, and later x=3.
session::Session three_writes() {
  return run_under_model_7(
      "tick 63.057\ncrash n2\ntick 32.524\nput x 1\ntick 5\npartition {n1}\nput x 2\ntick 6.67\n"
      "put x 3\ntick 1.625\ncompact n3\ntick 3.292\nrestart n2\ntick 6\n");
}

std::string words_in_pane(Harness& h, const std::string& pane) {
  std::string all;
  for (const Fonts::Drawn& one : h.drawn()) {
    if (one.pane == pane) all += one.text + " ";
  }
  return all;
}

TEST(CalmWatch, InANewRunNoFollowerRefusesAnAppendAndNoClientWaitsLong) {
  Harness h(started());
  ASSERT_TRUE(h.app().files().start(1, 5));
  session::Session& run = h.session();
  explain::play_first_election(run);
  raft::Rng rng(1, 0);
  for (int i = 0; i < 60; ++i) {
    h.app().commands().run({"put x " + std::to_string(i)});
    run.tick(sim::Duration{rng.below(3000)});
  }
  run.tick(sim::ticks(8));
  for (const sim::Fact& fact : run.facts())
    ASSERT_FALSE(fact.has_core && fact.core.kind == raft::EventKind::kAppendRefused) << fact.event;
  for (const sim::RequestView& request : run.view().requests) EXPECT_EQ(request.timeouts, 0U);
  const session::Session replayed = *session::Session::replay(run.recording());
  EXPECT_EQ(replayed.cluster().config().client_timeout, sim::ticks(8));
  EXPECT_EQ(replayed.cluster().view().network_preset, "perfect");
}

TEST(CalmWatch, TheSettingsOfANewRunAreNoWorkOfTheUser) {
  Harness h(*explain::start_new_run());
  h.app().begin_first_start(false);
  EXPECT_FALSE(h.app().files().unsaved());
  EXPECT_EQ(h.app().why_off(action::kUndo), "Nothing to undo");
  h.app().commands().run({"put x 1"});
  EXPECT_TRUE(h.app().files().unsaved());
  EXPECT_EQ(h.app().why_off(action::kUndo), "");
}

TEST(CalmWatch, TheHeaderDoesNotGiveAnOldLeaderTheCommitIndexOfOthers) {
  Harness h(run_under_model_7("tick 17.157\ncut n1 n2\nheal\nput x 5\nput y 2\ncrash n1\n"
                              "restart n1\ntick 2.848\npartition {n2}\ntick 11.175\nput x 6\n"
                              "tick 2.147\nput x 7\ntick 7.087\nget x\ntick 5.03\nput x 8\n"
                              "tick 3.233\ncrash n3\ntick 0.393\n"),
            1280, 720);
  ASSERT_EQ(h.view().node({2})->commit.value, 2U);
  const std::string header = words_in_pane(h, "###header");
  EXPECT_TRUE(header.ends_with("49.0 tick term 4 old leader n2 highest commit 4 ")) << header;
  h.show_details();
  EXPECT_TRUE(h.draws("49.070"));
}

TEST(CalmWatch, TheHeaderNamesACommitIndexThatNoRowShows) {
  Harness h(run_under_model_7("campaign n1\nuntil converged\nput x 1\nuntil commit n1 = 2\n"
                              "crash n1\n"),
            1280, 720);
  for (const sim::NodeView& node : h.view().nodes) ASSERT_EQ(node.commit.value, 1U);
  const std::string header = words_in_pane(h, "###header");
  EXPECT_TRUE(header.ends_with("commit before crash 2 ")) << header;
  EXPECT_EQ(h.words_over_words("###header"), std::vector<std::string>{});
}

TEST(CalmWatch, TheRingKeepsItsSizeWhateverTheLogsShow) {
  Harness h(run_under_model_7("campaign n1\nuntil converged\n"), 1280, 720);
  const auto bottom = [&h] {
    h.frame(2);
    return h.app().gui().widgets.find("stage").value().max.y;
  };
  const float before = bottom();
  for (const char* line :
       {"partition {n1 n2}", "put x 1 via n1", "campaign n3", "tick 5", "heal", "tick 4"}) {
    h.app().commands().run({line});
    EXPECT_EQ(bottom(), before) << line;
  }
}

TEST(CalmWatch, AClickOnANodeOpensThePaneAndMovesNoNode) {
  for (const auto& [w, high] :
       {std::pair{1280.0F, 720.0F}, {1366.0F, 650.0F}, {1440.0F, 900.0F}, {1920.0F, 1080.0F}}) {
    Harness h(run_under_model_7("campaign n1\nuntil converged\nput x 1\ntick 3\n"), w, high);
    h.state().pane_open = false;
    const auto places = [&h] {
      h.frame(60);
      std::vector<float> all;
      for (const char* node : {"node:n1", "node:n2", "node:n3", "node:n4", "node:n5"}) {
        const ImVec2 at = h.app().gui().widgets.find(node).value().min;
        all.insert(all.end(), {std::round(at.x), std::round(at.y)});
      }
      return all;
    };
    const std::vector<float> before = places();
    h.click("node:n3");
    EXPECT_TRUE(h.state().pane_open);
    EXPECT_EQ(places(), before) << w;
  }
}

TEST(CalmWatch, TheWelcomePageShowsTheLastWrite) {
  Harness h(three_writes());
  h.key(key::kF1);
  const WelcomePage page = h.app().part<Welcome>().page();
  ASSERT_EQ(page.cluster.clients.size(), 1U);
  EXPECT_EQ(page.cluster.clients.front().command, "x=3");
}

TEST(CalmWatch, TheChartOfLatenciesCountsOnlyWrites) {
  Harness h(three_writes());
  h.app().commands().run({"get x read=log", "tick 8"});
  h.key('Y');
  EXPECT_TRUE(h.draws("ticks, 3 writes"));
}

TEST(CalmWatch, ALectureIsInSightAfterTheCourse) {
  Harness h(started(), 1280, 720);
  ASSERT_TRUE(h.app().open_file(in_source_tree("lessons/01-first-election.md")));
  h.app().perform(action::kLessons);
  h.key(key::kF1);
  ASSERT_TRUE(h.app().open_file(in_source_tree("lessons/lecture.playlist")));
  h.frame(2);
  EXPECT_FALSE(h.state().shown.has(Show::kCourse) || h.has("menu:File"));
}

TEST(CalmWatch, EachPaneClosesWithItsCrossAndWithEscape) {
  struct Closable {
    int opening_key;
    const char *cross, *cross_if_tabbed;
  };
  for (const float width : {1920.0F, 1024.0F}) {
    Harness h(with_leader(), width, 768);
    h.state().pane_open = false;
    for (const Closable& pane : {Closable{key::k1, "pane.close", "pane.close"},
                                 {key::kF3, "faults.close", "pane.close"}}) {
      const std::string cross = width > 1024 ? pane.cross : pane.cross_if_tabbed;
      for (const bool by_key : {false, true}) {
        h.key(pane.opening_key);
        h.frame(2);
        ASSERT_TRUE(h.has(cross)) << cross << width;
        by_key ? h.key(key::kEscape) : void(h.click(cross));
        h.frame(2);
        EXPECT_FALSE(h.has(cross) || h.has("pane.close")) << cross << width << by_key;
      }
    }
  }
}

TEST(CalmWatch, StepsPaneClosesAfterTheSelectionAndComesBack) {
  for (const float width : {1920.0F, 1280.0F, 1024.0F}) {
    Harness h(with_leader(), width, 768);
    h.state().pane_open = false;
    ASSERT_TRUE(h.click("mode:Step"));
    const auto is_open = [&h] {
      h.frame(2);
      return h.has("step.tab:Decision");
    };
    h.key(key::k1);
    h.key(key::kEscape);
    EXPECT_TRUE(is_open() && h.state().selected == scene::Target{});
    h.key(key::kEscape);
    h.key(key::kRight);
    ASSERT_FALSE(is_open()) << width;
    EXPECT_TRUE(h.click("pane.open") && is_open());
    EXPECT_TRUE(h.click("pane.close") && !is_open());
    EXPECT_TRUE(h.click("node:n2") && is_open());
    h.key(key::kF4);
    EXPECT_FALSE(is_open());
    h.app().commands().run({"expect term n1 = 9"});
    h.settle();
    EXPECT_TRUE(is_open()) << "a new failure";
    EXPECT_TRUE(h.click("pane.close") && !is_open());
  }
}

TEST(CalmWatch, ALessonClosesWithItsCrossButNotWithEscape) {
  Harness h(started(), 1280, 720);
  ASSERT_TRUE(h.app().open_file(in_source_tree("lessons/01-first-election.md")));
  const auto step = [&h] { return h.app().part<Guide>().lesson()->walk().step(); };
  ASSERT_TRUE(h.frames_until(20, [&] {
    if (step() == 0) h.key(key::kPageDown);
    return step() == 1;
  }));
  for (int i = 0; i < 3; ++i) h.key(key::kEscape);
  ASSERT_TRUE(h.click("guide.close"));
  h.frame(2);
  EXPECT_FALSE(h.state().shown.has(Show::kLesson));
  EXPECT_EQ(h.state().dialog.open, Dialog::kNone);
  h.app().perform(action::kLessonGoOn);
  h.frame(2);
  ASSERT_TRUE(h.state().shown.has(Show::kLesson));
  EXPECT_EQ(step(), 1U);
}

TEST(CalmWatch, TheCommandOfAButtonStandsAboveTheConsoleForAWhile) {
  Harness h(with_leader(), 1440, 900);
  ASSERT_TRUE(h.click("quick.write"));
  EXPECT_TRUE(h.draws("put x 1") && h.draws("Type a command"));
  h.frame(6 * 60);
  EXPECT_FALSE(h.draws("put x 1"));
  ASSERT_TRUE(h.hover("console"));
  EXPECT_TRUE(h.draws("put x 1") && h.draws("Type a command"));
}

TEST(CalmWatch, ANoticeStandsOutsideTheConsole) {
  for (const float width : {1440.0F, 1280.0F, 390.0F}) {
    Harness h(with_leader(), width, 664);
    h.state().pane_open = width != 1280;
    h.key('M');
    const std::string notice = h.state().notice;
    EXPECT_TRUE(h.draws(notice) && h.draws("Type a command") == (width > 390));
    EXPECT_EQ(words_in_pane(h, "###time").find(notice), std::string::npos);
    ASSERT_TRUE(h.click("notice.close"));
    EXPECT_EQ(h.state().notice, "");
  }
}

TEST(CalmWatch, AClickOpensAMessageOfTheTabClass) {
  Harness h(three_writes(), 1440, 900);
  h.app().commands().run({"campaign n4", "tick 0.5"});
  ASSERT_TRUE(h.click("view:Class"));
  const std::vector<sim::MessageView> flying = h.view().messages;
  const auto vote = std::find_if(flying.begin(), flying.end(),
                                 [](const auto& one) { return one.type == "vote"; });
  ASSERT_NE(vote, flying.end());
  ASSERT_TRUE(h.click("message:m" + std::to_string(vote->id)));
  EXPECT_EQ(h.state().selected, scene::Target::of_message(vote->id));
}

TEST(CalmWatch, TheTabClassDrawsRequestsAndAnswersAndAClickOpensThem) {
  for (const float width : {1440.0F, 1024.0F}) {
    Harness h(run_under_model_7("campaign n1\nuntil converged\nput x 1\n"), width, 768);
    ASSERT_TRUE(h.click("view:Class"));
    for (const auto& [type, word] : {std::pair{"request", "write x=1"}, {"reply", "done"}}) {
      const auto find = [&, type = std::string(type)] {
        for (const sim::MessageView& one : h.view().messages) {
          if (one.type == type) return one.id;
        }
        return std::uint64_t{0};
      };
      for (int i = 0; i < 500 && find() == 0; ++i) h.session().step_event();
      EXPECT_TRUE(h.draws(word)) << word << width;
      EXPECT_EQ(h.words_over_words("###stage"), std::vector<std::string>{});
      ASSERT_TRUE(h.click("message:m" + std::to_string(find())));
      EXPECT_EQ(h.state().selected, scene::Target::of_message(find()));
    }
  }
}

TEST(CalmWatch, BothBranchesOfAComparisonMarkASkippedEntry) {
  session::Session run = run_under_model_7(
      "campaign n1\nuntil converged\nset client-timeout 8\nput x 1\n"
      "until in-flight reply n1->* = 1\ndrop reply n1->c1\ntick 20\n");
  const sim::Position fork = run.position();
  run.tick(sim::ticks(3));
  ASSERT_TRUE(run.seek(session::AtPosition{fork}) && run.act(sim::Crash{{2}}));
  run.tick(sim::ticks(2));
  Harness h(std::move(run));
  ASSERT_TRUE(h.draws("3 skipped"));
  h.key('V');
  h.settle();
  ASSERT_NE(h.app().playback().comparison(), nullptr);
  const std::vector<Fonts::Drawn> all = h.drawn();
  EXPECT_EQ(std::count_if(all.begin(), all.end(),
                          [](const Fonts::Drawn& one) { return one.text == "3 skipped"; }),
            2);
}

TEST(CalmWatch, ClassIsOneClickAwayAndItsTabsStayInPlace) {
  Harness h(three_writes(), 1440, 900);
  EXPECT_FALSE(h.has("view:Both"));
  const auto tab_place = [&] { return h.app().gui().widgets.find("view:Ring").value().min.x; };
  const float before = tab_place();
  ASSERT_TRUE(h.click("view:Class"));
  EXPECT_EQ(words_in_pane(h, "###logs"), "");
  EXPECT_TRUE(h.has("node:n1") && h.has("quick.write"));
  EXPECT_EQ(h.words_over_words("###stage"), std::vector<std::string>{});
  EXPECT_EQ(tab_place(), before);
  h.key('R');
  EXPECT_NE(words_in_pane(h, "###logs"), "");
}

}  // namespace
}  // namespace ui
