// The tab Decision: its cards, its code and the Ready's cycle.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "app/front_ends/window/common/action_names.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

constexpr const char* kSlowlySavedWrite =
    "nodes 3\nnetwork perfect\nset sync-latency 1\ncampaign n1\nuntil leader n1 and converged\n"
    "tick 3\nput x 1 via n1\n";

session::Session bookmarked_run(const std::string& lines) {
  return *session::run_scenario_text(lines + "\nbookmark \"here\"\ntick 5\n", "test", {}).session;
}

void step_at_bookmark(Harness& h) {
  h.app().perform(action::kStepMode);
  h.app().playback().go_to(session::AtBookmark{"here"});
  h.settle();
  h.state().own<StepState>().show(StepTab::kEvent);
  h.frame(2);
}

void click_and_settle(Harness& h, const std::string& widget) {
  ASSERT_TRUE(h.click(widget)) << widget;
  h.settle();
  h.frame(2);
}

// Returns the texts of a frame in their order, with a space after each.
std::string joined_texts(Harness& h) {
  std::string all;
  for (const Fonts::Drawn& one : h.drawn()) all += one.text + " ";
  return all;
}

TEST(StepDecision, AStageLeadsToItsMomentAndBack) {
  Harness h(bookmarked_run(std::string(kSlowlySavedWrite) + "until last n2 = 2"), 1280, 720);
  step_at_bookmark(h);
  const sim::Position appends = h.session().position();
  for (const char* text : {"writing", "log: row 2 added", "waits for Save", "stabled 1 → 2"})
    EXPECT_TRUE(h.draws(text)) << text;
  EXPECT_FALSE(h.draws("BEGIN IMMEDIATE;"));
  click_and_settle(h, "step.sql:0");
  EXPECT_TRUE(h.draws("BEGIN IMMEDIATE;"));
  click_and_settle(h, "step.sql:0");
  click_and_settle(h, "step.ready:0:Save");
  EXPECT_EQ(h.view().node({2})->durable, raft::Index{2});
  EXPECT_FALSE(h.draws("writing"));
  click_and_settle(h, "step.ready:0");
  EXPECT_EQ(h.session().position(), appends);
}

TEST(StepDecision, TheCodeStaysOpenDuringStepsAndOpensACalledFunction) {
  Harness h(bookmarked_run(std::string(kSlowlySavedWrite) + "until last n2 = 2"), 1600, 900);
  step_at_bookmark(h);
  EXPECT_FALSE(h.draws("taken"));
  click_and_settle(h, "step.rule:decides");
  for (const char* text : {"Raft::handle_append", "entry 2 > last 1", "taken"})
    EXPECT_TRUE(h.draws(text)) << text;
  EXPECT_EQ(h.state().dialog.open, Dialog::kNone);
  click_and_settle(h, "step.rule:decides:4:append_from_leader");
  EXPECT_TRUE(h.draws("Raft::append_from_leader"));
  h.app().playback().go_to(session::AtEvent{h.session().position().events + 1});
  h.settle();
  h.frame(2);
  ASSERT_EQ(h.app().part<Stepping>().node(), raft::NodeId{3});
  EXPECT_TRUE(h.draws("Raft::append_from_leader"));
}

TEST(StepDecision, AStepToAShorterAccountDoesNotScroll) {
  Harness h(bookmarked_run(std::string(kSlowlySavedWrite) + "until last n2 = 2"), 1280, 720);
  step_at_bookmark(h);
  click_and_settle(h, "step.rule:decides");
  const auto top_of_input = [&h] {
    const std::vector<Fonts::Drawn> all = h.drawn();
    const auto found = std::find_if(all.begin(), all.end(),
                                    [](const Fonts::Drawn& one) { return one.text == "Input"; });
    return found == all.end() ? -1 : found->top;
  };
  const float unscrolled = top_of_input();
  h.wheel("step.rule:decides", -1);
  h.frame(2);
  const float scrolled = top_of_input();
  ASSERT_NE(scrolled, unscrolled);
  h.app().playback().go_to(session::AtEvent{5});
  h.settle();
  h.frame(2);
  EXPECT_EQ(top_of_input(), scrolled);
}

TEST(StepDecision, ACommitWithFourDigitIndexesIsReadableInASmallWindow) {
  Harness h(bookmarked_run(
                "nodes 5\nnetwork perfect\ncampaign n1\nuntil leader n1\nclients 20 think=1..2\n"
                "until commit n1 >= 1200"),
            1280, 720);
  step_at_bookmark(h);
  click_and_settle(h, "step.rule:others");
  const std::string all = joined_texts(h);
  const step::NodeAccount& node = *h.app().part<Stepping>().shown_part();
  ASSERT_TRUE(std::any_of(node.rules.begin(), node.rules.end(), [](const step::CheckedRule& rule) {
    return rule.info == &step::info_of(raft::Rule::kOwnTerm);
  }));
  std::size_t words = 0, rows = 0;
  for (const step::CheckedRule& rule : node.rules) {
    if (!rule.is_decision()) continue;
    for (const std::string& text : {rule.text().english(), rule.values.sentence.english()}) {
      EXPECT_NE(all.find(text), std::string::npos) << text;
      words += static_cast<std::size_t>(std::count(text.begin(), text.end(), ' '));
      for (const Fonts::Drawn& one : h.drawn())
        rows += one.text.size() > 5 && text.find(one.text) != std::string::npos ? 1 : 0;
    }
  }
  EXPECT_GT(words, 2 * rows);
  EXPECT_EQ(h.words_over_words("###step"), std::vector<std::string>());
}

TEST(StepDecision, OpenCodeAndACycleFitEverywhere) {
  expect_fits_everywhere(
      [] { return bookmarked_run(std::string(kSlowlySavedWrite) + "until last n1 = 2"); },
      [](Harness& h) {
        step_at_bookmark(h);
        StepState& state = h.state().own<StepState>();
        state.open_code = {"decides", "Raft::acknowledge"};
        state.sql_open = state.rules_open = true;
        return std::string("###step");
      });
}

TEST(StepDecision, ACommitShowsTheMajorityThatHasLedToIt) {
  Harness h(bookmarked_run(std::string(kSlowlySavedWrite) + "until commit n1 = 2"), 1280, 720);
  step_at_bookmark(h);
  EXPECT_NE(joined_texts(h).find("Does a majority hold an uncommitted entry?"), std::string::npos);
}

TEST(StepDecision, ChangesHaveTheNamesOfTheTableInBothLanguages) {
  using step::Value;
  const step::ShownChange first = step::on_screen(
      step::Change{"snapshot", Value::of(raft::Index{0}), Value::of(raft::Index{4})});
  EXPECT_EQ(first.name.english() + first.before.english() + first.after.english(), "first15");
  const words::LanguageScope chinese(words::Language::kChinese);
  for (const char* name :
       {"state",    "role",     "term",     "vote",           "leader",   "last",        "stabled",
        "commit",   "applied",  "snapshot", "votes",          "refusals", "transferee",  "voters",
        "outgoing", "learners", "chunks",   "match n2",       "next n2",  "progress n2", "timer",
        "timeout",  "syncs",    "key x",    "term of entry 3"}) {
    const words::Phrase shown = step::on_screen(step::Change{name, {}, {}}).name;
    EXPECT_NE(shown.text(), shown.english());
  }
}

}  // namespace
}  // namespace ui
