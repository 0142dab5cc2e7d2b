// The mode Step, and what Watch offers by mouse.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>

#include "app/front_ends/window/common/action_names.h"
#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/stepping.h"
#include "app/front_ends/window/state/built_in_texts.h"
#include "app/simulation/session/run_scenario.h"
#include "storage/node_store.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

void step_example(Harness& h, const std::string& name) {
  ASSERT_TRUE(h.app().files().open_example(name + ".scenario"));
  h.frame();
  h.key('2', true);
  h.key(key::kEnd);
  h.settle();
}

void go_to_event(Harness& h, std::uint64_t event) {
  h.app().playback().go_to(session::AtEvent{event});
  h.settle();
}

void choose(Harness& h, std::initializer_list<const char*> widgets) {
  for (const char* widget : widgets) {
    h.frame(2);
    ASSERT_TRUE(h.click(widget)) << widget;
    h.settle();
  }
}

TEST(Step, StopsLeadToARefusalAndItsCode) {
  Harness h(started(), 1440, 900);
  step_example(h, "old-leader");
  choose(h, {"quick.session.previous_stop", "quick.session.previous_stop"});
  EXPECT_EQ(h.session().position().events, 513U);
  for (const char* text : {"append, from n3", "prevLogTerm", "waits for Save", "event 513 of 591"})
    EXPECT_TRUE(h.draws(text)) << text;
  EXPECT_EQ(h.app().part<Scripting>().current_line(), 20U);
  choose(h, {"step.rule:decides"});
  EXPECT_TRUE(h.draws("  return refuse_append(append);"));
  h.key(key::kF5);
  h.settle();
  EXPECT_TRUE(h.draws("Do entries conflict? Then remove them."));
  EXPECT_EQ(h.view().node({1})->log->entry({4})->term, raft::Term{2});
  choose(h, {"script:4"});
  EXPECT_EQ(h.view().leader, raft::NodeId{1});
  EXPECT_EQ(h.view().requests.size(), 0U);
}

TEST(Step, NextStopRunsOnAfterTheEndButOnlyToAHit) {
  Harness h(started(), 1440, 900);
  h.frame();
  h.key('U');
  choose(h, {"quick.session.next_stop"});
  EXPECT_EQ(h.state().notice, "No later stop was found");
  EXPECT_EQ(h.session().tip().events, 0U);
  choose(h, {"stop:leader", "quick.session.next_stop"});
  EXPECT_TRUE(h.draws("Has a majority granted its vote?"));
  h.key('1');
  h.app().perform(action::kNextAtNode);
  h.settle();
  EXPECT_EQ(h.app().part<Stepping>().account()->nodes.front().node, raft::NodeId{1});
}

TEST(Step, ATypedStopIsCompletedAndCounted) {
  Harness h(started(), 1440, 900);
  step_example(h, "old-leader");
  choose(h, {"script.stops", "stops.more"});
  h.type("role n1 = fo");
  h.key(key::kTab);
  h.frame(2);
  EXPECT_EQ(h.state().dialog.path, "role n1 = follower ");
  h.key(key::kEnter);
  h.settle();
  EXPECT_FALSE(h.state().playing);
  EXPECT_EQ(h.app().part<Stepping>().hits().count(step::kStopKinds, {}), 1U);
  choose(h, {"stop:0"});
  EXPECT_TRUE(h.session().breakpoints().empty());
}

TEST(Step, PlayingHaltsAtAStopOnlyInStep) {
  for (const Show mode : {Show::kStep, Show::kWatch}) {
    Harness h(started(), 1440, 900);
    step_example(h, "old-leader");
    go_to_event(h, 500);
    h.state().shown.open(mode);
    h.state().speed = 7;
    h.state().playing = true;
    h.frames_until(100, [&] { return !h.state().playing || h.session().position().events > 513; });
    EXPECT_EQ(h.session().position().events == 513 && !h.state().playing, mode == Show::kStep);
  }
}

TEST(Step, LessonsAndPuzzlesHideIt) {
  for (const char* folder : {"lessons", "assets/puzzles"}) {
    Harness h(started(), 1440, 900);
    step_example(h, "old-leader");
    std::string first;
    for (const auto& file : std::filesystem::directory_iterator(in_source_tree(folder))) {
      if (file.path().filename().string().starts_with("01-") &&
          !file.path().string().ends_with(".zh.md"))
        first = file.path();
    }
    ASSERT_TRUE(h.app().open_file(first)) << first;
    h.frame(3);
    EXPECT_FALSE(h.has("mode:Step") || h.has("script.stops") || h.draws("Input"));
    EXPECT_NE(h.app().why_off(action::kStepMode), "");
  }
}

TEST(Step, ATraceShowsItsLine) {
  Harness h(started(), 1440, 900);
  ASSERT_TRUE(h.app().open_file(in_source_tree("assets/own-raft.jsonl")));
  h.frame();
  choose(h, {"mode:Step", "script.stops"});
  EXPECT_TRUE(h.draws("What it reports"));
  EXPECT_FALSE(h.draws("Ready") || h.has("stops.more"));
  const auto view = [&]() -> const sim::ClusterView& { return h.app().playback().run().view(); };
  choose(h, {"stop:leader", "stop:violation", "stop:difference", "quick.session.previous_stop"});
  const raft::NodeId winner = h.app().part<Stepping>().node();
  const std::uint64_t line = view().position.events;
  EXPECT_EQ(view().node(winner)->role, sim::RoleName::kLeader);
  h.app().perform(action::kNextAtNode);
  h.settle();
  EXPECT_EQ(h.app().part<Stepping>().node(), winner);
  EXPECT_GT(view().position.events, line);
  go_to_event(h, line - 1);
  h.frame();
  h.state().playing = true;
  h.frames_until(500, [&] { return !h.state().playing; });
  EXPECT_EQ(view().position.events, line);
}

TEST(StepFits, TheAccountOfARefusal) {
  expect_fits_everywhere([] { return started(); },
                         [](Harness& h) {
                           step_example(h, "old-leader");
                           go_to_event(h, 513);
                           return std::string("###step");
                         });
}

TEST(Watch, TheSessionMenuHasTwelveItemsAndTheMovesInTime) {
  const auto rows = action_table();
  EXPECT_EQ(std::count_if(rows.begin(), rows.end(),
                          [](const ActionInfo& row) { return row.menu == Menu::kSession; }),
            12);
  Harness h(started(), 1440, 900);
  choose(h, {"menu:Session", "session.go_to", "session.tick"});
  ASSERT_TRUE(h.frames_until(100, [&] { return !h.state().playing; }));
  EXPECT_EQ(h.session().position().at, sim::Instant{1000});
}

TEST(Watch, EveryExampleIsOfferedAndPasses) {
  Harness h(started(), 1440, 900);
  EXPECT_EQ(example_files().size(), 12U);
  for (const files::Embedded& example : example_files()) {
    const std::string name(example.name);
    choose(h,
           {"menu:File", "file.examples", ("example:" + name.substr(0, name.find('.'))).c_str()});
    EXPECT_TRUE(h.app().title().starts_with(name + " · seed ")) << h.app().title();
    EXPECT_EQ(h.state().notice, "") << name;
    EXPECT_EQ(h.words_over_words(), std::vector<std::string>()) << name;
  }
}

TEST(Watch, ASnapshotAndARetryHaveMarksWithWords) {
  Harness h(started(), 1440, 900);
  ASSERT_TRUE(h.app().files().open_example("snapshot.scenario"));
  h.app().playback().go_to(session::AtEnd{});
  h.settle();
  for (const char* text : {"first write", "n4 crashes", "n2 compacts", "n2 sends snapshot",
                           "a snapshot up to 7 is being sent"})
    EXPECT_TRUE(h.draws(text)) << text;
  h.key(key::kPageUp);
  h.settle();
  h.frame(2);
  EXPECT_TRUE(h.draws("It has compacted the entries that it would have to send."));

  ASSERT_TRUE(h.app().files().open_example("client-retries.scenario"));
  h.frame(2);
  EXPECT_TRUE(h.draws("c1 tries again"));
  for (const session::Milestone& milestone : std::vector(h.session().milestones())) {
    if (milestone.kind == session::MilestoneKind::kRetry) go_to_event(h, milestone.at.events);
  }
  EXPECT_TRUE(h.draws("n1 did not answer in time."));
}

TEST(Watch, OptionsAreSetByMouse) {
  Harness h(started(), 1440, 900);
  choose(h, {"menu:Session", "session.options", "option.pre-vote", "option.election-tick:5",
             "option.heartbeat-tick:5"});
  EXPECT_TRUE(h.view().node({3})->options.pre_vote);
  EXPECT_EQ(h.view().node({3})->options.election_tick, 5U);
  EXPECT_EQ(h.view().node({3})->options.heartbeat_tick, 1U);
  EXPECT_NE(h.state().console.error, "");
  EXPECT_EQ(h.session().commands().size(), 2U);
}

TEST(Watch, ACaptionStaysText) {
  Harness h(started(), 1440, 900);
  choose(h, {"menu:Session", "session.caption"});
  h.type("a \"quote\" # crash n1");
  h.key(key::kEnter);
  h.frame(2);
  ASSERT_EQ(h.session().marks().size(), 1U);
  EXPECT_EQ(h.session().marks()[0].text, "a \"quote\" # crash n1");
}

TEST(Watch, TheDiskCountsAStallAmongItsFaults) {
  Harness h(with_leader(), 1920, 2000);
  choose(h, {"tab:Node"});
  EXPECT_FALSE(h.draws("Disk fault: sync-latency 0.1"));
  h.app().commands().run({"set sync-latency 50"});
  h.frame(2);
  EXPECT_TRUE(h.draws("Disk fault: sync-latency 50"));
}

TEST(Watch, AStartThatCannotOccurIsNamed) {
  Harness h(*session::run_scenario_text("boot n1 log=2,1\n", "drawn", {}).session, 1440, 900);
  h.frame(2);
  const std::string warning =
      "This start cannot occur in Raft. n1 has term 2 at index 1, and then term 1. The terms in a "
      "log never go down (§5.3).";
  EXPECT_TRUE(h.draws(warning));
  step_example(h, "old-leader");
  EXPECT_FALSE(h.draws(warning));
}

TEST(Watch, TheDiskShowsItsTablesAndSavesTheDatabase) {
  Harness h(with_leader(), 1920, 2000);
  choose(h, {"tab:Node"});
  EXPECT_TRUE(h.draws("no-op"));
  EXPECT_FALSE(h.draws("truncated_index"));
  choose(h, {"node.fold:sessions", "node.fold:snapshot_chunks", "node.fold:meta"});
  EXPECT_TRUE(h.draws("truncated_index"));
  choose(h, {"node.fold:meta", "node.fold:hard_state"});
  EXPECT_TRUE(h.draws("last_index"));
  EXPECT_FALSE(h.draws("truncated_index"));
  choose(h, {"disk.save"});
  const std::string path = testing::TempDir() + "saved-by-window.sqlite";
  std::filesystem::remove(path);
  h.replace(path);
  h.key(key::kEnter);
  h.frame(2);
  const auto bytes = storage::NodeStore::file_bytes(path);
  ASSERT_TRUE(bytes) << h.state().dialog.error;
  EXPECT_EQ(*bytes, *h.session().cluster().database(h.view().leader));
}

}  // namespace
}  // namespace ui
