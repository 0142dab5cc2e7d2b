// The commands that a violation needs, in the window.
#include <gtest/gtest.h>

#include "app/front_ends/window/features/watch/asking.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/own_program.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

session::Session why_run(const std::string& name, const std::string& core = "") {
  return *session::run_scenario(in_source_tree("tests/why/runs/" + name + ".scenario"),
                                {std::nullopt, nullptr, "", core})
              .session;
}

void ask_and_settle(Harness& h, const std::string& question) {
  h.app().commands().run({"why " + question});
  h.settle();
}

TEST(WindowNeeds, TheChecksShowThemAndAClickGoesToOne) {
  Harness h(why_run("blame"));
  h.state().pane_open = true;
  const session::Recording before = h.session().recording();
  h.settle();
  EXPECT_TRUE(h.has("needs.command:0"));
  EXPECT_FALSE(h.has("needs.cancel"));
  EXPECT_TRUE(h.session().recording() == before);
  EXPECT_TRUE(h.draws("mistake vote-without-log-check on"));
  ASSERT_TRUE(h.click("needs.command:0"));
  h.settle();
  EXPECT_NE(h.session().command_at(h.session().position().events), nullptr);
  EXPECT_TRUE(h.has("needs.command:1"));
  ASSERT_TRUE(h.click("answer.back"));
  h.settle();
  EXPECT_TRUE(h.has("needs.command:0"));
}

TEST(WindowNeeds, AnOwnCoreWaitsForAClickAndTheSearchCanBeCancelled) {
  Harness h(why_run("stale", "python3 -S '" + in_source_tree("assets/cores/raft.py") + "'"));
  const std::size_t calls = session::program_of(h.session())->steps().size();
  ask_and_settle(h, "violated");
  EXPECT_FALSE(h.has("needs.command:0"));
  ASSERT_TRUE(h.click("needs.find"));
  h.frame();
  EXPECT_TRUE(h.app().moving());
  ASSERT_TRUE(h.click("needs.cancel"));
  h.frame(2);
  EXPECT_FALSE(h.app().part<Asking>().experiments().busy());
  ASSERT_TRUE(h.click("needs.find"));
  h.settle();
  EXPECT_TRUE(h.has("needs.command:4"));
  EXPECT_FALSE(h.has("needs.find"));
  EXPECT_EQ(session::program_of(h.session())->steps().size(), calls);
}

TEST(WindowNeeds, AnAnswerMentionsOnlyAMistakeThatHasActed) {
  for (const auto& [run, acted] : {std::pair("blame", true), std::pair("wrong-title", false)}) {
    Harness h(why_run(run));
    ask_and_settle(h, "term n2");
    const std::string said = why::text_of(*h.app().part<Asking>().open()->answer).english();
    EXPECT_EQ(said.find("mistake") != std::string::npos, acted) << said;
  }
}

TEST(AnswerFits, TheCommandsThatAViolationNeeds) {
  expect_fits_everywhere([] { return why_run("blame"); },
                         [](Harness& h) {
                           ask_and_settle(h, "violated");
                           return std::string("###answer");
                         });
}

}  // namespace
}  // namespace ui
