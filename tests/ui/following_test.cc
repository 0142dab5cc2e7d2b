// Stepping by decision, and following an entry, a request, an election or a snapshot.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

#include "app/explaining/step/tick.h"
#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

using Labels = std::vector<std::string>;

constexpr const char* kUpToWrite =
    "set apply-latency 1\nset sync-latency 1\ncampaign n1\nuntil leader n1 and converged\nput x "
    "1\n";
std::string one_write() { return std::string(kUpToWrite) + "until converged\n"; }
constexpr const char* kSnapshotRun =
    "nodes 3\nset log-gc-count 4\ncampaign n1\nuntil leader n1 and converged\ncrash n3\nput a 1\n"
    "put b 2\nput c 3\nput d 4\ntick 6\nrestart n3\nuntil converged\ntick 2\n";

void jump_to(Harness& h, const session::Target& target) {
  h.app().playback().go_to(target);
  h.settle();
}

void step_text(Harness& h, const std::string& text, const session::Target& at) {
  ASSERT_TRUE(h.app().part<Scripting>().open({text, "followed.scenario"}));
  h.app().part<Scripting>().finish();
  h.app().perform(action::kStepMode);
  h.settle();
  jump_to(h, at);
}

std::uint64_t event_after(Harness& h, int code, bool shift = false) {
  h.key(code, false, shift);
  h.settle();
  return h.app().playback().event();
}

Labels labels_of_way(Harness& h) {
  Labels labels;
  for (const auto& step : h.app().part<Following>().way().steps)
    labels.push_back(step.label.english());
  return labels;
}

void expect_keys_visit_all_decisions(Harness& h) {
  std::set<std::uint64_t> events;
  h.app().playback().decisions().each(
      {1, UINT64_MAX}, {}, [&](const decisions::Decision& one) { events.insert(one.id.event); });
  ASSERT_GT(events.size(), 20U);
  while (events.size() > 60) events.erase(*events.rbegin());
  jump_to(h, session::AtEvent{0});
  for (const std::uint64_t event : events) ASSERT_EQ(event_after(h, key::kRight), event);
  for (auto event = std::next(events.rbegin()); event != events.rend(); ++event)
    ASSERT_EQ(event_after(h, key::kLeft), *event);
  EXPECT_EQ(event_after(h, key::kRight, true), *events.begin() + 1);
  EXPECT_EQ(event_after(h, key::kLeft, true), *events.begin());
}

TEST(StepByDecision, RightAndLeftVisitTheEventsOfTheRecord) {
  Harness h(started(), 1280, 720);
  step_text(h, one_write(), session::AtEnd{});
  expect_keys_visit_all_decisions(h);
  ASSERT_TRUE(h.app().open_file(in_source_tree("assets/own-raft.jsonl")));
  h.app().perform(action::kStepMode);
  expect_keys_visit_all_decisions(h);
}

TEST(StepByDecision, ItRunsOnAfterTheEndButNotInVain) {
  Harness h(started(), 1280, 720);
  step_text(h, kUpToWrite, session::AtEnd{});
  EXPECT_EQ(event_after(h, key::kRight), 150U);
  EXPECT_TRUE(h.draws("Follow entry 2"));
  for (int i = 0; i < 40; ++i) event_after(h, key::kRight);
  EXPECT_EQ(h.session().tip().events, 263U) << "the last node applies the entry there";
  EXPECT_EQ(h.state().notice, "No further step comes in the next 100 ticks");
}

TEST(StepByDecision, NoStepChangesTheTab) {
  Harness h(started(), 1280, 720);
  step_text(h, one_write(), session::AtEvent{150});
  for (const StepTab tab : {StepTab::kNode, StepTab::kResult, StepTab::kTick, StepTab::kEvent}) {
    jump_to(h, session::AtEvent{150});
    h.state().own<StepState>().tab = tab;
    for (const char* step : {"decision", "decision_back", "event", "event_back", "tick",
                             "tick_back", "line_back", "line", "quick.session.previous_stop"}) {
      ASSERT_TRUE(h.click(step)) << step;
      h.settle();
      EXPECT_EQ(h.state().own<StepState>().tab, tab) << step;
    }
    // The stage tells the step, whatever the tab is.
    jump_to(h, session::AtEvent{150});
    event_after(h, key::kRight);
    EXPECT_EQ(h.state().headliner.first_line(), "n3 appends entry 2");
    event_after(h, 'T');
    EXPECT_NE(h.app().part<Stepping>().tick_on_stage(), nullptr);
  }
}

TEST(Following, AWriteTakesFivePressesFromItsAppendToItsAnswer) {
  Harness h(started(), 1280, 720);
  step_text(h, one_write(), session::AtEvent{150});
  ASSERT_TRUE(h.click("follow"));
  h.settle();
  // n3 is the first to append, but n4's copy makes the majority.
  EXPECT_EQ(labels_of_way(h), (Labels{"c1 asks", "n1 appends", "n4 appends", "n4 saves",
                                      "n1 commits", "n1 applies", "c1 is answered"}));
  EXPECT_TRUE(h.draws("Following entry 2") && h.draws(", step 2 of 7"));
  EXPECT_EQ(h.app().part<StepInWatch>().followed_index(), 2U);
  EXPECT_EQ(h.app().playback().readings().tape.input.numbers.moments.size(), 7U);
  for (const std::uint64_t event : {167U, 205U, 213U, 244U, 257U, 257U})
    EXPECT_EQ(event_after(h, key::kRight), event);
  EXPECT_EQ(h.view().requests[0].outcome, sim::Outcome::kOk);
  EXPECT_EQ(h.words_over_words(), Labels());
  EXPECT_EQ(event_after(h, key::kLeft), 244U);
  ASSERT_TRUE(h.click("follow.step:3"));
  h.settle();
  EXPECT_EQ(event_after(h, key::kRight, true), 168U);
  EXPECT_TRUE(h.draws(", after step 3"));
}

TEST(Following, EscClosesTheQuestionFirst) {
  Harness h(started(), 1280, 720);
  step_text(h, one_write(), session::AtEvent{213});
  h.app().commands().run({"follow r1", "why commit n1"});
  h.settle();
  ASSERT_NE(h.app().part<Asking>().open(), nullptr);
  event_after(h, key::kEscape);
  EXPECT_EQ(h.app().part<Asking>().open(), nullptr);
  EXPECT_TRUE(h.draws("Following request r1"));
  event_after(h, key::kEscape);
  EXPECT_FALSE(h.has("follow.step:1"));
  EXPECT_EQ(h.app().part<StepInWatch>().followed_index(), 0U);
}

TEST(Following, AThreadThatHasNotEndedRunsOn) {
  Harness h(started(), 1280, 720);
  step_text(h, kUpToWrite, session::AtEnd{});
  ASSERT_TRUE(h.right_click("client:c1") && h.click("menu.follow"));
  h.settle();
  EXPECT_TRUE(h.draws(", step 1 of 1 so far"));
  for (int i = 0; i < 8; ++i) event_after(h, key::kRight);
  EXPECT_TRUE(h.draws(", step 7 of 7"));
  EXPECT_EQ(h.session().tip().events, 257U);
}

TEST(Following, ItOutlastsAnEditAndABranchButNoOtherRun) {
  Harness h(started(), 1280, 720);
  step_text(h, one_write(), session::AtEvent{150});
  h.app().perform(action::kFollow);
  Scripting& scripting = h.app().part<Scripting>();
  const auto edit = [&](const std::string& from, const std::string& to) {
    scripting.type(scripting.text().find(from), from.size(), to);
    scripting.catch_up();
    scripting.finish();
    h.settle();
  };
  edit("put x 1", "tick 1");
  EXPECT_TRUE(h.draws("Following entry 2"));
  EXPECT_EQ(labels_of_way(h), Labels());
  EXPECT_TRUE(h.draws("No node has appended entry 2; the latest one is entry 1."));
  edit("tick 1", "crash n4\nput x 1");
  ASSERT_EQ(labels_of_way(h).size(), 8U);
  EXPECT_THAT(labels_of_way(h), testing::Contains("lost on the way to n4"));
  for (const std::string& label : labels_of_way(h)) EXPECT_FALSE(label.starts_with("n4")) << label;
  ASSERT_TRUE(h.click("follow.step:2"));
  h.settle();
  ASSERT_TRUE(h.session().act(sim::Crash{{1}}));
  h.settle();
  EXPECT_FALSE(h.app().part<Following>().way().has_ended);
  step_text(h, one_write(), session::AtEvent{150});
  EXPECT_FALSE(h.app().part<Following>().thread());
}

TEST(Following, AnElectionAndASnapshotAreOfferedAtTheirDecisions) {
  Harness h(started(), 1280, 720);
  step_text(h, one_write(), session::AtEvent{11});
  EXPECT_TRUE(h.draws("Follow the election"));
  ASSERT_TRUE(h.click("follow"));
  EXPECT_EQ(labels_of_way(h), (Labels{"n1 asks for votes in term 1", "n2 votes yes", "n4 votes yes",
                                      "n3 votes yes", "n5 votes yes", "n1 wins"}));
  step_text(h, kSnapshotRun, session::AtEvent{254});
  EXPECT_TRUE(h.draws("Follow the snapshot"));
  ASSERT_TRUE(h.click("follow"));
  EXPECT_EQ(labels_of_way(h), (Labels{"n1 makes it", "made", "n1 sends it", "n3 receives it",
                                      "n3 installs", "n3 saves"}));
}

TEST(Following, WhatDoesNotExistIsNamed) {
  Harness h(started(), 1280, 720);
  step_text(h, one_write(), session::AtEnd{});
  h.app().commands().run({"follow r7"});
  EXPECT_NE(h.state().notice.find("there is no request r7"), std::string::npos) << h.state().notice;
  EXPECT_FALSE(h.app().part<Following>().thread());
}

TEST(StepFits, TheHeadAndTheBarWhileFollowing) {
  for (const char* pane : {"###stage", "###time"}) {
    expect_fits_everywhere([] { return started(); },
                           [pane](Harness& h) {
                             step_text(h, one_write(), session::AtEvent{167});
                             h.app().perform(action::kFollow);
                             return std::string(pane);
                           });
  }
}

TEST(Console, ASlashBeforeACommandIsIgnored) {
  Harness h(with_leader(), 1280, 720);
  ASSERT_TRUE(h.click("console"));
  for (const char* line : {"put x 1", "/put y 2"}) {
    h.type(line);
    h.key(key::kEnter);
    h.frame(3);
  }
  EXPECT_EQ(h.state().console.error, "");
  EXPECT_EQ(h.view().requests.size(), 2U);
}

TEST(Following, TwoEntriesWithOneIndexAndTermHaveAWayEach) {
  Harness h(started(), 1280, 720);
  ASSERT_TRUE(h.app().open_file(in_source_tree("assets/own-raft.jsonl")));
  h.app().perform(action::kStepMode);
  h.app().commands().run({"follow 3"});
  h.settle();
  EXPECT_EQ(labels_of_way(h), (Labels{"n1 appends", "n3 appends"}));
  event_after(h, key::kEscape);
  jump_to(h, session::AtEvent{68});
  ASSERT_TRUE(h.click("follow"));
  h.settle();
  EXPECT_EQ(labels_of_way(h), Labels{"n2 appends"});
}

TEST(Following, DotsStandForTheStepsWithoutRoom) {
  const auto dots_at = [](float width) {
    Harness h(started(), width, 720);
    step_text(h, one_write(), session::AtEvent{150});
    h.app().perform(action::kFollow);
    h.settle();
    EXPECT_NE(h.has("follow.step:7"), h.draws("…")) << width;
    return h.draws("…");
  };
  EXPECT_TRUE(dots_at(380));
  EXPECT_FALSE(dots_at(1280));
}

TEST(StepByDecision, AWaitOrALossThatEachTickRepeatsIsOneStop) {
  for (const std::string fault :
       {"change -n1\nuntil leader any and not leader n1\ntick 4\n", "crash n3\n"}) {
    Harness h(started(), 1280, 720);
    step_text(h,
              "nodes 3\ncampaign n1\nuntil leader n1 and converged\n" + fault +
                  "bookmark \"here\"\ntick 60\nput x 1\n",
              session::AtBookmark{"here"});
    const std::uint64_t start = h.app().playback().event(), put = h.session().tip().events;
    std::vector<std::uint64_t> stops;
    while (stops.size() < 9 && event_after(h, key::kRight) < put)
      stops.push_back(h.app().playback().event());
    // The removed node's first wait lies before the bookmark, and the first lost heartbeat after
    // it.
    ASSERT_EQ(stops.size(), fault.starts_with("crash") ? 1U : 0U) << fault;
    for (auto stop = stops.rbegin(); stop != stops.rend(); ++stop)
      EXPECT_EQ(event_after(h, key::kLeft), *stop);
    EXPECT_LE(event_after(h, key::kLeft), start);
  }
}

TEST(SavingARecording, WarnsOfTheTextAlsoInAnotherBranch) {
  Harness h(started(), 1280, 720);
  step_text(h, one_write(), session::AtEvent{150});
  h.app().perform(action::kWatchMode);
  h.settle();
  h.app().commands().run({"crash n4"});
  h.settle();
  ASSERT_FALSE(h.app().part<Scripting>().is_scenario());
  h.app().perform(action::kSaveRecording);
  h.frame(3);
  std::string texts;
  for (const Fonts::Drawn& one : h.drawn()) texts += one.text + " ";
  EXPECT_THAT(texts, testing::HasSubstr("not the scenario's text with its until and expect"));
}

}  // namespace
}  // namespace ui
