// What clients heard, with a verdict, wherever one stands in the run.
#include <gtest/gtest.h>

#include <algorithm>

#include "app/explaining/explain/answers.h"
#include "app/explaining/explain/checks.h"
#include "app/simulation/session/history_known.h"
#include "app/simulation/session/run_scenario.h"

namespace explain {
namespace {

// n1 leads a minority and answers a local read with what n4 has overwritten.
constexpr std::string_view kStale = R"(seed 3
nodes 5
timer n1 1
until leader n1 within 40
put x old
until converged within 40
get x via n1 as c5
until result r2 = ok within 30
partition {n1 n2} {n3 n4 n5}
put x lost via n1 as c3
timer n4 1
until leader n4 within 60
put x new via n4 as c4
until result r4 = ok within 40
get x via n1 read=local as c2
until result r5 = ok within 20
get x via n4 as c4
until result r6 = ok within 40
put x 2 via n3 as c6
until result r7 = refused not-leader within 20
)";

session::Session played(std::string_view text) {
  session::RunOutcome outcome = session::run_scenario_text(std::string(text), "test", {});
  EXPECT_TRUE(outcome.session);
  return *std::move(outcome.session);
}

void know_all(session::Session& session) {
  while (!session.follow_history(100)) {
  }
}

Answer answer(session::Session& session, std::uint64_t request) {
  const sim::Requests& requests = session.view().requests;
  return answer_of(requests, requests[request - 1], session.history_known());
}

bool broken(session::Session& session) {
  return checks_of(session, std::nullopt).row(check::Property::kLinearizability)->state ==
         CheckState::kViolated;
}

// The two writes overlap, so the clients cannot know that the local read is the wrong one.
TEST(Answers, NeitherOfTwoReadsThatContradictEachOtherIsBlamedAlone) {
  session::Session session = played(R"(seed 1
nodes 5
set apply-latency 0.5
tick 22.532
put x 1
tick 3.481
partition {n2}
tick 0.329
put x 2
tick 11.012
get x
tick 19.882
get x read=local via n2
tick 3.869
)");
  know_all(session);
  ASSERT_TRUE(broken(session));
  EXPECT_EQ(answer(session, 3).verdict, AnswerVerdict::kDisputed);
  EXPECT_EQ(answer(session, 3).reason.english(), "r4 read 1");
  EXPECT_EQ(answer(session, 4).verdict, AnswerVerdict::kDisputed);
  EXPECT_EQ(answer(session, 4).reason.english(), "r3 read 2");
  EXPECT_EQ(told_by_values(session.violations().front(), session.view().requests,
                           session.history_known(), session.facts())
                .earlier.node,
            raft::NodeId{2});
}

TEST(Answers, EachHasItsValueAndItsVerdict) {
  session::Session session = played(kStale);
  know_all(session);
  struct Expected {
    std::uint64_t request, node;
    const char* value;
    AnswerVerdict verdict;
    const char* reason;
  };
  const Expected all[] = {
      {1, 1, "old", AnswerVerdict::kOk, "n1 has committed it"},
      {2, 1, "old", AnswerVerdict::kOk, "it fits the answers before it"},
      {3, 1, "lost", AnswerVerdict::kPending, "n1 has not answered yet"},
      {4, 4, "new", AnswerVerdict::kOk, "n4 has committed it"},
      {5, 1, "old", AnswerVerdict::kStale, "r4 had written new"},
      {6, 4, "new", AnswerVerdict::kOk, "it fits the answers before it"},
      {7, 3, "2", AnswerVerdict::kRefused, "n3 does not lead"},
  };
  for (const Expected& expected : all) {
    const Answer one = answer(session, expected.request);
    EXPECT_EQ(one.node.value, expected.node) << "r" << expected.request;
    EXPECT_EQ(one.key, "x");
    EXPECT_EQ(one.value, expected.value) << "r" << expected.request;
    EXPECT_EQ(one.verdict, expected.verdict) << "r" << expected.request;
    EXPECT_EQ(one.reason.english(), expected.reason) << "r" << expected.request;
  }
  const auto newest = newest_answer(session.view().requests, session.history_known());
  ASSERT_TRUE(newest);
  EXPECT_EQ(newest->request, 7u);
}

TEST(Answers, AContradictionNamesBothValues) {
  session::Session session = played(kStale);
  know_all(session);
  ASSERT_FALSE(session.violations().empty());
  const check::Violation told =
      told_by_values(session.violations().front(), session.view().requests, session.history_known(),
                     session.facts());
  EXPECT_EQ(told.text.english(), "r5 read old although r4 had written new before r5 began");
  EXPECT_EQ(told.earlier.text.english(), "r4 wrote new through n4");
  EXPECT_EQ(told.later.text.english(), "r5 read old from n1");
  EXPECT_GT(told.later.id, told.earlier.id);
  EXPECT_GT(told.earlier.id, 0u);
}

// Wherever one goes, and however one comes there.
TEST(Answers, TheVerdictIsThatOfThePositionShown) {
  session::Session session = played(kStale);
  know_all(session);
  ASSERT_TRUE(broken(session));
  const std::uint64_t event = session.history_known().unexplained.front().returned;
  const std::uint64_t end = session.position().events;
  for (const std::uint64_t to : {std::uint64_t{0}, end, event - 1, event, event - 1, end}) {
    ASSERT_TRUE(session.seek(session::AtEvent{to}));
    know_all(session);
    EXPECT_EQ(broken(session), to >= event) << to;
    EXPECT_EQ(session.history_known().upto, to);
    EXPECT_FALSE(checks_of(session, std::nullopt).checking);
    if (to == event - 1) {
      EXPECT_EQ(answer(session, 5).verdict, AnswerVerdict::kPending);
    }
  }
  // Another future: the read asks a majority, and waits.
  ASSERT_TRUE(session.seek(session::AtEvent{event - 20}));
  ASSERT_TRUE(session.fork("other"));
  session.tick(sim::ticks(1));
  EXPECT_TRUE(checks_of(session, std::nullopt).checking);
  know_all(session);
  const bool here = broken(session);
  EXPECT_EQ(here, session.check_linearizability().verdict == check::Verdict::kNotLinearizable);
  ASSERT_TRUE(session.open_branch(0));
  ASSERT_TRUE(session.delete_branch(1));  // the one that was followed
  know_all(session);
  EXPECT_TRUE(broken(session));
}

TEST(Answers, WhatIsKnownStaysKnownWhenAnotherBranchGoes) {
  session::Session session = played(kStale);
  ASSERT_TRUE(session.fork("first"));
  ASSERT_TRUE(session.open_branch(0));
  ASSERT_TRUE(session.fork("second"));
  know_all(session);
  ASSERT_TRUE(session.delete_branch(1));
  know_all(session);
  EXPECT_FALSE(checks_of(session, std::nullopt).checking);
  EXPECT_EQ(session.history_known().branch, 1u);
}

// Nobody has to wait for what takes long, and meanwhile nothing is claimed.
TEST(Answers, WhatIsNotCheckedYetIsNotCalledHeld) {
  session::Session session = played("nodes 3\nclients 20 keys=1\ntick 600\n");
  ASSERT_FALSE(session.follow_history(50));
  const ChecksView checks = checks_of(session, std::nullopt);
  EXPECT_TRUE(checks.checking);
  const CheckRow& row = *checks.row(check::Property::kLinearizability);
  EXPECT_EQ(row.state, CheckState::kChecking);
  EXPECT_TRUE(row.why.english().starts_with("held up to event ")) << row.why.english();
  const sim::Requests& requests = session.view().requests;
  const auto done = std::find_if(requests.rbegin(), requests.rend(), [](const auto& request) {
    return request.outcome == sim::Outcome::kOk;
  });
  ASSERT_NE(done, requests.rend());
  EXPECT_EQ(answer(session, done->id).verdict, AnswerVerdict::kUnchecked);
  know_all(session);
  EXPECT_EQ(answer(session, done->id).verdict, AnswerVerdict::kOk);
  EXPECT_FALSE(checks_of(session, std::nullopt).checking);
}

}  // namespace
}  // namespace explain
