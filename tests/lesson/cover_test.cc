// What a question keeps covered, and questions that the screen answers.
#include "app/teaching/lesson/cover.h"

#include <gtest/gtest.h>

#include "app/simulation/scenario/parser.h"
#include "app/teaching/lesson/blocks.h"
#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/walkthrough.h"

namespace lesson {
namespace {

std::string covered_lesson(const std::string& body) {
  return "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## Step\n" + body;
}

// n1 leads three nodes; the question is what n2 has voted.
const std::string kBegin =
    "```raft\nnodes 3\nnetwork perfect\nset election-tick 1000\ncampaign n1\nuntil converged\n"
    "crash n2\n```\n";
const std::string kQuestion =
    "```predict\nQ: Whom has n2 voted for?\n- [x] One | c | holds: vote n2 = n1\n"
    "- [ ] Two | c | holds: vote n2 = none\n```\n```raft\nrestart n2\n```\n";

std::string block(const std::string& lines) { return "```cover\n" + lines + "\n```\n"; }

Lesson parsed(const std::string& text) {
  Parsed read = parse_lesson(text, "f.md");
  EXPECT_TRUE(read.lesson) << (read.errors.empty() ? "" : read.errors.front());
  return *std::move(read.lesson);
}

std::string cover_error(const std::string& body) {
  const Parsed read = parse_lesson(covered_lesson(body), "f.md");
  return read.errors.empty() ? "" : read.errors.front();
}

TEST(CoverBlock, SaysWhatItCovers) {
  const Lesson lesson =
      parsed(covered_lesson(kBegin + block("vote n2, log n1 n3\nchecks\n commit") + kQuestion));
  const auto& cover = std::get<Cover>(lesson.steps[0].parts[1]);
  const std::vector<CoverItem> expected = {{Coverable::kVote, {2}},
                                           {Coverable::kLog, {1}},
                                           {Coverable::kLog, {3}},
                                           {Coverable::kChecks, {}},
                                           {Coverable::kCommit, {}}};
  EXPECT_EQ(cover.items, expected);
  EXPECT_EQ(print(cover.items[0]), "vote n2");
}

TEST(CoverBlock, BadLinesAreRefusedWithTheirPlace) {
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"vote n2, vot n3", "f.md:8:10: expected what to cover: term vote log"},
      {"log x3", "f.md:8:5: expected a node, such as log n2, found 'x3'"},
      {"checks n1", "f.md:8:8: checks applies to the whole run"},
      {"", "f.md:7: a cover says what the next question asks for"},
      {"nothing, checks", "f.md:7: nothing stands alone"},
  };
  for (const auto& [lines, expected] : cases)
    EXPECT_EQ(cover_error(block(lines) + kQuestion).substr(0, expected.size()), expected) << lines;
  EXPECT_EQ(cover_error(kBegin + kQuestion + block("checks")).substr(0, 30),
            "f.md:23: a cover is for the ne");
}

// A question covers the steps before it, back to what is played last.
TEST(Covers, HoldFromThePresentThatIsAskedAboutToTheAnswer) {
  const std::string text = covered_lesson(kBegin + "## Ask\n" + block("vote n2") + kQuestion);
  session::Session session = *boot(parsed(text));
  Walkthrough walk(parsed(text));
  ASSERT_TRUE(walk.begin(session));
  EXPECT_EQ(walk.waits(), Waits::kNothing);
  EXPECT_TRUE(covers_of(walk).hides(Coverable::kVote, {2})) << "the step before shows the same";
  EXPECT_TRUE(covers_of(walk).hides(Coverable::kForecast));
  ASSERT_TRUE(walk.next(session));
  ASSERT_TRUE(walk.asked());
  EXPECT_TRUE(covers_of(walk).hides(Coverable::kVote, {2}));
  EXPECT_FALSE(covers_of(walk).hides(Coverable::kVote, {1}));
  ASSERT_TRUE(walk.answer(session, 0));
  EXPECT_FALSE(covers_of(walk).any());
  ASSERT_TRUE(walk.back(session));
  EXPECT_FALSE(covers_of(walk).any()) << "it is answered";
}

TEST(Covers, ABlockInAStepBeforeHoldsFromThereOn) {
  const std::string text =
      covered_lesson(block("log n1") + kBegin + "## More\n```raft\ntick\n```\n" + kQuestion);
  session::Session session = *boot(parsed(text));
  Walkthrough walk(parsed(text));
  ASSERT_TRUE(walk.begin(session));
  EXPECT_TRUE(covers_of(walk).hides(Coverable::kLog, {1}));
  EXPECT_FALSE(covers_of(walk).hides(Coverable::kForecast)) << "time passes before the question";
  ASSERT_TRUE(walk.next(session));
  EXPECT_TRUE(covers_of(walk).hides(Coverable::kForecast));
  ASSERT_TRUE(walk.pass(session));
  EXPECT_FALSE(covers_of(walk).any());
  ASSERT_TRUE(walk.back(session));
  EXPECT_FALSE(covers_of(walk).any()) << "it was skipped";
}

TEST(Covers, LeaveNothingOfWhatIsCoveredInTheView) {
  session::Session session = *boot(parsed(covered_lesson(kBegin + kQuestion)));
  for (const char* const line : {"campaign n1", "until converged", "put x 1", "until converged"})
    ASSERT_TRUE(session.execute(*scenario::parse_statement(line))) << line;
  const sim::ClusterView whole = session.view();
  ASSERT_EQ(whole.node({2})->commit.value, 2u);
  Covers covers;
  covers.add({Coverable::kLog, {2}});
  covers.add({Coverable::kVote, {3}});
  covers.add({Coverable::kStore, {}});
  covers.add({Coverable::kClients, {}});
  const sim::ClusterView seen = covers.seen(whole);
  const sim::NodeView& n2 = *seen.node({2});
  EXPECT_EQ(n2.last.value, 0u);
  EXPECT_EQ(n2.log, nullptr);
  EXPECT_EQ(n2.commit.value, 0u) << "how far a log is committed tells how long it is";
  EXPECT_TRUE(n2.unknown.last.is_covered());
  EXPECT_EQ(n2.vote.value, 1u);
  EXPECT_EQ(seen.node({3})->vote.value, 0u);
  EXPECT_TRUE(seen.node({3})->unknown.vote.is_covered());
  EXPECT_EQ(seen.node({1})->progress.size(), 1u) << "n1 would tell what n2 holds";
  for (const sim::NodeView& node : seen.nodes) EXPECT_TRUE(node.rows->empty());
  EXPECT_TRUE(seen.requests.empty());
  EXPECT_EQ(seen.node({1})->last, whole.node({1})->last);
  EXPECT_TRUE(n2.foretells);
  covers.add({Coverable::kForecast, {}});
  EXPECT_FALSE(covers.seen(whole).node({2})->foretells);
  bool hidden = false, told = false;
  for (const sim::Fact& fact : session.facts()) {
    if (fact.kind != sim::FactKind::kCommit) continue;
    (covers.hides(fact) ? hidden : told) = true;
    EXPECT_EQ(covers.hides(fact), fact.node.value == 2);
  }
  EXPECT_TRUE(hidden && told);
}

std::string told(const std::string& body, bool note) {
  const Checked checked = check_run(parsed(covered_lesson(body)));
  const auto& list = note ? checked.notes : checked.errors;
  return list.empty() ? "" : list.front();
}

TEST(GivenAway, AnAnswerThatStandsOnTheScreenIsFound) {
  EXPECT_EQ(told(kBegin + kQuestion, true),
            "f.md:15: the answer stands on the screen while this is asked: vote n2 = n1 holds "
            "already, and no other option does. Put a block `cover` before the question, with "
            "`vote n2`, or with `nothing` if it is to be read off");
  EXPECT_EQ(told(kBegin + kQuestion, false), "") << "the author need not know of covers";
  const std::string other = block("checks") + kQuestion;
  EXPECT_EQ(told(kBegin + other, false).substr(0, 40), "f.md:18: the answer stands on the screen");
  EXPECT_EQ(told(kBegin + block("vote n2") + kQuestion, false), "");
  EXPECT_EQ(told(kBegin + block("nothing") + kQuestion, false), "");
}

// As it is now it may stay, and that is what one has to know.
TEST(GivenAway, AQuestionAboutWhatIsToComeIsNoMistake) {
  const auto with = [](const std::string& commands) {
    std::string text = kBegin + kQuestion;
    return text.replace(text.rfind("restart n2"), 10, commands);
  };
  ASSERT_NE(told(with("tick 0.5"), true), "");
  EXPECT_EQ(told(with("tick 2"), true), "");
  EXPECT_EQ(told(with("crash n3\nrestart n2"), true), "");
}

TEST(GivenAway, ProseThatSaysTheRightOptionIsFound) {
  const std::string question =
      "```predict\nQ: What now?\n- [x] The others *wait* for n1 | c\n- [ ] They elect n2 | "
      "c\n```\n";
  EXPECT_EQ(told("So the others wait, for n1.\n\n" + question, true),
            "f.md:9: the answer stands in the prose before the question: The others wait for n1");
  EXPECT_EQ(told("Either the others wait for n1, or they elect n2.\n\n" + question, true), "");
  EXPECT_EQ(told("They wait.\n\n" + question, true), "");
}

TEST(GivenAway, ChecksThatNameWhatIsAskedAreFound) {
  const std::string run =
      "```raft\nnodes 3\nnetwork perfect\nset election-tick 1000\nset heartbeat-tick 900\n"
      "mistake term-lost-on-restart on\ncampaign n1\nuntil converged\ncrash n2\nrestart n2\n```\n";
  const std::string question =
      "```predict\nQ: What is wrong?\n- [x] Its term | c | holds: term n2 = 0\n"
      "- [ ] Nothing | c | holds: term n2 = 1\n```\n```raft\ntick 5\nexpect violation monotonic\n"
      "```\n";
  EXPECT_NE(told(run + question, true).find("Checks names what broke"), std::string::npos);
  EXPECT_EQ(told(run + block("checks") + question, false), "");
}

}  // namespace
}  // namespace lesson
