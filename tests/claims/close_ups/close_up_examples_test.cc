// Close-ups of chosen moments: the usual examples, covers, large clusters, own cores and traces.
#include <gmock/gmock.h>

#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/pictures/signs/signs.h"
#include "app/presenting/for_class/class_scene.h"
#include "app/presenting/for_class/content.h"
#include "app/simulation/scenario/parser.h"
#include "tests/claims/close_ups/opened.h"
#include "tests/claims/traces.h"

namespace close_up_claims {
namespace {

using lesson::Coverable;
using testing::HasSubstr;
using testing::Not;

constexpr raft::NodeId kN1{1}, kN2{2}, kN3{3};
const std::string kLed =
    "network perfect\ncampaign n1\nuntil converged within 20\nput y 1 via n1\nuntil converged "
    "within 20\n";
// n1 has an entry 4 of term 1, and the leader's append expects one of term 2.
const std::string kConflict = "nodes 5\n" + kLed + R"(partition {n1} {n2 n3 n4 n5}
put x 7 via n1
put y 8 via n1
tick 1
campaign n3
until leader n3 and commit n3 = 3 within 20
put y 9 via n3
until commit n2 = 4 within 20
heal
hold n2->n1
hold n3->n1
campaign n2
until leader n2 within 20
)";
// n3 has committed entry 3, and still writes entry 4.
const std::string kLagging = "nodes 3\n" + kLed + R"(set n3 apply-latency 20
put y 3 via n1
until durable n3 = 3 within 5
set n3 sync-latency 30
until commit n3 = 3 within 5
put x 4 via n1
until last n3 = 4 within 5
)";

session::Session played_to_end(const std::string& scenario, const std::string& core = "") {
  return *session::Session::replay(claims::run_of_text(scenario, core).recording);
}

void give(session::Session& session, const std::string& line) {
  ASSERT_TRUE(session.execute(*scenario::parse_statement(line, "test"))) << line;
}

presenting::CloseUpOf oldest(session::Session& session, raft::NodeId from, raft::NodeId to) {
  return {.message = presenting::oldest_message_on(session.view(), from, to)};
}

lesson::Covers covering(Coverable what, raft::NodeId node = {}) {
  lesson::Covers covers;
  covers.add({what, node});
  return covers;
}

void expect_tidy(const Opened& close_up) {
  for (std::size_t frame = 0; frame < 5; ++frame)
    EXPECT_EQ(close_up.flaws(frame), "") << close_up.words.headline;
}

TEST(CloseUps, AnEntryWaitsBetweenCommitAndAppliedAndACrashStrikesOutTheMemory) {
  session::Session session = played_to_end(kLagging);
  const Opened up = opened(session, {kN3});
  EXPECT_EQ(up.words.headline, "Inside n3: entry 3 is committed, but not applied");
  EXPECT_EQ(up.sentence(), "Its store still has y=1. Its disk does not have entry 4 yet.");
  give(session, "crash n3");
  const Opened down = opened(session, {kN3});
  EXPECT_EQ(down.sentence(), "n3 had not confirmed entry 4. The leader n1 still has a copy.");
  EXPECT_THAT(down.all_text(), HasSubstr("n3 no longer knows that entry 3 is committed"));
  give(session, "tick 3");
  EXPECT_EQ(opened(session, {kN3}).node().memory, down.node().memory);
  EXPECT_THAT(up.all_text(), HasSubstr("commit hint 2"));
  for (const Opened* one : {&up, &down})
    EXPECT_THAT(one->all_text(), HasSubstr("(the paper: no commit hint)"));
  give(session, "restart n3");
  EXPECT_THAT(opened(session, {kN3}).sentence(), HasSubstr("starts at the commit hint"));
  expect_tidy(up);
  expect_tidy(down);
}

TEST(CloseUps, AVoteAndAnAppendPointAtBothLogsAndStayInPlaceAfterTheirDelivery) {
  session::Session session = played_to_end(kConflict);
  const Opened vote = opened(session, oldest(session, kN2, kN1));
  EXPECT_EQ(vote.words.headline, "On arrival, n1 grants n2 its vote");
  EXPECT_EQ(vote.message().comparison, "term 2 > term 1");
  EXPECT_EQ(vote.message().sender.pointed, 4U);
  EXPECT_EQ(vote.message().receiver.pointed, 4U);
  give(session, "deliver vote n2->n1");
  EXPECT_TRUE(opened(session, {kN1}).node().has_unfinished_vote());
  const presenting::CloseUpOf append = oldest(session, kN2, kN1);
  const std::string refusal = "n1 refuses n2's append, because their logs do not match before it";
  EXPECT_EQ(opened(session, append).words.headline, "On arrival, " + refusal);
  give(session, "deliver append n2->n1");
  const Opened arrived = opened(session, append);
  EXPECT_EQ(arrived.words.headline, refusal);
  EXPECT_EQ(arrived.message().answer.field, "success: false");
  give(session, "heal");
  give(session, "tick 5");
  EXPECT_EQ(opened(session, append).message().receiver, arrived.message().receiver);
}

// Delivers the link's oldest message, and looks back at it.
Opened recalled(session::Session& session, raft::NodeId from, raft::NodeId to) {
  const std::uint64_t id = oldest(session, from, to).message;
  give(session, "deliver m" + std::to_string(id));
  Opened close_up = opened(session, {.message = id, .recalled = true});
  expect_tidy(close_up);
  return close_up;
}

std::string what_decides(const Opened& close_up) {
  std::string text;
  for (const picture::MessageField& field : close_up.message().fields) {
    if (field.decides) text += field.name + ": ";
  }
  return text + close_up.message().comparison;
}

TEST(CloseUps, TheTermTheVoteOrTheConflictIsMarkedIfItDecides) {
  session::Session rivals = played_to_end(
      "nodes 3\n" + kLed + "tick 2\nhold n2->*\nhold n3->*\ncampaign n2\ncampaign n3\ntick 1\n");
  EXPECT_EQ(what_decides(recalled(rivals, kN2, kN3)), "candidateId: I have voted for myself");
  EXPECT_EQ(what_decides(recalled(rivals, kN2, kN1)), "term: term 2 > term 1");
  session::Session parted =
      played_to_end("nodes 3\n" + kLed +
                    "cut n1 *\nput x 7 via n1\ntick 2\nheal\nhold n1->*\nhold *->n1\ncampaign "
                    "n2\nuntil leader n2 within 9\ntick 1\ndeliver vote n2->n1\n");
  const Opened conflict = recalled(parted, kN2, kN1);
  EXPECT_EQ(what_decides(conflict), "entries[]: term 2 ≠ term 1");
  EXPECT_EQ(conflict.message().receiver.pointed, 3U);
}

picture::Content rows_of(session::Session& session, presenting::Subject subject) {
  presenting::Stage stage;
  stage.show(session);
  subject.form = picture::Form::kRows;
  return presenting::content_of(stage, subject);
}

TEST(CloseUps, ALostAnswerHasItsClientAndTheRepeatIsMarkedOnlyIfItWasSkipped) {
  for (const bool skips : {true, false}) {
    session::Session session =
        played_to_end("nodes 3\n" + kLed + "tick 2\nappend s a\nuntil in-flight reply n1->* = 1\n");
    if (!skips) give(session, "mistake no-dedupe on");
    presenting::Subject subject{.only_named_clients = true};
    EXPECT_TRUE(rows_of(session, subject).clients.empty());
    give(session, "drop reply n1->*");
    EXPECT_EQ(picture::client_word(rows_of(session, subject).clients.at(0)), "answer lost");
    give(session, "until applied n1 = 4 within 90");
    subject.pointed.entries = {3, 4};
    EXPECT_EQ(rows_of(session, subject).node(kN1)->note.text.text(),
              skips ? "skipped entry 4" : "");
    const Opened inside = opened(session, {kN1});
    EXPECT_THAT(inside.all_text(), HasSubstr(skips ? "entry 4 repeats entry 3" : "s=aa"));
    EXPECT_EQ(inside.node().machine.skipped.index, skips ? 4U : 0U);
    expect_tidy(inside);
  }
}

TEST(SlideCounts, AnInheritedEntryIsCommittedByTheLeadersOwnAndAQuestionDropsThatCount) {
  session::Session session =
      played_to_end("nodes 3\n" + kLed +
                    "hold n2->n1\nhold n3->n1\nput x 2 via n1\ntick 3\ncrash n1\ncampaign "
                    "n2\nuntil commit n2 = 4 within 9\n");
  EXPECT_EQ(rows_of(session, {.counted = {2, {1}}}).counts.at(0).index, 2U);
  std::vector<presenting::Cue> cues(
      3, {.at = session.position(), .focus = {1, "", {{lesson::FocusKind::kLog, {}, {}, 3, ""}}}});
  cues.back().answers = true;
  const presenting::ClassScene scene = *presenting::ClassScene::of(session, cues);
  EXPECT_EQ(scene.content(0).counts.at(0).index, 4U);
  EXPECT_TRUE(scene.content(1).counts.empty());
}

TEST(CloseUps, AShortCommandIsShownHoweverLongTheLogIs) {
  session::Session session = played_to_end("nodes 3\n" + kLed + "hold n1->n3\n");
  for (int writes = 0; writes < 14; ++writes) {
    give(session, "put x 1 via n1");
    give(session, "tick 2");
    EXPECT_EQ(opened(session, {kN1}).node().disk.log->commands.count(1), 1U);
    EXPECT_THAT(opened(session, oldest(session, kN1, kN3)).all_text(), Not(HasSubstr("…")));
  }
}

TEST(CloseUps, ADroppedMessageStaysAndAnUnknownOneOpensNothing) {
  session::Session session = played_to_end(kConflict);
  const presenting::CloseUpOf vote = oldest(session, kN2, kN1);
  give(session, "drop vote n2->n1");
  EXPECT_EQ(opened(session, vote).words.headline, "The message is lost: it was dropped by hand");
  EXPECT_THROW(opened(session, {.message = 99999}), std::bad_optional_access);
  EXPECT_THROW(opened(session, {raft::NodeId{8}}), std::bad_optional_access);
}

TEST(CloseUps, CoversHideTheVerdictAndTheirValues) {
  session::Session session = played_to_end(kConflict + "deliver vote n2->n1\n");
  const presenting::CloseUpOf append = oldest(session, kN2, kN1);
  for (const lesson::Covers& covers :
       {covering(Coverable::kForecast), covering(Coverable::kMessages),
        covering(Coverable::kLog, kN1), covering(Coverable::kTerm, kN1)}) {
    const Opened hidden = opened(session, append, covers);
    for (const char* verdict : {"refuse", "≠", "success", "expects"})
      EXPECT_THAT(hidden.all_text(), Not(HasSubstr(verdict)));
    expect_tidy(hidden);
  }
  EXPECT_THAT(opened(session, append, covering(Coverable::kMessages)).all_text(),
              HasSubstr("prevLogIndex ?"));
  EXPECT_THAT(opened(session, {kN2}, covering(Coverable::kMatch)).all_text(),
              HasSubstr("n3 nextIndex ?"));
  EXPECT_THAT(opened(session, {kN1}, covering(Coverable::kForecast)).all_text(),
              Not(HasSubstr("crash")));
  for (const char* command : {"tick 0.001", "crash n1"}) {
    give(session, command);
    for (const auto& [what, secret] : {std::pair{Coverable::kVote, "votedFor n2"},
                                       {Coverable::kTerm, "currentTerm 3"},
                                       {Coverable::kLog, "y=8"},
                                       {Coverable::kCommit, "commitIndex 2"},
                                       {Coverable::kStore, "lastApplied 2, y=1"}}) {
      EXPECT_THAT(opened(session, {kN1}).all_text(), HasSubstr(secret));
      const Opened hidden = opened(session, {kN1}, covering(what, kN1));
      EXPECT_THAT(hidden.all_text(), Not(HasSubstr(secret)));
      EXPECT_EQ(hidden.flaws(0), "") << secret;
    }
  }
}

TEST(CloseUps, ALongCommandDoesNotLookLikeANoOp) {
  session::Session session = played_to_end("nodes 3\n" + kLed);
  EXPECT_THAT(opened(session, {kN1}).all_text(), Not(HasSubstr("city")));
  give(session, "put city " + std::string(60, 'a') + " via n1");
  give(session, "tick 2");
  EXPECT_THAT(opened(session, {kN1}).all_text(), HasSubstr("\nwrite city\n"));
}

TEST(CloseUps, AnAnswerThatStaysOnASlideOpensItsReply) {
  session::Session session =
      played_to_end("nodes 5\n" + kLed + "crash n3\ncrash n4\ncrash n5\nput x 2 via n1\ntick 3\n");
  presenting::Stage stage;
  stage.show(session);
  const picture::Content slide =
      presenting::content_of(stage, {.form = picture::Form::kRows, .counted = {3, {1}}});
  ASSERT_FALSE(slide.messages.empty());
  ASSERT_EQ(slide.messages.back().passage, picture::Passage::kArrived);
  EXPECT_THAT(opened(session, {.message = slide.messages.back().id}).all_text(),
              HasSubstr("matchIndex 3"));
}

TEST(CloseUps, ALyingDiskIsNotBelieved) {
  session::Session session =
      played_to_end("nodes 3\n" + kLed + "disk n1 lie\nput x 2 via n1\ntick 3\n");
  EXPECT_EQ(opened(session, {kN1}).words.headline, "Inside n1: its disk lacks entry 3");
  expect_tidy(opened(session, {kN1}));
  EXPECT_EQ(opened(session, {kN1}, covering(Coverable::kForecast)).node().disk.log->last, 3U);
  give(session, "crash n1");
  EXPECT_EQ(opened(session, {kN1}).sentence(),
            "It has lost entry 3. Its store falls back from entry 3 to entry 2.");
}

TEST(CloseUps, NineNodesWithLongLogsAndOtherNamesFitAboveAQuestion) {
  session::Session session = played_to_end("nodes 9\n" + kLed + "hold n1->n2\ncrash n3\n");
  for (int key = 0; key < 110; ++key) give(session, "put key" + std::to_string(key) + " 1 via n1");
  give(session, "tick 2");
  presenting::Stage stage;
  stage.show(session);
  for (const presenting::CloseUpOf& what :
       {presenting::CloseUpOf{kN1}, {kN3}, {raft::NodeId{9}}, oldest(session, kN1, kN2)}) {
    Opened close_up{presenting::content_of(stage, {.names = {"S1", "S2"}}), {}};
    close_up.words = presenting::CloseUps().show(stage, &session, what, close_up.content).value();
    EXPECT_THAT(close_up.all_text(), Not(HasSubstr("n1")));
    expect_tidy(close_up);
    close_up.words.options = {{"It keeps it"}, {"It loses it"}};
    EXPECT_EQ(close_up.flaws(0), "");
  }
}

TEST(CloseUps, AnOwnCoreIsNotAskedForAVerdict) {
  session::Session session = played_to_end(
      "nodes 3\n" + kLed + "hold n1->n2\nput x 2 via n1\ntick 1\n", claims::planted_core("none"));
  const presenting::CloseUpOf append = oldest(session, kN1, kN2);
  EXPECT_THAT(opened(session, append).all_text(), HasSubstr("Your program decides"));
  EXPECT_EQ(opened(session, append).message().answer.heading, "");
  give(session, "deliver m" + std::to_string(append.message));
  give(session, "tick 1");
  EXPECT_EQ(opened(session, append).message().answer.heading, "n2 answers");
  give(session, "crash n1");
  EXPECT_EQ(opened(session, {kN1}).node().disk.log->last, session.view().node(kN1)->last.value);
  EXPECT_EQ(opened(session, {kN1}).node().memory.role, "leader");
  give(session, "restart n1");
  give(session, "until converged within 100");
}

TEST(CloseUps, ATraceShowsNoValueThatItDoesNotReport) {
  const claims::Record record(claims::run_of_text(kLagging + "crash n3\ntick 1\n").recording);
  for (const claims::Detail detail : claims::kDetails) {
    explain::TraceRun trace = *explain::TraceRun::read(trace_of(record, detail).text, "test");
    for (std::size_t part = 1; part <= 10; ++part) {
      trace.seek(trace.lines() * part / 10);
      presenting::Stage stage;
      stage.show(trace);
      for (const sim::NodeView& node : stage.view().nodes) {
        const Opened close_up = opened(stage, nullptr, {node.id});
        EXPECT_FALSE(close_up.node().disk.term_and_vote.term);
        EXPECT_FALSE(node.unknown.commit && close_up.node().memory.commit);
        EXPECT_FALSE(node.unknown.durable && close_up.node().disk.log);
        EXPECT_EQ(close_up.node().machine.store.front().text, "?");
        EXPECT_EQ(close_up.flaws(part), "");
      }
      for (const sim::MessageView& message : stage.view().messages) {
        if (message.from.node == raft::kNoNode || message.to.node == raft::kNoNode) continue;
        const Opened close_up = opened(stage, nullptr, {.message = message.id});
        EXPECT_THAT(close_up.all_text(), HasSubstr("does not report"));
        EXPECT_THAT(close_up.all_text(), Not(HasSubstr("matchIndex 0")));
        EXPECT_EQ(close_up.flaws(part), "");
      }
    }
  }
}

}  // namespace
}  // namespace close_up_claims
