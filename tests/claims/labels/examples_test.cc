// Small runs in which a label is easy to get wrong, with the right words.
#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "app/explaining/explain/crash_forecast.h"
#include "app/explaining/why/answer.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/presenting/for_class/step_picture.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/claims/runs.h"
#include "tests/ui/harness.h"

namespace claims {
namespace {

using testing::HasSubstr;

session::Session example_run(const std::string& rest, const std::string& core = "") {
  session::RunOptions options;
  options.core = core;
  return *session::run_scenario_text(
              "network perfect\ncampaign n1\nuntil leader n1 and converged\ntick 2\n" + rest,
              "example", options)
              .session;
}

std::string example_pane(ui::Harness& window, const std::string& pane) {
  window.state().page = ui::Page::kNode;
  window.state().own<ui::WatchState>().node_page.unfolded = {"disk"};
  window.state().selected = scene::Target::of_node({2});
  window.frame(2);
  std::string text;
  for (const ui::Fonts::Drawn& one : window.drawn()) {
    if (one.pane == "###" + pane) text += one.text + " ";
  }
  return text;
}

std::string pane_after(const std::string& pane, const std::string& rest) {
  ui::Harness window(example_run(rest));
  return example_pane(window, pane);
}

TEST(LabelExamples, ACrashKeepsTheKeysThatWereApplied) {
  EXPECT_THAT(pane_after("node", "put x 1\ntick 20\n"),
              HasSubstr("entries 1 to 2 and the keys as entry 2 left them rebuilds"));
}

TEST(LabelExamples, ACrashKeepsNothingThatADiskHasLiedAbout) {
  for (const std::string repair : {"", "disk n2 ok\n"}) {
    EXPECT_THAT(pane_after("node", "disk n2 lie\nput x 1\ntick 20\n" + repair),
                testing::AllOf(HasSubstr("as entry 1 left them"),
                               HasSubstr("loses its log from entry 2 on")));
  }
}

TEST(LabelExamples, NothingIsDurableOnALostDisk) {
  EXPECT_THAT(pane_after("node", "crash n2 lose=disk\n"), HasSubstr("last entry lost no file"));
}

TEST(LabelExamples, ALyingDiskOnlyConfirms) {
  const std::string pane = pane_after("node", "disk n2 lie\nput x 1\ntick 9\n");
  EXPECT_THAT(pane, HasSubstr("confirmed to entry 2"));
  EXPECT_EQ(pane.find("all synced"), std::string::npos);
}

TEST(LabelExamples, ACrashShowsRot) {
  EXPECT_THAT(pane_after("node", "put x 1\ntick 9\ndisk n2 rot log 2\n"),
              HasSubstr("find its database damaged"));
}

TEST(LabelExamples, WhatACrashKeepsOfAnOwnCoreIsNotKnown) {
  const session::Session run = example_run("", planted_core("none"));
  EXPECT_FALSE(explain::crash_forecast(run.cluster(), {2}));
}

TEST(LabelExamples, AnIslandSaysWhoLacksTheMajority) {
  const std::string cuts = "partition {n1 n2 n3 n4}\ncut *->n1\n";
  EXPECT_THAT(pane_after("stage", cuts), HasSubstr("no majority for n1"));
  EXPECT_THAT(pane_after("stage", cuts + "crash n2\n"), testing::Not(HasSubstr("for n1")));
}

TEST(LabelExamples, ASilentLeaderOfATraceIsNotShownAsALiveOne) {
  const std::string path = std::filesystem::path(testing::TempDir()) / "silent_leader.jsonl";
  std::ofstream(path) << R"({"tick":1,"node":1,"kind":"role","term":1,"role":"leader"}
{"tick":2,"node":3,"kind":"role","term":1,"role":"follower"}
{"tick":30,"node":2,"kind":"role","term":2,"role":"candidate"}
)";
  ui::Harness window(ui::started());
  ASSERT_TRUE(window.app().open_file(path));
  ASSERT_TRUE(window.app().playback().run().go_to(session::AtEnd{}));
  EXPECT_THAT(example_pane(window, "header"), HasSubstr("silent leader n1"));
  EXPECT_THAT(example_pane(window, "stage"), HasSubstr("silent leader"));
}

TEST(LabelExamples, TheHeadersCommitStays) {
  for (const std::string stop : {"pause n1\n", "crash n1\n", "crash n1\nrestart n1\n"})
    EXPECT_THAT(pane_after("header", "put x 1\nuntil commit n1 = 2\n" + stop),
                HasSubstr(stop.starts_with("crash") ? "commit before crash 2 " : "commit 2 "))
        << stop;
}

TEST(LabelExamples, TheHeadersCommitStaysInATraceWithoutLogs) {
  const std::string path = std::filesystem::path(testing::TempDir()) / "commit_stays.jsonl";
  std::ofstream(path) << R"({"tick":1,"node":1,"kind":"role","term":1,"role":"leader"}
{"tick":2,"node":1,"kind":"commit","term":1,"commit":7}
{"tick":3,"node":2,"kind":"commit","term":1,"commit":5}
{"tick":4,"node":1,"kind":"crash","term":1}
{"tick":5,"node":1,"kind":"restart","term":1,"commit":0}
)";
  ui::Harness window(ui::started());
  ASSERT_TRUE(window.app().open_file(path));
  ui::Run& trace = window.app().playback().run();
  ASSERT_TRUE(trace.go_to(session::AtEnd{}));
  EXPECT_THAT(example_pane(window, "header"), HasSubstr("commit before crash 7 "));
  ASSERT_TRUE(trace.go_to(session::AtEvent{1}));
  EXPECT_THAT(example_pane(window, "header"), HasSubstr("commit – "));
}

TEST(LabelExamples, AnAnswerAndItsPictureNameTheSameLink) {
  session::Session run = example_run("partition {n1 n2} {n3 n4 n5}\nput x 1 via n1\ntick 4\n");
  const why::Answer answer = *why::answer(run, *why::parse_question("not committed 2"));
  presenting::Stage stage;
  stage.show(run);
  const presenting::MarkedMessage marked = presenting::message_of_answer(stage, answer);
  EXPECT_THAT(why::text_of(answer).english(), HasSubstr("The link from n1 to n3 is cut"));
  EXPECT_EQ(words::names({marked.from, marked.to}), "n1 n3");
}

}  // namespace
}  // namespace claims
