// A candidate or leader has voted for itself, whether a line says so or not.
#include "app/addons/own_raft/readers/print_rules.h"
#include "tests/addons/own_raft/readers/told.h"

namespace check_test {
namespace {

std::string role(int term, const std::string& word, const std::string& more = "") {
  return told(1, 1, term, R"("kind":"role","role":")" + word + '"' + more);
}
std::string grants(int term) {
  return told(1, 1, term, R"("kind":"vote","candidate":3,"granted":true)");
}
std::string stored(int term) { return told(1, 1, term, R"("kind":"durable","last":0)"); }
std::string restarts(int term) {
  return told(1, 1, term, R"("kind":"crash")") + told(1, 1, term, R"("kind":"restart")");
}

TEST(TraceOwnVote, AnotherVoteInThatTermIsASecondOne) {
  const Names twice = {"vote-once"};
  EXPECT_EQ(broken_in(role(1, "candidate") + grants(1)), twice);
  EXPECT_EQ(broken_in(role(1, "leader", R"(,"vote":-1)") + grants(1)), twice);
  EXPECT_EQ(broken_in(grants(1) + role(1, "candidate")), twice);
  EXPECT_EQ(broken_in(stored(0) + role(1, "candidate") + grants(1)), twice);
  EXPECT_EQ(broken_in(role(1, "candidate") + stored(1) + restarts(1) + grants(1)), twice);
  EXPECT_EQ(broken_in(role(1, "candidate") + restarts(1) + grants(1)), twice);
}

TEST(TraceOwnVote, WhatIsNoSecondVote) {
  EXPECT_EQ(broken_in(role(1, "candidate") + grants(2)), Names{});
  EXPECT_EQ(broken_in(role(1, "pre-candidate") + grants(1)), Names{});
  // The crash came before the disk had the candidacy.
  EXPECT_EQ(broken_in(stored(0) + role(1, "candidate") + restarts(0) + grants(1)), Names{});
  // The line of the new term still has the old role.
  EXPECT_EQ(
      broken_in(role(1, "leader") + told(1, 1, 2, R"("kind":"term","role":"leader")") + grants(2)),
      Names{});
}

TEST(TraceOwnVote, BothFactsOfADoubleVoteNameTheirVote) {
  const auto report = check::check_trace(one_run(role(1, "candidate") + grants(1)).records);
  ASSERT_EQ(broken_in(report), Names{"vote-once"});
  EXPECT_EQ(report.violations[0].earlier.text.text(), "n1's vote in term 1 for n1 counts");
  EXPECT_EQ(report.violations[0].later.text.text(), "n1's vote in term 1 for n3 counts");
}

TEST(TraceOwnVote, AnElectionMayBePrintedBeforeTheTermIsRaised) {
  const auto rules = check::read_print_rules(check::ready_rules("dslogs").value());
  const auto broken = [&](const std::string& printed) {
    check::LongNumbers servers;
    return broken_in(check::trace_of_print(*rules, printed, servers)->text);
  };
  const std::string votes = "000100 VOTE S1 Granting Vote to S2 at T1\n";
  const std::string campaigns = "000200 VOTE S1 Starting election T1\n";
  EXPECT_EQ(broken(votes + campaigns), Names{});
  EXPECT_EQ(broken(campaigns + votes), Names{"vote-once"});
}

}  // namespace
}  // namespace check_test
