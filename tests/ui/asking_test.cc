// Questions in the window: a click asks, the answer follows the run, and a branch shows the way on.
#include <gtest/gtest.h>

#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/simulation/session/own_program.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

const std::string kLeaderCutOff = R"(set election-tick 100
network perfect
campaign n1
until leader n1 and converged within 30
crash n5
partition {n1 n2} {n3 n4 n5}
put x 77 via n1
tick 4
)";

session::Session asked_run(const std::string& more = "") {
  return *session::run_scenario_text(kLeaderCutOff + more, "test", {}).session;
}

// Clicks the first card with this text in the logs.
void click_card(Harness& h, const std::string& card) {
  h.state().details = false;
  h.frame(2);
  for (const Fonts::Drawn& text : h.drawn()) {
    if (text.text != card || text.pane != "###logs") continue;
    h.click_at({text.left + 4, text.top + 4});
    return h.frame(2);
  }
  ADD_FAILURE() << "no card " << card;
}

std::string open_question(Harness& h) {
  const Asking::Open* open = h.app().part<Asking>().open();
  return open == nullptr ? "" : why::print(open->question);
}

TEST(AskingWhy, AClickOnAnEntryPausesAndAnswers) {
  Harness h(asked_run());
  h.state().playing = true;
  click_card(h, "x=77");
  EXPECT_FALSE(h.state().playing);
  EXPECT_TRUE(h.draws("n1 knows of 2 copies and needs 3."));
  h.key(key::kEscape);
  EXPECT_EQ(open_question(h), "");
}

TEST(AskingWhy, TheRunThatShowsItIsABranch) {
  Harness h(asked_run("crash n1\ntick 5\n"));
  const sim::Position end = h.session().position();
  h.app().commands().run({"why not committed 2"});
  ASSERT_TRUE(h.session().seek(session::AtTick{{6000}}));
  h.frame(2);
  ASSERT_TRUE(h.click("answer.show"));
  EXPECT_TRUE(h.app().playback().moves());
  ASSERT_TRUE(h.frames_until(60 * 10, [&] { return !h.app().playback().moves(); }));
  h.frame();
  const Asking::Open& open = *h.app().part<Asking>().open();
  EXPECT_FALSE(open.answer->holds);
  EXPECT_TRUE(open.searched.english().ends_with("if you heal the network."));
  h.app().playback().open_branch(0);
  h.frame(2);
  EXPECT_EQ(h.session().position(), end);
  EXPECT_TRUE(open.searched.empty());
}

TEST(AskingWhy, GoThereKeepsTheQuestionOpen) {
  Harness h(asked_run());
  const sim::Position asked = h.session().position();
  click_card(h, "x=77");
  ASSERT_TRUE(h.click("answer.node:n5"));  // the crash, before the entry was written
  EXPECT_EQ(h.view().node({5})->state, sim::NodeState::kDown);
  EXPECT_TRUE(h.draws("At this moment, that does not exist."));
  ASSERT_TRUE(h.click("answer.back"));
  EXPECT_EQ(h.session().position(), asked);
  EXPECT_TRUE(h.draws("n1 knows of 2 copies and needs 3."));
}

TEST(AskingWhy, AReplacedEntryLeadsToTheCommittedOne) {
  Harness h(asked_run("restart n5\ncampaign n3\nuntil commit n3 = 2 within 10\n"));
  click_card(h, "x=77");
  EXPECT_FALSE(h.has("answer.show"));
  ASSERT_TRUE(h.click("answer.winner"));
  EXPECT_EQ(open_question(h), "not committed 2:2");
}

TEST(AskingWhy, EveryKindOfQuestionHasAClick) {
  Harness h(asked_run("heal\nuntil applied n1 = 2\ntick 2\nput y 1 via n1\ncrash n1\n"));
  h.state().selected = scene::Target::of_node({3});
  const auto asks = [&](const std::string& widget) {
    h.frame(2);
    const std::string question = h.click(widget) ? open_question(h) : "no " + widget;
    h.click("answer.close");
    return question;
  };
  for (const std::string question :
       {"no leader", "not leader n3", "behind n3", "term n3", "vote n3", "commit n3"})
    EXPECT_EQ(asks("ask:" + question), question);
  h.state().selected = scene::Target::of_node({1});
  EXPECT_EQ(asks("node.kv:0"), "value n1 x");
  open_requests(h.state());
  EXPECT_EQ(asks("answer:r2"), "not answered r2");
}

TEST(AskingWhy, TheConsoleNamesWhatExists) {
  Harness h(asked_run());
  h.app().commands().run({"why behind n7"});
  EXPECT_EQ(h.state().console.error, "there is no node n7; the nodes are n1 n2 n3 n4 n5");
  h.app().commands().run({"why not"});
  EXPECT_TRUE(h.state().console.error.starts_with("column 8: expected committed"));
}

TEST(AskingWhy, LessonsAndPuzzlesGiveNoAnswer) {
  for (const char* file : {"lessons/01-first-election.md", "assets/puzzles/01-polite-voter.md"}) {
    Harness h(asked_run());
    h.app().commands().run({"why no leader"});
    ASSERT_TRUE(h.app().open_file(in_source_tree(file))) << file;
    h.frame(2);
    EXPECT_EQ(open_question(h), "") << file;
    h.app().commands().run({"why no leader"});
    EXPECT_EQ(open_question(h), "") << file;
    EXPECT_FALSE(h.has("ask:no leader")) << file;
  }
}

TEST(AskingWhy, ATraceAnswersAndTheAnswerFollowsItsLines) {
  Harness h(asked_run());
  h.app().commands().run({"why no leader"});
  ASSERT_TRUE(h.app().open_file(in_source_tree("assets/own-raft.jsonl")));
  h.frame(2);
  EXPECT_EQ(open_question(h), "");
  const sim::Position asked = h.app().playback().run().view().position;
  h.app().commands().run({"why vote n3"});
  h.frame(2);
  const Asking::Open& open = *h.app().part<Asking>().open();
  const std::string said = why::text_of(*open.answer).english();
  EXPECT_NE(said.find("n3 has voted for n"), std::string::npos) << said;
  EXPECT_FALSE(h.has("answer.show"));
  const sim::Position first = open.answer->events[open.answer->difference ? 1 : 0].at;
  ASSERT_TRUE(h.click("answer.event:0"));
  h.frame(2);
  EXPECT_EQ(h.app().playback().run().view().position, first);
  ASSERT_TRUE(h.click("answer.back"));
  h.frame(2);
  EXPECT_EQ(h.app().playback().run().view().position, asked);
  EXPECT_EQ(why::text_of(*open.answer).english(), said);
}

TEST(AskingWhy, OneClickLeadsFromTheAnswerToTheEventWithTheMistake) {
  const std::string core =
      "python3 -S '" + in_source_tree("tests/cores/planted.py") + "' keeps-next";
  Harness h(
      *session::run_scenario_text("nodes 3\nnetwork perfect\ncampaign n1\nuntil leader n1 and "
                                  "converged\ncut n1 n3\nput x 1\ntick 3\nheal\ntick 12\n",
                                  "test", {std::nullopt, nullptr, "", core})
           .session);
  const sim::Position mistake = session::differences_of(h.session()).at(0).at;
  h.app().commands().run({"why behind n3"});
  h.frame(2);
  ASSERT_TRUE(h.click("answer.difference"));
  ASSERT_TRUE(h.frames_until(60, [&] { return h.session().position() == mistake; }));
  EXPECT_EQ(open_question(h), "behind n3");
}

TEST(AnswerFits, AnEntryThatIsNotCommitted) {
  expect_fits_everywhere([] { return asked_run(); },
                         [](Harness& h) {
                           h.app().commands().run({"why not committed 2"});
                           return std::string("###answer");
                         });
}

}  // namespace
}  // namespace ui
