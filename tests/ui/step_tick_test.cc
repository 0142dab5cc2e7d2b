// Debugging tick by tick: the tab Tick, Step's bar, and the stops in the gutter.
#include <gtest/gtest.h>

#include <initializer_list>
#include <string>
#include <vector>

#include "app/explaining/step/tick.h"
#include "app/front_ends/window/common/action_names.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/step/stepping.h"
#include "tests/script/wrong_belief.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

void ask_of_line(Harness& h, InScript::What what, std::uint64_t line) {
  h.app().part<Scripting>().carry_out({what, line});
  h.settle();
}

void step_lost_write(Harness& h, std::uint64_t line) {
  ASSERT_TRUE(h.app().part<Scripting>().open({wrong_belief(), "wrong.scenario"}));
  h.app().part<Scripting>().finish();
  h.app().perform(action::kStepMode);
  h.settle();
  ask_of_line(h, InScript::What::kGoToLine, line);
  h.state().own<StepState>().tab = StepTab::kTick;
}

void press_in_step(Harness& h, int code, bool shift = false) {
  h.key(code, false, shift);
  h.settle();
}

void click_in_step(Harness& h, const std::string& widget) {
  ASSERT_TRUE(h.click(widget)) << widget;
  h.settle();
}

void expect_step_draws(Harness& h, std::initializer_list<const char*> texts) {
  for (const char* text : texts) EXPECT_TRUE(h.draws(text)) << text;
}

TEST(StepTick, TwoTicksDeposeTheLeaderAndRemoveItsWrite) {
  Harness h(started(), 1440, 900);
  step_lost_write(h, 9);
  expect_step_draws(h, {"Insert before line 10", "line 7: links cut", "line 12 fails"});
  press_in_step(h, 'T');
  EXPECT_EQ(h.state().headliner.first_line(), "n1 steps down");
  press_in_step(h, 'T');
  expect_step_draws(h, {"n1 and n2 remove x=2", "36.313 → 37.313", "n3, n4 and n5 did not change.",
                        "Every store still has x=1.", "6 of 29", "n3 sends its entry 3 to n2",
                        "a stop", "23 other events changed none of this", "event 589 of 596",
                        "Insert at 37.313", "this tick"});
  EXPECT_EQ(h.words_over_words(), std::vector<std::string>());
  press_in_step(h, key::kDown);
  expect_step_draws(h, {"n1 steps down", "35.313 → 36.313", "the command heal"});
}

TEST(StepTick, ATickAcrossAFailingLineNamesThatLine) {
  Harness h(started(), 1440, 900);
  ASSERT_TRUE(h.app().part<Scripting>().open(
      {"nodes 3\ncampaign n1\nuntil leader n1\nexpect leader n2\n", "fails.scenario"}));
  h.app().part<Scripting>().finish();
  h.app().perform(action::kStepMode);
  h.settle();
  h.app().playback().go_to(session::AtEvent{h.session().tip().events - 1});
  h.settle();
  h.state().own<StepState>().tab = StepTab::kTick;
  press_in_step(h, 'T');
  EXPECT_TRUE(h.has("tick.line:0"));
  int named = 0;
  for (const Fonts::Drawn& one : h.drawn()) {
    EXPECT_EQ(one.text.find("line 0"), std::string::npos);
    named += one.pane.find("step_tick") != std::string::npos && one.text == "line 4 fails";
  }
  EXPECT_EQ(named, 1);
}

TEST(StepTick, AnEventOpensAndTheTabKeepsItsTick) {
  Harness h(started(), 1440, 900);
  step_lost_write(h, 10);
  press_in_step(h, 'T');
  press_in_step(h, 'T');
  const step::TickAccount tick = *h.app().part<Stepping>().tick();
  std::string last;
  for (const step::TickEvent& event : tick.events) {
    if (event.matters) last = event.text.english();
    if (!event.in_headline) continue;
    click_in_step(h, "tick.event:" + std::to_string(event.at.events));
    EXPECT_EQ(h.session().position(), event.at);
    expect_step_draws(h, {"Do entries conflict? Then remove them."});
    click_in_step(h, "step.tab:Tick");
    expect_step_draws(h, {"36.313 → 37.313"});
  }
  EXPECT_EQ(last, "n1 stores entry 3, applies entry 3, and refuses the write of line 8");
  click_in_step(h, "tick.end");
  EXPECT_EQ(h.session().position(), tick.to);
}

TEST(StepTick, ATickLeavesOutWhatRanBeforeTheKeyAndMergesEqualRows) {
  Harness h(started(), 1440, 900);
  step_lost_write(h, 3);
  const sim::Position start = h.session().position();
  press_in_step(h, 'T');
  EXPECT_EQ(h.app().part<Stepping>().tick()->from, start);
  expect_step_draws(h, {"likewise n3 n4 n5"});
  EXPECT_FALSE(h.draws("n1 did not change.")) << "it has got two votes";
}

TEST(StepTick, AClickOnANodeOpensItsPage) {
  Harness h(started(), 1440, 900);
  step_lost_write(h, 9);
  for (const char* view : {"view:Ring", "view:Class"}) {
    h.state().selected = {};
    press_in_step(h, 'T');
    click_in_step(h, "step.tab:Tick");
    click_in_step(h, "view.menu");
    click_in_step(h, view);
    EXPECT_FALSE(h.has("node.fold:log"));
    click_in_step(h, "node:n2");
    EXPECT_TRUE(h.has("node.fold:log")) << view;
  }
}

TEST(StepTick, LinesGoBackAndForthAndEndAtTheResult) {
  Harness h(started(), 1440, 900);
  step_lost_write(h, 6);
  const auto end_of = [&h](std::size_t line) {
    return *h.app().part<Scripting>().line(line).run->to;
  };
  for (std::size_t line = 7; line <= 11; ++line) {
    press_in_step(h, key::kF10);
    EXPECT_EQ(h.session().position(), end_of(line));
  }
  EXPECT_EQ(h.state().own<StepState>().tab, StepTab::kResult);
  EXPECT_NE(h.state().headliner.headline().topic, explain::HeadlineTopic::kFailure);
  press_in_step(h, key::kF10);
  expect_step_draws(h, {"No later line has run"});
  press_in_step(h, key::kF10, true);
  EXPECT_EQ(h.session().position(), end_of(10));
  click_in_step(h, "line_back");
  EXPECT_EQ(h.session().position(), end_of(9));
}

TEST(StepTick, StopsInTheGutterHaltPlayingAndNextStopButNoTick) {
  Harness h(started(), 1440, 900);
  step_lost_write(h, 5);
  h.state().own<StepState>().stops.kinds.reset();
  h.state().own<StepState>().chose_stops = true;
  const auto start_of = [&h](std::size_t line) {
    return *h.app().part<Scripting>().line(line).run->from;
  };
  // Line 8 begins between two commands of one instant.
  for (const std::size_t line : {8U, 10U}) {
    ask_of_line(h, InScript::What::kToggleStop, line);
    h.state().speed = 11;
    h.state().playing = true;
    ASSERT_TRUE(h.frames_until(400, [&] { return !h.state().playing; }));
    EXPECT_EQ(h.session().position(), start_of(line));
    EXPECT_EQ(h.state().notice, "stopped: before line " + std::to_string(line));
  }
  click_in_step(h, "quick.session.previous_stop");
  EXPECT_EQ(h.session().position(), start_of(8));
  press_in_step(h, key::kF5);
  EXPECT_EQ(h.session().position(), start_of(10));
  h.app().playback().go_to(session::AtTick{{35000}});
  h.settle();
  press_in_step(h, 'T');
  EXPECT_EQ(h.session().position().at, sim::Instant{36000});
  click_in_step(h, "tick.line:10");
  EXPECT_EQ(h.session().position(), start_of(10));
}

TEST(StepTick, ATraceGoesBackByTicksAndNamesWhatItLacks) {
  Harness h(started(), 1440, 900);
  ASSERT_TRUE(h.app().open_file(in_source_tree("assets/own-raft.jsonl")));
  h.app().perform(action::kStepMode);
  h.settle();
  const sim::Instant end = h.app().view().position.at;
  press_in_step(h, key::kDown);
  const step::TickAccount* const tick = h.app().part<Stepping>().tick_on_stage();
  ASSERT_NE(tick, nullptr);
  EXPECT_EQ(tick->to.at + sim::ticks(1), end);
  EXPECT_TRUE(tick->remarks.back().english().starts_with("not reported"));
  EXPECT_FALSE(h.has("quick.write"));
  press_in_step(h, key::kHome);
  expect_step_draws(h, {"3 violated later"});
  press_in_step(h, key::kF10);
  EXPECT_EQ(h.app().view().node({3})->state, sim::NodeState::kDown);
  ask_of_line(h, InScript::What::kToggleStop, 2);
  h.state().speed = 9;
  h.state().playing = true;
  ASSERT_TRUE(h.frames_until(200, [&] { return !h.state().playing; }));
  EXPECT_EQ(h.state().notice, "stopped: before line 2");
}

TEST(StepTick, TheBarResumesAPausedNode) {
  for (const Action mode : {action::kWatchMode, action::kStepMode}) {
    Harness h(with_leader(), 1280, 720);
    h.app().commands().run({"pause n2"});
    h.app().perform(mode);
    h.settle();
    click_in_step(h, "quick.restart.more");
    click_in_step(h, "resume:n2");
    EXPECT_EQ(h.view().node({2})->state, sim::NodeState::kUp);
    EXPECT_FALSE(h.enabled("quick.restart.more"));
  }
}

TEST(StepFits, TheAccountOfATick) {
  expect_fits_everywhere([] { return started(); },
                         [](Harness& h) {
                           step_lost_write(h, 9);
                           h.app().perform(action::kOneTick);
                           h.settle();
                           return std::string("###step_tick");
                         });
}

TEST(Watch, TPlaysOneTickAndASecondPressAddsOne) {
  Harness h(with_leader(), 1280, 720);
  const sim::Instant start = h.session().position().at;
  h.frame();
  h.key('T');
  h.frame(10);
  EXPECT_GT(h.session().position().at, start);
  EXPECT_LT(h.session().position().at, start + sim::Duration{500});
  h.key('T');
  ASSERT_TRUE(h.frames_until(100, [&] { return !h.state().playing; }));
  EXPECT_EQ(h.session().position().at, start + sim::ticks(2));
}

}  // namespace
}  // namespace ui
