// Questions in the window: a click asks, the answer follows the run, and a branch shows the way on.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "app/front_ends/window/features/watch/actions.h"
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
  EXPECT_TRUE(h.draws("A run in which it happens"));
  EXPECT_TRUE(open.searched.english().ends_with("if you heal the network."));
  h.app().playback().open_branch(0);
  h.frame(2);
  EXPECT_EQ(h.session().position(), end);
  EXPECT_TRUE(open.searched.empty());
  EXPECT_FALSE(h.draws("A run in which it happens"));
}

TEST(AskingWhy, GoThereKeepsTheQuestionOpen) {
  Harness h(asked_run(), 1920, 1600);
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
  for (const std::string question : {"no leader", "not leader n3", "behind n3", "term n3",
                                     "vote n3", "commit n3", "role n3", "applied n3", "members n3"})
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
    EXPECT_FALSE(h.has("header.ask:term n1") || h.has("decision")) << file;
    EXPECT_NE(h.app().why_off(action::kNextDecision), "") << file;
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
  ASSERT_FALSE(open.answer->chain.links.empty());
  const sim::Position first = open.answer->chain.links.front().at;
  EXPECT_FALSE(h.has("answer.link:1.without"));
  ASSERT_TRUE(h.click("answer.link:1.tick"));
  h.frame(2);
  EXPECT_EQ(h.app().playback().run().view().position, first);
  ASSERT_TRUE(h.click("answer.return"));
  h.frame(2);
  EXPECT_EQ(h.app().playback().run().view().position, asked);
  EXPECT_EQ(why::text_of(*open.answer).english(), said);
}

TEST(AskingWhy, OneClickLeadsFromTheAnswerToTheEventWithTheMistake) {
  const std::string core =
      "python3 -S '" + in_source_tree("tests/addons/own_raft/cores/planted.py") + "' keeps-next";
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

// n5 returns with a higher term, and n1 steps down.
session::Session rejoined_run(const std::string& more = "") {
  return *session::run_scenario_text(
              "campaign n1\nuntil converged\nput x 1\ntick 3\npartition {n5}\ntick 60\nheal\n"
              "until not leader n1\n" +
                  more,
              "test", {})
              .session;
}

// Returns the name of the widget of the link with this command.
std::string link_of_command(Harness& h, const std::string& start) {
  const std::vector<why::Link>& links = h.app().part<Asking>().open()->shown()->chain.links;
  for (std::size_t i = 0; i < links.size(); ++i) {
    if (links[i].command.starts_with(start)) return "answer.link:" + std::to_string(i + 1);
  }
  return "no link has " + start;
}

TEST(AskingWhy, TheChainStaysWhileItsMomentsAreVisited) {
  Harness h(rejoined_run("tick 1\n"));
  const sim::Position asked = h.session().position();
  h.app().commands().run({"why role n1"});
  h.frame(2);
  const std::vector<why::Link> links = h.app().part<Asking>().open()->answer->chain.links;
  ASSERT_GE(links.size(), 3U);
  const auto top = [&](std::size_t number) {
    return h.app().gui().widgets.find("answer.link:" + std::to_string(number) + ".tick")->min.y;
  };
  EXPECT_LT(top(links.size()), top(1));
  for (std::size_t i = 0; i < links.size(); ++i) {
    ASSERT_TRUE(h.click("answer.link:" + std::to_string(i + 1) + ".tick"));
    h.settle();
    EXPECT_EQ(h.session().position(), links[i].at);
    EXPECT_TRUE(h.draws("n1 is a follower."));
    const scene::TapeNumbers& numbers = h.app().playback().readings().tape.input.numbers;
    EXPECT_EQ(numbers.current, i + 1);
    EXPECT_EQ(numbers.moments.at(i), links[i].at.at);
  }
  ASSERT_TRUE(h.click("answer.return"));
  h.settle();
  EXPECT_EQ(h.session().position(), asked);

  ASSERT_TRUE(h.click(link_of_command(h, "partition") + ".tick"));
  h.settle();
  h.key(key::kRight);
  EXPECT_TRUE(h.draws("n1 leads term 1."));
}

TEST(AskingWhy, ALinkIsAskedInTurnEvenFromAnEarlierMoment) {
  Harness h(rejoined_run("tick 1\n"));
  const sim::Position asked = h.session().position();
  h.app().commands().run({"why role n1"});
  h.frame(2);
  const std::vector<why::Link> links = h.app().part<Asking>().open()->answer->chain.links;
  ASSERT_TRUE(h.click("answer.link:1.tick"));
  h.settle();
  ASSERT_TRUE(h.click("answer.link:" + std::to_string(links.size())));
  EXPECT_EQ(open_question(h), why::print(links.back().question));
  h.frame(2);
  ASSERT_TRUE(h.click("answer.earlier"));
  EXPECT_EQ(open_question(h), "role n1");
  EXPECT_EQ(h.session().position(), asked);
}

TEST(AskingWhy, TryWithoutSaysTheValueOfTheOtherRun) {
  Harness h(rejoined_run("tick 1\n"));
  const sim::Position asked = h.session().position();
  h.app().commands().run({"why role n1"});
  h.frame(2);
  ASSERT_TRUE(h.click(link_of_command(h, "partition") + ".without"));
  EXPECT_TRUE(h.draws("Without it, n1 leads term 1."));
  EXPECT_EQ(h.session().position(), asked);
  EXPECT_EQ(h.session().branches(), 1U);
  h.key(key::kRight);
  EXPECT_FALSE(h.draws("Without it, n1 leads term 1."));
}

TEST(AskingWhy, TheRootOffersTheOptionThatPreventsIt) {
  Harness h(rejoined_run("tick 1\n"));
  h.app().commands().run({"why role n1"});
  h.frame(2);
  ASSERT_TRUE(h.click(link_of_command(h, "partition") + ".without:pre-vote"));
  EXPECT_TRUE(h.draws("With pre-vote, n1 leads term 1."));
}

TEST(AskingWhy, TheRootOfSixLinksIsInSightInASmallWindow) {
  Harness h(rejoined_run("tick 1\n"), 1280, 720);
  h.app().commands().run({"why role n1"});
  h.frame(2);
  ASSERT_EQ(h.app().part<Asking>().open()->answer->chain.links.size(), why::kMostLinks);
  const auto root = h.app().gui().widgets.find(link_of_command(h, "partition") + ".without");
  ASSERT_TRUE(root);
  EXPECT_LT(root->max.y, h.app().gui().widgets.find("play")->min.y);
}

TEST(AskingWhy, WAsksAboutTheValueUnderThePointerAndThenWalksBack) {
  Harness h(*session::run_scenario_text(
                 "campaign n2\nuntil converged\ncrash n2\ncampaign n1\ntick 9\n", "test", {})
                 .session);
  h.frame(2);
  const std::string question = "commit n1";
  const auto value = h.app().gui().widgets.find("header.ask:" + question);
  ASSERT_TRUE(value);
  imgui::add_pointer({value->min.x + 4, value->min.y + 4});
  h.frame(2);
  h.key('W');
  ASSERT_EQ(open_question(h), question);
  std::vector<why::Link> links = h.app().part<Asking>().open()->answer->chain.links;
  ASSERT_GE(links.size(), 2U);
  for (; !links.empty(); links.pop_back()) {
    h.key('W');
    h.settle();
    EXPECT_EQ(h.session().position(), links.back().at);
    EXPECT_EQ(open_question(h), question);
  }
  h.key('W');
  EXPECT_EQ(h.state().notice, "The chain has no earlier link");
}

TEST(AskingWhy, TheLastCommandDoesNotCoverTheSentenceOfADecision) {
  Harness h(rejoined_run());
  h.app().commands().run({"put zebra 1 via n2"});
  h.state().notice.clear();
  h.frame(2);
  ASSERT_TRUE(h.draws("put zebra 1 via n2"));
  ASSERT_TRUE(h.click("decision"));
  h.frame(2);
  EXPECT_FALSE(h.draws("put zebra 1 via n2"));
}

// Clicks the middle of each text of the pane, and returns the questions that open.
std::set<std::string> questions_in(Harness& h, const std::string& pane) {
  std::set<std::string> questions;
  h.frame(2);
  for (const Fonts::Drawn& text : h.drawn()) {
    if (text.pane != pane) continue;
    const ImVec2 middle{(text.left + text.right) / 2, (text.top + text.bottom) / 2};
    imgui::add_pointer(middle);
    h.frame(2);
    const std::optional<Tip> tip = h.app().gui().tip;
    if (!tip || (tip->question.empty() && !tip->more.starts_with("Click to ask"))) continue;
    h.click_at(middle);
    const Asking::Open* open = h.app().part<Asking>().open();
    if (open == nullptr) return {"nothing opens at " + text.text};
    EXPECT_EQ(why::title(open->question).text(), tip->question.empty() ? tip->what : tip->question);
    questions.insert(open_question(h));
    h.click("answer.close");
  }
  return questions;
}

session::Session written_run() {
  return *session::run_scenario_text(
              "nodes 3\ncampaign n1\nuntil converged\nput x 1\ntick 3\ncompact n1\ncompact n3\n"
              "put y 2\ntick 3\n",
              "test", {})
              .session;
}

TEST(AskingWhy, AClickOnAValueOfWatchAsksWhatItsTooltipSays) {
  using testing::IsSupersetOf;
  Harness h(written_run());
  h.state().selected = scene::Target::of_node({1});
  h.state().pane_open = true;
  EXPECT_THAT(questions_in(h, "###node"),
              IsSupersetOf({"role n1", "term n1", "vote n1", "commit n1", "applied n1", "first n1",
                            "match n1 n2", "match n1 n3", "log n1 4"}));
  EXPECT_THAT(questions_in(h, "###logs"),
              IsSupersetOf({"term n2", "commit n2", "applied n3", "log n2 2", "first n3",
                            "value n2 x", "value n3 y"}));
  EXPECT_THAT(questions_in(h, "###stage"), IsSupersetOf({"role n1", "role n2", "answer r2"}));
  EXPECT_THAT(questions_in(h, "###header"), IsSupersetOf({"term n1", "role n1", "commit n1"}));
  ASSERT_TRUE(h.click("view:Class"));
  EXPECT_THAT(questions_in(h, "###stage"),
              IsSupersetOf({"role n1", "commit n2", "applied n3", "log n2 3", "first n3",
                            "value n2 x", "value n3 y", "answer r2"}));
}

TEST(AskingWhy, PausedInTheClassPictureAsksForTheRole) {
  Harness h(written_run());
  h.app().commands().run({"pause n3"});
  h.frame(2);
  ASSERT_TRUE(h.click("view:Class"));
  h.frame(2);
  const std::vector<Fonts::Drawn> texts = h.drawn();
  const auto word = std::ranges::find_if(texts, [](const Fonts::Drawn& one) {
    return one.text == "paused" && one.pane == "###stage";
  });
  ASSERT_NE(word, texts.end());
  h.click_at({(word->left + word->right) / 2, (word->top + word->bottom) / 2});
  EXPECT_EQ(open_question(h), "role n3");
}

TEST(AskingWhy, AClickOnAValueOfStepAsks) {
  Harness h(rejoined_run());
  h.app().perform(action::kStepMode);
  h.settle();
  h.app().commands().run({"crash n1"});
  h.settle();
  h.frame(2);
  ASSERT_TRUE(h.click("step.state:role n1"));
  EXPECT_EQ(open_question(h), "role n1");
}

TEST(DecisionButton, GoesFromTurnToTurnAndRunsOnAtTheEnd) {
  Harness h(rejoined_run());
  const sim::Position tip = h.session().position();
  ASSERT_TRUE(h.click("decision"));
  const sim::Position next = h.session().position();
  EXPECT_GT(next.events, tip.events);
  EXPECT_FALSE(h.session().in_past());
  const std::string said = h.state().notice;
  ASSERT_TRUE(h.click("decision_back"));
  h.settle();
  EXPECT_EQ(h.session().position().events, tip.events);
  EXPECT_THAT(h.state().notice, testing::StartsWith("n1 "));
  ASSERT_TRUE(h.click("decision"));
  h.settle();
  EXPECT_EQ(h.session().position(), next);
  EXPECT_EQ(h.state().notice, said);
}

TEST(DecisionButton, GivesUpInAQuietCluster) {
  Harness h(written_run());
  ASSERT_TRUE(h.click("decision"));
  EXPECT_EQ(h.state().notice, "100 ticks have passed without a decision");
}

TEST(AnswerFits, AChain) {
  expect_fits_everywhere([] { return rejoined_run(); },
                         [](Harness& h) {
                           h.app().commands().run({"why role n1"});
                           return std::string("###answer");
                         });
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
