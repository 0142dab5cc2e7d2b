// The tab Result, the fold Other seeds, and the verdict in the header.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "app/addons/own_raft/window/core_state.h"
#include "app/explaining/script/explanation.h"
#include "app/front_ends/window/features/step/scenario/diagnosing.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "tests/script/wrong_belief.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

// At this height of the window, nothing in Result has to be scrolled into sight.
constexpr float kWholePage = 2000;

void finish_diagnosis(Harness& h) {
  h.frame();
  h.app().part<Scripting>().finish();
  h.frame();
  while (h.app().part<Diagnosing>().busy()) h.app().part<Diagnosing>().work();
  h.frame(2);
}

// No trial starts without a click, so the test does not depend on the machine's speed.
void open_in_result(Harness& h, const std::string& text) {
  h.state().script_width = 444;  // so that no summary in that pane is shortened
  h.app().part<Diagnosing>().set_allowance(0);
  ASSERT_TRUE(h.app().part<Scripting>().open({.text = text, .file = "wrong.scenario"}));
  finish_diagnosis(h);
  ASSERT_TRUE(h.click("failure") || h.click("header.verdict"));
  finish_diagnosis(h);
}

std::vector<why::Link> chain_in_result(Harness& h) {
  return h.app().part<Diagnosing>().explanation()->reasons.at(0).answer.chain.links;
}

TEST(ResultTab, ALinkIsAskedAndItsCommandIsLeftOut) {
  Harness h(started(), 1440, kWholePage);
  open_in_result(h, wrong_belief());
  const std::vector<why::Link> links = chain_in_result(h);
  ASSERT_TRUE(h.click("result.link:0:" + std::to_string(links.size())));
  EXPECT_EQ(h.app().part<Asking>().open()->question, links.back().question);
  h.frame(2);
  ASSERT_TRUE(h.click("answer.close"));
  const auto cut =
      std::find_if(links.begin(), links.end(), [](const why::Link& one) { return one.line == 7; });
  ASSERT_NE(cut, links.end());
  EXPECT_TRUE(h.draws("line 7: " + cut->command));
  ASSERT_TRUE(h.click("result.link:0:" + std::to_string(cut - links.begin() + 1) + ".without"));
  finish_diagnosis(h);
  EXPECT_TRUE(h.draws("Passes without line 7"));
}

TEST(ResultTab, FollowsALostWriteAndTriesItWithoutALine) {
  Harness h(started(), 1440, kWholePage);
  const std::string text = wrong_belief();
  open_in_result(h, text);
  EXPECT_TRUE(h.draws("Line 12 fails"));
  EXPECT_TRUE(h.draws(", but line 12 expects 2"));
  EXPECT_TRUE(h.draws("Lines tried so far: 0 of 10."));
  const why::Link oldest = chain_in_result(h).front();
  ASSERT_TRUE(h.click("result.link:0:1.tick"));
  h.settle();
  EXPECT_EQ(h.view().position, oldest.at);
  ASSERT_TRUE(h.click("result.continue"));
  finish_diagnosis(h);
  EXPECT_TRUE(h.draws("It passes if you leave out one of these lines"));
  EXPECT_FALSE(h.has("result.continue") || h.has("result.without:4"));

  ASSERT_TRUE(h.click("result.without:7"));
  finish_diagnosis(h);
  EXPECT_TRUE(h.draws("Passes without line 7"));
  EXPECT_TRUE(h.draws("with line 7: 0 of 20 tried"));
  EXPECT_EQ(h.app().part<Scripting>().text(), text);
  ASSERT_TRUE(h.click("result.without:7"));
  finish_diagnosis(h);
  EXPECT_TRUE(h.draws("Line 12 fails"));

  h.app().part<Scripting>().type(0, 0, "heel\n");
  finish_diagnosis(h);
  EXPECT_TRUE(h.draws("Last run: line 13 fails"));
  EXPECT_TRUE(h.has("result.error"));
  EXPECT_FALSE(h.has("result.without:7"));
}

bool draws_line_with(Harness& h, const std::string& part) {
  const std::vector<Fonts::Drawn> seen = h.drawn();
  return std::any_of(seen.begin(), seen.end(), [&](const Fonts::Drawn& one) {
    return one.text.find(part) != std::string::npos;
  });
}

std::string belief(const std::string& name) {
  return *files::read_text_file(in_source_tree("tests/script/beliefs/" + name + ".scenario"), 1000);
}

TEST(ResultTab, CallsAFaultACauseOnlyAfterTheReplays) {
  Harness h(started(), 1440, kWholePage);
  open_in_result(h, wrong_belief());
  EXPECT_TRUE(draws_line_with(h, "No replay has shown yet"));
  EXPECT_FALSE(draws_line_with(h, "Line 7 is a cause"));
  ASSERT_TRUE(h.click("result.continue"));
  finish_diagnosis(h);
  EXPECT_FALSE(draws_line_with(h, "No replay has shown yet"));
  EXPECT_TRUE(draws_line_with(h, "Line 7 is a cause"));
}

TEST(ResultTab, OffersAnOptionOnceAReplayHasPassedWithIt) {
  Harness h(started(), 1440, kWholePage);
  const std::string text = belief("rejoining-node");
  open_in_result(h, text);
  EXPECT_TRUE(draws_line_with(h, "Remember: "));
  EXPECT_TRUE(draws_line_with(h, "pre-vote"));
  EXPECT_FALSE(h.has("result.cure"));
  h.app().part<Diagnosing>().allow(Diagnosing::Only::kLines, true);
  finish_diagnosis(h);
  ASSERT_TRUE(h.click("result.cure"));
  finish_diagnosis(h);
  EXPECT_TRUE(h.draws("Passes with pre-vote switched on"));
  EXPECT_EQ(h.app().part<Scripting>().text(), text);
  ASSERT_TRUE(h.click("script.apply"));
  finish_diagnosis(h);
  EXPECT_NE(h.app().part<Scripting>().text().find("\nset pre-vote on\ncampaign n1"),
            std::string::npos);
  EXPECT_TRUE(h.draws("The scenario passes"));
}

TEST(ResultTab, TriesItWithoutAFaultAndItsRepair) {
  Harness h(started(), 1440, kWholePage);
  open_in_result(h, belief("restarted-leader"));
  h.app().part<Diagnosing>().allow(Diagnosing::Only::kLines, true);
  finish_diagnosis(h);
  ASSERT_TRUE(h.click("result.without:7"));
  finish_diagnosis(h);
  EXPECT_TRUE(h.draws("Passes without line 7"));
  EXPECT_EQ(h.app().part<Scripting>().outcome()->run.lines[7].state, script::LineState::kLeftOut);
}

TEST(ResultTab, SaysThatOlderRulesHaveKnownFaults) {
  Harness h(started(), 1440, kWholePage);
  open_in_result(h,
                 "rules 7\nnodes 1\nset sync-latency 3\nput x 1\nuntil result r1 = ok\ncrash n1\n"
                 "restart n1\nuntil leader n1\nget x via n1\nuntil not result r2 = pending\n");
  EXPECT_TRUE(draws_line_with(h, "The rules of model 7 have known faults"));
}

TEST(ResultTab, AnEmptyScenarioIsNotSaidToPass) {
  Harness h(started(), 1440, kWholePage);
  open_in_result(h, "# nothing yet\n");
  EXPECT_TRUE(h.draws("The scenario has no command yet."));
  EXPECT_FALSE(h.draws("Passes") || h.has("script.seeds"));
}

TEST(ResultTab, TheVerdictIsOldWhileAnOwnCoreDoesNotBuild) {
  Harness h(started(), 1440, kWholePage);
  const std::string core = "python3 " + in_source_tree("assets/cores/raft.py");
  ASSERT_TRUE(h.app().part<Scripting>().open({.text = "nodes 1\ntick 1\n", .core = core}));
  finish_diagnosis(h);
  EXPECT_TRUE(h.draws("Passes"));
  h.state().own<CoreState>().loop.stage = CoreState::Loop::Stage::kBroken;
  EXPECT_TRUE(h.draws("Last run: passes"));
}

TEST(ResultTab, AScenarioThatPassesByLuckShowsItsOtherSeeds) {
  Harness h(started(), 1440, kWholePage);
  open_in_result(h, "until leader any\nexpect leader n2\n");
  EXPECT_TRUE(h.draws("The scenario passes"));
  EXPECT_TRUE(h.draws("0 of 20 tried"));
  ASSERT_TRUE(h.has("seeds.continue") || h.click("script.seeds"));
  h.frame(2);
  ASSERT_TRUE(h.click("seeds.continue"));
  finish_diagnosis(h);
  std::uint64_t unlucky = 0;
  for (const script::Trial& trial : h.app().part<Diagnosing>().trials()->other_seeds()) {
    if (trial.line == 2) unlucky = trial.number;
  }
  ASSERT_TRUE(h.click("seed:" + std::to_string(unlucky)));
  finish_diagnosis(h);
  EXPECT_EQ(h.view().config.seed, unlucky);
  EXPECT_TRUE(h.draws("Line 2 fails with seed " + std::to_string(unlucky)));
}

}  // namespace
}  // namespace ui
