#include "app/addons/own_raft/trace_checks/trace_causes.h"

#include "tests/addons/own_raft/readers/told.h"

namespace check_test {
namespace {

std::string append(double tick, int node, int term, const std::string& entries) {
  return told(tick, node, term, R"("kind":"append","entries":[)" + entries + "]");
}

std::string vote_for(double tick, int node, int term, int candidate) {
  return told(tick, node, term,
              R"("kind":"vote","granted":true,"candidate":)" + std::to_string(candidate));
}

std::string role(double tick, int node, int term, const std::string& name) {
  return told(tick, node, term, R"("kind":"role","role":")" + name + "\"");
}

std::string commit(double tick, int node, int term, int index) {
  return told(tick, node, term, R"("kind":"commit","commit":)" + std::to_string(index));
}

TEST(TraceCauses, AVoteForAnOlderLogIsNamedAtTheVote) {
  const std::string logs =
      append(1, 1, 1, R"([1,1,"a"])") + append(1, 2, 1, R"([1,1,"a"],[2,1,"b"])");
  const std::string shorter = logs + role(5, 1, 2, "candidate") + vote_for(6, 2, 2, 1);
  const auto report = check::check_trace(one_run(shorter).records);
  ASSERT_EQ(broken_in(report), Names{"leader-completeness"});
  EXPECT_EQ(report.violations[0].event, 4u);
  EXPECT_EQ(report.violations[0].text.english(),
            "n2 votes in term 2 for n1, whose log ends with entry 1 (term 1); its own, which ends "
            "with entry 2 (term 1), is newer");
  EXPECT_EQ(report.violations[0].later.text.english().find("refuses"), std::string::npos);

  EXPECT_EQ(broken_in(logs + role(5, 2, 2, "candidate") + vote_for(6, 1, 2, 2)), Names{});
  // A later term at the end counts more than the length.
  EXPECT_EQ(broken_in(logs + append(2, 3, 2, R"([1,2,"c"])") + role(5, 3, 3, "candidate") +
                      vote_for(6, 2, 3, 3)),
            Names{});
  // What the candidate said about itself is better than what was seen of it.
  EXPECT_EQ(
      broken_in(logs +
                told(5, 1, 2, R"("kind":"send","type":"vote","to":2,"index":2,"entry_term":1)") +
                vote_for(6, 2, 2, 1)),
      Names{});
  // Whose log is not told may hold everything.
  EXPECT_EQ(broken_in(append(1, 2, 1, R"([1,1,"a"])") + role(5, 1, 2, "candidate") +
                      vote_for(6, 2, 2, 1)),
            Names{});
}

// Its length alone says nothing about its terms.
TEST(TraceCauses, ALogWithoutItsEntriesMayBeAnyLog) {
  EXPECT_EQ(broken_in(append(1, 2, 1, R"([1,1,"a"])") +
                      told(5, 1, 2, R"("kind":"role","role":"candidate","last":1)") +
                      vote_for(6, 2, 2, 1)),
            Names{});
  EXPECT_EQ(broken_in(append(1, 2, 1, R"([1,1,"a"])") +
                      told(5, 1, 2, R"("kind":"role","role":"candidate","last":0)") +
                      vote_for(6, 2, 2, 1)),
            Names{"leader-completeness"});
}

// Figure 8 of the paper: n1 commits what it had appended in term 2.
TEST(TraceCauses, AnOlderTermIsNotCommittedByCounting) {
  const std::string before = append(1, 1, 2, R"([1,2,"a"])") + role(5, 1, 4, "leader");
  EXPECT_EQ(broken_in(before + commit(6, 1, 4, 1)), Names{"leader-completeness"});
  const std::string own = before + append(6, 1, 4, R"([2,4,"b"])");
  EXPECT_EQ(broken_in(own + commit(7, 1, 4, 1) + commit(9, 1, 4, 2)), Names{"leader-completeness"});

  EXPECT_EQ(broken_in(own + commit(7, 1, 4, 2)), Names{});
  EXPECT_EQ(broken_in(own + commit(7, 1, 4, 1) + commit(7, 1, 4, 2)), Names{}) << "entry by entry";
  EXPECT_EQ(broken_in(before + told(6, 1, 5, R"("kind":"term")") + commit(7, 1, 5, 1)), Names{})
      << "a follower learns of it";
  const std::string committed = append(1, 2, 2, R"([1,2,"a"])") + commit(1, 2, 2, 1);
  EXPECT_EQ(broken_in(committed + before + commit(6, 1, 4, 1)), Names{}) << "it was committed";
}

TEST(TraceCauses, TheEvidenceNamesTheIndexThatWasCommitted) {
  const std::string text =
      append(1, 1, 2, R"([1,2,"a"])") + role(5, 1, 4, "leader") + commit(6, 1, 4, 1);
  const check::TraceReport report = check::check_trace(one_run(text).records);
  ASSERT_EQ(report.violations.size(), 1u);
  EXPECT_EQ(report.violations.front().later.text.text(), "n1 commits up to entry 1");
}

TEST(TraceCauses, AVoteMustOutliveARestart) {
  EXPECT_EQ(broken_in(file_text("vote-lost-at-restart.jsonl")), Names{"monotonic"});
  const auto restart = [](const std::string& vote) {
    return vote_for(1, 1, 1, 2) + told(2, 1, 1, R"("kind":"crash")") +
           told(3, 1, 1, R"("kind":"restart","vote":)" + vote);
  };
  EXPECT_EQ(broken_in(restart("0")), Names{"monotonic"});
  EXPECT_EQ(broken_in(restart("2")), Names{});
}

// The vote was never stored, and no reply is told: the second one shows that the first is lost.
TEST(TraceCauses, TwoVotesOfATermAreFoundWithoutReplies) {
  const std::string stored = R"("kind":"durable","last":0,"stored_term":1,"stored_vote":-1)";
  const std::string down =
      told(3, 1, 1, R"("kind":"crash")") + told(4, 1, 1, R"("kind":"restart","vote":-1,"last":0)");
  const std::string living = told(2, 1, 1, R"("kind":"receive","type":"append","from":2)");
  const std::string first = told(1, 1, 1, stored) + vote_for(1, 1, 1, 2);
  const auto report =
      check::check_trace(one_run(first + living + down + vote_for(6, 1, 1, 3)).records);
  ASSERT_EQ(broken_in(report), Names{"vote-once"});
  EXPECT_EQ(report.violations[0].event, 6u);
  EXPECT_EQ(broken_in(first + down + vote_for(6, 1, 1, 3)), Names{})
      << "it may have crashed before it told anybody";
  EXPECT_EQ(broken_in(first + living + down + vote_for(6, 1, 1, 2)), Names{});
}

// The leader asks for what follows an entry, is refused, and asks.
std::string walk(int rounds, int step, bool answers_arrive) {
  std::string out = role(0, 1, 1, "leader");
  for (int i = 0; i < rounds; ++i) {
    const std::string before = R"(,"index":)" + std::to_string(90 - i * step);
    out += told(i + 0.1, 1, 1, R"("kind":"send","type":"append","to":2,"entry_term":1)" + before);
    out += told(i + 0.3, 2, 1, R"("kind":"send","type":"append-reply","to":1,"reject":true)");
    if (answers_arrive)
      out += told(i + 0.5, 1, 1, R"("kind":"receive","type":"append-reply","from":2)");
  }
  return out;
}

TEST(TraceCauses, ALeaderWalksBackWhenItIsRefused) {
  const auto report = check::check_trace(one_run(walk(8, 0, true)).records);
  ASSERT_EQ(broken_in(report), Names{"liveness"});
  EXPECT_EQ(report.violations[0].text.english(),
            "n2 has refused 5 times what follows entry 90, and n1, leader of term 1, does not go "
            "back to an earlier one");
  EXPECT_EQ(broken_in(walk(20, 1, true)), Names{});
  EXPECT_EQ(broken_in(walk(4, 0, true)), Names{});
  EXPECT_EQ(broken_in(walk(20, 0, false)), Names{"liveness"});
  EXPECT_EQ(broken_in(walk(8, 0, false)), Names{}) << "the answers may have been lost";

  // Ten refusals of the term before are still under way, and none says what it refuses.
  std::string late = role(0, 1, 1, "leader");
  const auto send = [](double tick, int term, int before) {
    return told(tick, 1, term,
                R"("kind":"send","type":"append","to":2,"index":)" + std::to_string(before));
  };
  const std::string refused = R"("kind":"receive","type":"append-reply","from":2,"reject":true)";
  for (int i = 0; i < 10; ++i) late += send(1, 1, 90);
  late += role(2, 1, 3, "leader");
  for (int i = 0; i < 10; ++i) late += send(3 + i, 3, 80) + told(3.5 + i, 1, 3, refused);
  EXPECT_EQ(broken_in(late), Names{});
  for (int i = 0; i < 10; ++i) late += send(13 + i, 3, 80) + told(13.5 + i, 1, 3, refused);
  EXPECT_EQ(broken_in(late), Names{"liveness"}) << "more than the late ones";
  const std::string accepted = R"("kind":"receive","type":"append-reply","from":2,"reject":false)";
  EXPECT_EQ(broken_in(late + told(30, 1, 3, accepted)), Names{}) << "it has caught up after all";

  // The refusals alone are told, with the entry that is missing.
  std::string refusals;
  for (int i = 0; i < 12; ++i) {
    refusals +=
        told(i, 2, 1, R"("kind":"send","type":"append-reply","to":1,"reject":true,"index":7)");
  }
  EXPECT_EQ(broken_in(refusals), Names{"liveness"});
}

}  // namespace
}  // namespace check_test
