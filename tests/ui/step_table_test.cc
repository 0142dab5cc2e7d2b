// Step's table in the window: what a step lights, its two signs, and the room that it shares.
#include <gmock/gmock.h>

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "app/explaining/explain/situation.h"
#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/presenting/for_desk/logs.h"
#include "app/presenting/stage.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr const char* kTableWrite =
    "nodes 3\nset sync-latency 1\ncampaign n1\nuntil leader n1 and converged\nput x 1\n"
    "until converged\ntick 1\n";

void show_in_step(Harness& h, const std::string& text, const session::Target& at) {
  ASSERT_TRUE(h.app().part<Scripting>().open({text, "table.scenario"}));
  h.app().part<Scripting>().finish();
  h.app().perform(action::kStepMode);
  h.settle();
  h.app().playback().go_to(at);
  h.settle();
}

// The texts of the table that stand below this heading, from top to bottom, without the marks.
std::string table_column(Harness& h, const std::string& heading) {
  const auto table = h.app().gui().widgets.find("logs");
  std::vector<Fonts::Drawn> texts = h.drawn();
  std::erase_if(texts, [&table](const Fonts::Drawn& one) {
    return !table || one.pane != "###stage" || one.top < table->min.y || one.top > table->max.y;
  });
  const auto head = std::find_if(texts.begin(), texts.end(),
                                 [&heading](const auto& one) { return one.text == heading; });
  if (head == texts.end()) return "no heading " + heading;
  const auto middle = [](const Fonts::Drawn& one) { return (one.left + one.right) / 2; };
  // The menu of views stands in the table's foot, beside the legend.
  const auto foot =
      std::find_if(texts.begin(), texts.end(), [](const auto& one) { return one.text == "Ring"; });
  std::string column;
  for (const Fonts::Drawn& one : texts) {
    if (foot != texts.end() && one.bottom > foot->top) continue;
    const bool is_value = one.text.find_first_of("=:+ ") == std::string::npos;
    if (one.top > head->bottom && std::abs(middle(one) - middle(*head)) < 20 && is_value)
      column += (column.empty() ? "" : " ") + one.text;
  }
  return column;
}

TEST(TableInStep, EachKindOfStepLightsAllThatItHasChanged) {
  Harness h(started(), 1280, 720);
  show_in_step(h, kTableWrite, session::AtEnd{});
  const auto after = [&h](const char* widget) {
    EXPECT_TRUE(h.click(widget));
    h.settle();
    return table_column(h, "last");
  };
  EXPECT_EQ(after("line_back"), "1 → 2 1 → 2 1 → 2") << "the line `until converged`";
  EXPECT_EQ(after("line_back"), "1 1 1") << "the line `put x 1`";
  const sim::Position put = h.session().position();
  EXPECT_EQ(after("tick"), "1 → 2 1 1");
  EXPECT_EQ(after("tick"), "2 1 → 2 1 → 2");
  h.app().playback().go_to(session::AtPosition{put});
  h.settle();
  for (int press = 0; press < 12 && h.view().nodes[0].last.value == 1; ++press) after("decision");
  EXPECT_EQ(table_column(h, "last"), "1 → 2 1 1");
  EXPECT_EQ(table_column(h, "stabled"), "1 1 1");
  const std::uint64_t appends = h.session().position().events;
  after("decision");
  EXPECT_THAT(table_column(h, "last"), testing::StartsWith("2 "));
  EXPECT_EQ(after("decision_back"), "1 → 2 1 1") << "a step back shows the same as a step forward";
  EXPECT_EQ(h.session().position().events, appends);
}

// Counts the shapes in the colour of the acting node's band and disc, and the arcs of a selection.
std::pair<int, int> signs_of_nodes(const scene::DisplayList& list) {
  const scene::Theme& t = scene::dark_theme();
  std::pair<int, int> signs;
  for (const scene::Shape& shape : list.shapes()) {
    signs.first += shape.paint.fill == t.select ? 1 : 0;
    signs.second += shape.kind == scene::ShapeKind::kPath && shape.paint.stroke == t.accent &&
                    shape.paint.round && shape.count > 3 && shape.paint.width >= 2 &&
                    shape.paint.width < 2.7F;
  }
  return signs;
}

TEST(TableInStep, TheActingNodeKeepsItsSignWhileAnotherIsSelected) {
  Harness h(started(), 1280, 720);
  show_in_step(h, kTableWrite, session::AtEvent{1});
  h.state().selected = scene::Target::of_node({2});
  h.frame(2);
  EXPECT_EQ(h.app().part<StepInWatch>().acting_node(), raft::NodeId{1});
  presenting::Stage stage;
  stage.show(h.session());
  const scene::RoughMeasure measure;
  const auto signs = [&](raft::NodeId selected) {
    scene::DisplayList list(measure);
    const scene::Pen pen{list, scene::dark_theme()};
    presenting::draw_logs(pen, stage.view(), stage.marks(),
                          {.box = {0, 0, 752, 210},
                           .density = picture::Density::kStep,
                           .selected = selected,
                           .acting = {1}});
    presenting::draw_ring(
        pen, stage,
        {.box = {0, 210, 752, 280},
         .selected = selected == raft::kNoNode ? scene::Target{} : scene::Target::of_node(selected),
         .acting = {1}});
    return signs_of_nodes(list);
  };
  EXPECT_EQ(signs({}).first, 2);
  EXPECT_EQ(signs({2}), std::pair(2, signs({}).second + 8));
}

TEST(TableInStep, WithNineNodesTheRingBecomesAButton) {
  Harness h(started(), 1280, 720);
  show_in_step(h, "nodes 9\ncampaign n1\nuntil converged\ntick 1\n", session::AtEnd{});
  EXPECT_EQ(table_column(h, "stabled"), "1 1 1 1 1 1 1 1 1");
  EXPECT_EQ(h.words_over_words("###stage"), std::vector<std::string>{});
  EXPECT_FALSE(h.has("node:n9"));
  ASSERT_TRUE(h.click("view.ring"));
  h.frame(2);
  EXPECT_TRUE(h.has("node:n9"));
  EXPECT_FALSE(h.draws("stabled"));
  ASSERT_TRUE(h.click("view.table"));
  h.frame(2);
  EXPECT_TRUE(h.draws("stabled"));
}

TEST(TableInStep, WhatATraceDoesNotReportIsADash) {
  Harness h(started(), 1280, 720);
  ASSERT_TRUE(h.app().open_file(in_source_tree("assets/own-raft.jsonl")));
  h.app().perform(action::kStepMode);
  h.app().playback().go_to(session::AtEnd{});
  h.settle();
  EXPECT_THAT(table_column(h, "first"), testing::MatchesRegex("(– )*–"));
  EXPECT_THAT(table_column(h, "last"), Not(HasSubstr("–")));
  EXPECT_FALSE(h.draws("probe"));
  EXPECT_EQ(h.words_over_words("###stage"), std::vector<std::string>{});
}

TEST(TableInStep, AnOwnCoreHasMatchAndNextButNoWordForItsSending) {
  session::RunOptions options;
  options.core = "python3 '" + in_source_tree("assets/cores/raft.py") + "'";
  Harness h(*session::run_scenario_text(kTableWrite, "test", options).session, 1280, 720);
  h.app().perform(action::kStepMode);
  h.settle();
  EXPECT_EQ(table_column(h, "stabled"), "2 2 2");
  EXPECT_TRUE(h.draws("match "));
  EXPECT_FALSE(h.draws("probe") || h.draws("replicate"));
  EXPECT_EQ(h.words_over_words("###stage"), std::vector<std::string>{});
}

void show_trace_at(Harness& h, std::uint64_t event) {
  ASSERT_TRUE(h.app().open_file(in_source_tree("assets/own-raft.jsonl")));
  h.app().perform(action::kStepMode);
  h.app().playback().go_to(session::AtEvent{event});
  h.settle();
}

// Clicks the table where the node's row meets this heading.
void click_cell(Harness& h, const std::string& node, const std::string& heading) {
  const auto table = h.app().gui().widgets.find("logs");
  ASSERT_TRUE(table);
  const std::vector<Fonts::Drawn> texts = h.drawn();
  const auto topmost = [&](const std::string& text) {
    Fonts::Drawn found{};
    for (const Fonts::Drawn& one : texts) {
      if (one.pane == "###stage" && one.text == text && one.top >= table->min.y &&
          (found.text.empty() || one.top < found.top))
        found = one;
    }
    return found;
  };
  // A vote is a node's name, too, but it stands further right.
  const auto row = std::find_if(texts.begin(), texts.end(), [&](const Fonts::Drawn& one) {
    return one.pane == "###stage" && one.text == node && one.top >= table->min.y &&
           one.right < topmost("role").left;
  });
  ASSERT_NE(row, texts.end());
  const Fonts::Drawn head = topmost(heading);
  h.click_at({(head.left + head.right) / 2, (row->top + row->bottom) / 2});
  h.settle();
}

TEST(TableInStep, ATraceCountsOnlyTheViolationsSoFar) {
  Harness h(started(), 1280, 720);
  show_trace_at(h, 80);
  EXPECT_TRUE(h.draws("1 check is violated"));
  show_trace_at(h, 87);
  EXPECT_TRUE(h.draws("3 checks are violated"));
}

TEST(TableInStep, AClickOnOneOfTwoEntriesWithOneIndexAndTermAsksAboutIt) {
  Harness h(started(), 1280, 720);
  show_trace_at(h, 87);
  click_cell(h, "n2", "3");
  const Asking::Open* const open = h.app().part<Asking>().open();
  ASSERT_TRUE(open != nullptr && open->answer);
  EXPECT_EQ(why::print(open->question), "log n2 3");
  EXPECT_THAT(why::text_of(*open->answer).english(), Not(HasSubstr("x=2")));
}

TEST(TableInStep, NoLaterEventHasLedToAValueAndNoTooltipCoversTheAnswer) {
  Harness h(started(), 1280, 1200);
  show_trace_at(h, 87);
  click_cell(h, "n2", "commit");
  const Asking::Open* const open = h.app().part<Asking>().open();
  ASSERT_TRUE(open != nullptr && open->answer);
  ASSERT_EQ(why::print(open->question), "commit n2");
  ASSERT_FALSE(open->answer->events.empty());
  EXPECT_EQ(open->answer->events.back().text.english(), "violation of vote-once");
  EXPECT_FALSE(h.draws("Violation of vote-once.") || h.draws("what led to it"));
  EXPECT_TRUE(!h.app().gui().tip || h.app().gui().tip->what.empty());
}

TEST(TableInStep, AnOwnCoresTimerThatStandsStillForetellsNothing) {
  const auto situation_with = [](const std::string& core) {
    session::RunOptions options;
    options.core = "python3 '" + in_source_tree("assets/cores/" + core) + "'";
    session::Session run =
        *session::run_scenario_text("nodes 3\ntick 3\n", "test", options).session;
    std::string all = why::text_of(*why::answer(run, {why::Asks::kNotLeader, {1}})).english();
    for (const words::Phrase& line : explain::situation_of(run.view()).next) all += line.english();
    return all;
  };
  EXPECT_THAT(situation_with("raft.py"), HasSubstr("times out in"));
  EXPECT_THAT(situation_with("skeleton.py"),
              testing::AllOf(HasSubstr("n1's election timer stands at 0 of"),
                             Not(HasSubstr("times out in")), Not(HasSubstr("ticks left"))));
}

}  // namespace
}  // namespace ui
