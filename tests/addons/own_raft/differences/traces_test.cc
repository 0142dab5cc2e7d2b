// Traces of other programs have the differences for which their lines give the evidence.
#include <string>
#include <vector>

#include "tests/addons/own_raft/differences/runs.h"
#include "tests/addons/own_raft/readers/told.h"

namespace differences_test {
namespace {

using check_test::told;

std::vector<std::string> names_in(const std::string& trace) {
  const explain::TraceRun run = *explain::TraceRun::read(trace, "trace");
  std::vector<std::string> names;
  for (const check::Difference& one : run.differences()) names.emplace_back(one.name);
  return names;
}

std::string passed(double tick, int from, int to, const std::string& type,
                   const std::string& fields) {
  const std::string both = R"(,"type":")" + type + R"(","message":)" +
                           std::to_string(static_cast<int>(tick * 100) * 10 + to);
  return told(tick, from, 1, R"("kind":"send","to":)" + std::to_string(to) + both + fields) +
         told(tick + 0.1, to, 1, R"("kind":"receive","from":)" + std::to_string(from) + both);
}

// lab.go begins a trace with such lines.
std::string lab_start(const std::string& more) {
  std::string out;
  for (int node = 1; node <= 3; ++node) {
    out += told(
        0, node, 0,
        R"("kind":"start","role":"follower","last":0,"id":)" + std::to_string(1000 + node) + more);
  }
  return out + told(1, 1, 1, R"("kind":"role","role":"leader")");
}

const std::string kOfLab = R"(,"first_server":0)";

TEST(Traces, OnlyALabShowsThatNobodyAskedForAnElection) {
  std::string beats;
  for (const double tick : {10, 20, 30}) beats += passed(tick, 1, 2, "append", R"(,"index":0)");
  const auto campaigns = [](double tick) {
    return told(tick, 2, 2, R"("kind":"role","role":"candidate")");
  };
  EXPECT_EQ(names_in(lab_start(kOfLab) + beats + campaigns(36)),
            check_test::Names{"needless-election"});
  EXPECT_EQ(names_in(lab_start(kOfLab) + beats + campaigns(60)), check_test::Names{});
  EXPECT_EQ(names_in(lab_start("") + beats + campaigns(36)), check_test::Names{});
}

TEST(Traces, AReplyToASnapshotAcknowledgesIt) {
  const auto rounds = [](const std::string& answer) {
    std::string out = lab_start(kOfLab);
    for (int i = 1; i <= 7; ++i) {
      out += passed(10 * i, 1, 2, "snapshot", R"(,"index":9,"entry_term":1)") +
             passed(10 * i + 1, 2, 1, "snapshot-reply", answer);
    }
    return out;
  };
  EXPECT_EQ(names_in(rounds(R"(,"reject":false,"index":9)")), check_test::Names{"snapshot-again"});
  EXPECT_EQ(names_in(rounds(R"(,"reject":true)")), check_test::Names{});
  EXPECT_EQ(names_in(rounds("")), check_test::Names{});
}

TEST(Traces, ACommitIsMissingOnlyIfTheTraceWouldShowIt) {
  const std::string lines = told(2, 1, 1, R"("kind":"append","entries":[[1,1,"a"]])") +
                            passed(3, 1, 3, "append", R"(,"index":0,"entries":[[1,1]])") +
                            told(3.2, 3, 1, R"("kind":"append","entries":[[1,1,"a"]])") +
                            passed(4, 3, 1, "append-reply", R"(,"reject":false,"index":1)");
  const auto beats = [](int count) {
    std::string out;
    for (int i = 1; i <= count; ++i)
      out += passed(10 * i, 1, 2, "heartbeat", "") +
             passed(10 * i + 1, 1, 3, "append", R"(,"index":1)");
    return out;
  };
  const std::string with_commit = lab_start(kOfLab + R"(,"commit":0)");
  EXPECT_EQ(names_in(with_commit + lines + beats(12)), check_test::Names{"majority-not-committed"});
  EXPECT_EQ(names_in(with_commit + lines + beats(5)), check_test::Names{});
  EXPECT_EQ(names_in(lab_start(kOfLab) + lines + beats(12)), check_test::Names{});
}

}  // namespace
}  // namespace differences_test
