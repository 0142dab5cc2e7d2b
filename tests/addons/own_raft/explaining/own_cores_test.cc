// Questions about raft.py with planted mistakes, and about the traces of those runs.
#include <algorithm>
#include <filesystem>

#include "app/addons/own_raft/explaining/trace_answers.h"
#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/own_program.h"
#include "tests/claims/runs.h"
#include "tests/claims/traces.h"
#include "tests/source_tree.h"
#include "tests/why/asked.h"

namespace why {
namespace {

const std::string kStarted = "nodes 3\nnetwork perfect\ncampaign n1\nuntil leader n1";
const std::string kLagging = kStarted + " and converged\ncut n1 n3\nput x 1\ntick 3\nheal\n";
const std::string kOneWrite = kStarted + "\nput x 1 via n1\ntick 36\n";
const std::string kLongerLog =
    "boot n1 log=1,1,1 term=2\nboot n2 log=1,2 term=2 commit=2\nboot n3 log=1,2 term=2 commit=2\n"
    "network perfect\ncampaign n1\ntick 5\n";
const std::string kTwoCutOff = kStarted + " and converged\ncut n1 *\nput x 1 via n1\ntick 2\n";

session::Session planted_run(const std::string& change, const std::string& scenario) {
  return std::move(session::run_scenario_text(
                       scenario, "test", {std::nullopt, nullptr, "", claims::planted_core(change)})
                       .session.value());
}

explain::TraceRun trace_from(const session::Session& run,
                             claims::Detail detail = claims::Detail::kWhole) {
  return *explain::TraceRun::read(claims::trace_of(claims::Record(run.recording()), detail).text,
                                  "run.jsonl");
}

template <class Run>
Answer answer_about(Run&& run, const std::string& question) {
  return *answer(run, *parse_question(question));
}

std::string told(const Answer& answer) { return text_of(answer).english(); }
std::string difference_in(const Answer& answer) {
  return answer.difference ? std::string(answer.difference->name) : "";
}

TEST(WhyWithOwnCores, ALeaderThatDoesNotGoBackIsNamedAndNoHealedLink) {
  session::Session run = planted_run("keeps-next", kLagging + "tick 30\n");
  const explain::TraceRun trace = trace_from(run);
  for (const Answer& found : {answer_about(run, "behind n3"), answer_about(trace, "behind n3")}) {
    const std::string text = told(found);
    EXPECT_TRUE(text.starts_with(
        "n3 has refused 28 appends, and n1 has not gone back. n3 lacks entry 2: n3 has refused "))
        << text;
    EXPECT_TRUE(has(text, "it lacks the previous entry, 2:1")) << text;
    EXPECT_FALSE(has(text, "link") || has(text, "lost")) << text;
    ASSERT_TRUE(found.difference);
    EXPECT_EQ(found.events.front().at, found.difference->cause.at);
  }
  EXPECT_EQ(difference_in(answer_about(run, "behind n2")), "");
  EXPECT_EQ(difference_in(answer_about(run, "vote n3")), "");
  ASSERT_TRUE(run.seek(session::AtPosition{answer_about(run, "behind n3").events.front().at}));
  const auto is_refusal_at_leader = [&](const sim::Fact& fact) {
    return fact.event == run.position().events && fact.kind == sim::FactKind::kReceive &&
           fact.node.value == 1 && fact.content->reject;
  };
  EXPECT_TRUE(std::any_of(run.facts().begin(), run.facts().end(), is_refusal_at_leader));
}

TEST(WhyWithOwnCores, RefusalsCountBeforeTheyProveADifference) {
  session::Session run = planted_run("keeps-next", kLagging + "tick 30\n");
  explain::TraceRun trace = trace_from(run);
  ASSERT_TRUE(run.seek(session::AtTick{{11500}}) && trace.go_to(session::AtTick{{11500}}));
  for (const Answer& found : {answer_about(run, "behind n3"), answer_about(trace, "behind n3")})
    EXPECT_TRUE(told(found).starts_with("n3 lacks entry 2: n3 has refused 4 appends of n1"))
        << told(found);
  ASSERT_TRUE(trace.go_to(session::AtTick{{25000}}));
  EXPECT_TRUE(told(answer_about(trace, "behind n3"))
                  .starts_with("By a later line of the trace, n3 has refused 28"));
}

TEST(WhyWithOwnCores, ALeaderThatNeverRepeatsALostAppendIsNamed) {
  const std::string text =
      told(answer_about(planted_run("never-resends", kLagging + "tick 5\n"), "behind n3"));
  EXPECT_TRUE(has(text, "n1 has not sent entry 2 to n3 again since m")) << text;
  EXPECT_TRUE(has(text, "n1's next index for n3 is 3")) << text;
}

TEST(WhyWithOwnCores, AMissingCommitIsASuspicion) {
  const Answer found = answer_about(planted_run("never-commits", kOneWrite), "not committed 2");
  EXPECT_EQ(difference_in(found), "majority-not-committed");
  EXPECT_TRUE(told(found).starts_with("This may be a mistake: n1 knows that")) << told(found);
}

TEST(WhyWithOwnCores, AWrongVoteComesBeforeTheViolation) {
  const Answer found = answer_about(planted_run("compares-length", kLongerLog), "vote n2");
  EXPECT_TRUE(told(found).starts_with(
      "Your n2 votes for n1; the reference core refuses. This run violated"))
      << told(found);
}

TEST(WhyWithOwnCores, ATimerThatFiresAlthoughHeartbeatsArrive) {
  const Answer found =
      answer_about(planted_run("keeps-timer", kStarted + "\ntick 25\n"), "term n1");
  const std::string text = told(found);
  EXPECT_TRUE(text.starts_with("This may be a mistake: the election timer of n")) << text;
  EXPECT_TRUE(has(text, "kept arriving")) << text;
  EXPECT_TRUE(links_have(found, {"n1 asks for votes", "term 3"}));
}

TEST(WhyWithOwnCores, ACorrectCoreHasNoDifferenceAndItsReasonsAreDerived) {
  session::Session run =
      planted_run("none", kLongerLog.substr(0, kLongerLog.rfind("tick")) + "tick 1.2\n");
  EXPECT_TRUE(links_have(answer_about(run, "term n1"), {"campaign n1", "term 3"}));
  const std::string text = told(answer_about(run, "not leader n1"));
  EXPECT_TRUE(
      has(text, "n2 refused n1, as Raft demands: its own last entry 2:2 is newer than n1's 3:1"))
      << text;
}

TEST(WhyWithOwnCores, AcknowledgementsCountIfTheLeaderReportsNoProgress) {
  const std::string scenario = "nodes 5" + kStarted.substr(7) +
                               "\ntick 3\npartition {n1 n2} {n3 n4 n5}\nput x 1 via n1\ntick 4\n";
  session::Session run = planted_run("quiet", scenario);
  EXPECT_EQ(present_of(answer_about(run, "not committed 2")),
            "n1 knows of 2 copies and needs 3. The link from n1 to n3 is cut. The link from n1 to "
            "n4 is cut. The link from n1 to n5 is cut.");
  const std::string text = told(answer_about(trace_from(run), "not committed 2"));
  EXPECT_TRUE(text.starts_with("n1 knows of 2 copies and needs 3. The last ")) << text;
}

TEST(WhyWithOwnCores, TheSearchLeavesNoCallInTheRecording) {
  session::Session run = planted_run("none", kTwoCutOff);
  const std::size_t calls = session::program_of(run)->steps().size();
  const sim::Digest digest = run.cluster().digest();
  const Answer found = answer_about(run, "not committed 2");
  const WayOn way = find_way_on(run, found);
  EXPECT_TRUE(way.text.english().ends_with("if you heal the network.")) << way.text.english();
  EXPECT_EQ(session::program_of(run)->steps().size(), calls);
  EXPECT_EQ(run.cluster().digest(), digest);
  const std::string written = *scenario_of(run, found, way, "");
  EXPECT_TRUE(written.ends_with("expect committed 2:1\n")) << written;
  EXPECT_EQ(session::run_scenario_text(written, "way",
                                       {std::nullopt, nullptr, "", claims::planted_core("none")})
                .exit,
            session::Exit::kOk);
}

TEST(WhyWithOwnCores, ASearchInAFloodCanBeCancelledWithinATry) {
  session::Session run = planted_run("refuses-appends", kOneWrite);
  std::vector<std::uint64_t> shown;
  const auto cancel_the_third = [&](std::uint64_t permille) {
    // The first try, and the start of a process, show 0.
    if (permille > 0) shown.push_back(permille);
    return shown.size() < 3;
  };
  const WayOn way = find_way_on(run, answer_about(run, "not committed 2"), cancel_the_third);
  EXPECT_EQ(way.can_happen, std::nullopt);
  ASSERT_EQ(shown.size(), 3U);
  EXPECT_EQ(shown.front(), shown.back());
}

TEST(WhyWithOwnCores, TheSearchNamesACoreThatHasChanged) {
  session::Session run = planted_run("none", kTwoCutOff);
  ASSERT_TRUE(session::program_of(run)->allow(claims::planted_core("quiet")));
  const WayOn way = find_way_on(run, answer_about(run, "not committed 2"));
  EXPECT_EQ(way.can_happen, std::nullopt);
  EXPECT_TRUE(has(way.text.english(), "no longer gives the answers")) << way.text.english();
  EXPECT_FALSE(has(way.text.english(), "failed"));
}

TEST(WhyInTraces, WhatATraceLacksIsNotReported) {
  const explain::TraceRun trace = trace_from(run_of(kOneWrite), claims::Detail::kOnlyRoles);
  for (const char* question : {"not committed 2", "not applied n2 1", "behind n2", "vote n2",
                               "commit n1", "value n1 x", "not answered r1"}) {
    const Answer found = answer_about(trace, question);
    EXPECT_FALSE(found.reported) << question;
    EXPECT_TRUE(has(told(found), "trace does not report")) << told(found);
    EXPECT_EQ(way_on_in_trace(found).can_happen, std::nullopt) << question;
  }
  EXPECT_TRUE(told(answer_about(trace, "no leader")).starts_with("n1 leads term 1, since tick"));
}

TEST(WhyInTraces, EveryQuestionHasAnAnswerAtEveryLineOfOddTraces) {
  std::size_t answers = 0;
  for (const char* folder :
       {"assets", "tests/addons/own_raft/readers/traces", "tests/faults/traces",
        "tests/hostile/trace", "tests/fuzzers/corpus/trace"}) {
    for (const auto& file : std::filesystem::directory_iterator(in_source_tree(folder))) {
      if (file.path().extension() != ".jsonl") continue;
      Result<explain::TraceRun> trace = explain::TraceRun::open(file.path().string());
      for (std::size_t line = 0; trace && line <= trace->lines(); ++line) {
        trace->seek(line);
        for (const char* question :
             {"not committed 1", "not applied n2 1:1", "no leader", "not leader n1", "behind n2",
              "term n1", "vote n2", "commit n1", "value n1 x"}) {
          const Result<Answer> found = answer(*trace, *parse_question(question));
          if (!found) continue;
          ++answers;
          EXPECT_FALSE(found->reason.empty() || has(told(*found), "n0") || has(told(*found), " m0"))
              << file.path() << " " << line << ": " << told(*found);
        }
      }
    }
  }
  EXPECT_GT(answers, 1000U);
}

}  // namespace
}  // namespace why
