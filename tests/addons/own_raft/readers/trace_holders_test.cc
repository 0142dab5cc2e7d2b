#include "app/addons/own_raft/trace_checks/trace_holders.h"

#include "tests/addons/own_raft/readers/told.h"

namespace check_test {
namespace {

std::string appended(double tick, int node, int term, const std::string& entries) {
  return told(tick, node, term, R"("kind":"append","entries":[)" + entries + "]");
}

std::string truncate(double tick, int node, int term, int from) {
  return told(tick, node, term, R"("kind":"truncate","from":)" + std::to_string(from));
}

std::string acknowledge(double tick, int node, int term, int index) {
  return told(tick, node, term,
              R"("kind":"send","type":"append-reply","to":1,"reject":false,"index":)" +
                  std::to_string(index));
}

std::string committed(double tick, int node, int term, int index) {
  return told(tick, node, term, R"("kind":"commit","commit":)" + std::to_string(index));
}

// A stale append comes behind a later one, and the follower cuts its log for it.
TEST(TraceHolders, WhatWasAcknowledgedStays) {
  const std::string both = appended(1, 2, 1, R"([1,1,"a"],[2,1,"b"])") + acknowledge(1, 2, 1, 2);
  const std::string stale = truncate(2, 2, 1, 1) + appended(2, 2, 1, R"([1,1,"a"])");
  const auto report = check::check_trace(one_run(both + stale + acknowledge(2, 2, 1, 1)).records);
  ASSERT_EQ(broken_in(report), Names{"leader-completeness"});
  EXPECT_EQ(report.violations[0].event, 3u);
  EXPECT_EQ(report.violations[0].text.english(),
            "n2 removes entry 2 (term 1), which it has acknowledged in term 1: its leader counts "
            "on it");
  // The same without a truncate line.
  EXPECT_EQ(broken_in(both + appended(2, 2, 1, R"([1,1,"a"])") + acknowledge(2, 2, 1, 1)),
            Names{"leader-completeness"});

  EXPECT_EQ(broken_in(both + stale + appended(2, 2, 1, R"([2,1,"b"])") + acknowledge(2, 2, 1, 2)),
            Names{})
      << "it is back before anything else happens";
  EXPECT_EQ(broken_in(both + truncate(2, 2, 2, 2) + acknowledge(2, 2, 2, 1)), Names{})
      << "the leader of another term may not have it";
  EXPECT_EQ(broken_in(both + stale + told(2, 2, 1, R"("kind":"crash")")), Names{})
      << "killed before it was done";
  const std::string stored = told(2, 2, 1, R"("kind":"durable","last":2)");
  EXPECT_EQ(broken_in(appended(1, 2, 1, R"([1,1,"a"],[2,1,"b"])") + stored +
                      acknowledge(1, 2, 1, 2) + appended(2, 2, 1, R"([1,1,"a"])") + stored),
            Names{})
      << "it tells what it had already, and its log is as long as before";
}

// As trace.go tells it in the labs: the mistake is named before the commit that rests on it.
TEST(TraceHolders, AStaleAppendInTheLabs) {
  const check::ToldRun run = one_run(file_text("stale-append.jsonl"));
  EXPECT_EQ(run.name, "TestStaleAppend");
  const auto report = check::check_trace(run.records);
  ASSERT_EQ(broken_in(report), (Names{"leader-completeness", "leader-completeness"}));
  EXPECT_EQ(report.violations[0].event, 27u);
  EXPECT_EQ(report.violations[1].text.english(),
            "n1, leader of term 1, commits entry 2 (term 1), which 2 of 3 servers do not hold");
}

TEST(TraceHolders, WhatIsCommittedStaysInEveryTerm) {
  const std::string before = appended(1, 2, 1, R"([1,1,"a"],[2,1,"b"])") + committed(1, 2, 1, 1);
  EXPECT_EQ(broken_in(before + truncate(2, 2, 2, 1) + acknowledge(2, 2, 2, 0)),
            Names{"leader-completeness"});
  EXPECT_EQ(broken_in(before + truncate(2, 2, 2, 2) + acknowledge(2, 2, 2, 1)), Names{});
  EXPECT_EQ(broken_in(before + truncate(2, 2, 2, 1) +
                      told(2, 2, 2, R"("kind":"snapshot","index":5,"entry_term":1)") +
                      acknowledge(2, 2, 2, 5)),
            Names{})
      << "a snapshot holds it";
}

std::string cluster(int followers) {
  std::string out;
  for (int node = 1; node <= followers + 1; ++node) {
    out += told(0, node, 0, R"("kind":"start","last":0)");
  }
  out += told(1, 1, 1, R"("kind":"role","role":"leader")") + appended(1, 1, 1, R"([1,1,"a"])");
  for (int node = 2; node <= followers + 1; ++node) {
    out += told(1, 1, 1, R"("kind":"send","type":"append","to":)" + std::to_string(node));
  }
  return out;
}

TEST(TraceHolders, ALeaderCommitsWhatAMajorityHolds) {
  const std::string one_holds = cluster(4) + appended(2, 2, 1, R"([1,1,"a"])");
  const auto report = check::check_trace(one_run(one_holds + committed(3, 1, 1, 1)).records);
  ASSERT_EQ(broken_in(report), Names{"leader-completeness"});
  EXPECT_EQ(report.violations[0].text.english(),
            "n1, leader of term 1, commits entry 1 (term 1), which 3 of 5 servers do not hold");
  EXPECT_EQ(broken_in(one_holds + appended(2, 5, 1, R"([1,1,"a"])") + committed(3, 1, 1, 1)),
            Names{});
  EXPECT_EQ(broken_in(cluster(3) + appended(2, 2, 1, R"([1,1,"a"])") + committed(3, 1, 1, 1)),
            Names{"leader-completeness"})
      << "half is no majority";

  // Who tells nothing of its log may hold it.
  const std::string silent = told(1, 1, 1, R"("kind":"role","role":"leader")") +
                             appended(1, 1, 1, R"([1,1,"a"])") +
                             told(1, 1, 1, R"("kind":"send","type":"append","to":2)") +
                             told(1, 1, 1, R"("kind":"send","type":"append","to":3)");
  EXPECT_EQ(broken_in(silent + committed(3, 1, 1, 1)), Names{});

  // Of several machines the clocks may differ.
  const auto split = one_holds.size() - appended(2, 2, 1, R"([1,1,"a"])").size();
  const auto runs = runs_of({{"a", one_holds.substr(0, split) + committed(3, 1, 1, 1)},
                             {"b", appended(4, 2, 1, R"([1,1,"a"])")}});
  ASSERT_EQ(runs.size(), 1u);
  EXPECT_EQ(broken_in(check::check_trace(runs[0].records)), Names{});
}

TEST(TraceHolders, ARemovalCountsWhateverFollowsIt) {
  const std::string holds = told(1, 1, 1, R"("kind":"append","entries":[[1,1,"a"]])");
  const std::string commits = told(2, 1, 1, R"("kind":"commit","commit":1)");
  const std::string cuts = told(3, 1, 2, R"("kind":"truncate","from":1)");
  const Names removed = {"leader-completeness"};
  for (const std::string rest :
       {R"("kind":"crash")", R"("kind":"halt")", R"("kind":"restart","last":1)"}) {
    EXPECT_EQ(broken_in(holds + commits + cuts + told(4, 1, 2, rest)), removed) << rest;
  }
  EXPECT_EQ(broken_in(holds + commits + told(3, 1, 2, R"("kind":"append","entries":[[1,2,"b"]])")),
            removed);
  EXPECT_EQ(broken_in(holds + commits + told(3, 1, 2, R"("kind":"truncate","from":0)")), removed);
  EXPECT_EQ(broken_in(holds + told(2, 1, 1, R"("kind":"apply","applied":1)") + cuts), removed);
  EXPECT_EQ(broken_in(holds + cuts), Names{});
  EXPECT_EQ(
      broken_in(holds + commits + cuts + told(3, 1, 2, R"("kind":"append","entries":[[1,1,"a"]])")),
      Names{});
}

}  // namespace
}  // namespace check_test
