#include "app/addons/own_raft/readers/print_rules.h"

#include "tests/addons/own_raft/readers/told.h"

namespace check_test {
namespace {

std::string trace_by(std::string_view rules, const std::string& printed) {
  const auto read = check::read_print_rules(rules);
  EXPECT_TRUE(read) << read.error().message;
  if (!read) return {};
  check::LongNumbers servers;
  const auto trace = check::trace_of_print(*read, printed, servers);
  EXPECT_TRUE(trace) << trace.error().message;
  return trace ? trace->text : std::string();
}

constexpr std::string_view kRules = R"RULES(
# time and server stand in front of all
line unit=1ms : ^\[(?<tick>\d+)\] s(?<node>\d+)
role role=leader : leads (?<term>\d+)
append           : appends (?<entry>\d+)/(?<entry_term>\d+) (?<content>\w+)
send type=vote-reply to=2 : says (?<reject>yes|no)
skip             : noise
)RULES";

TEST(PrintRules, BlanksOfAllKindsAreBlanks) {
  const std::string rules =
      "line\u00A0: ^s(?<node>\\d+)\nrole\u00A0role=leader : leads (?<term>\\d+)\n";
  EXPECT_EQ(trace_by(rules, "s1\u00A0leads\u00A04\n"), trace_by(rules, "s1 leads 4\n"));
  EXPECT_NE(trace_by(rules, "s1 leads 4\n").find("leader"), std::string::npos);
  EXPECT_NE(check::read_print_rules("role role=“leader” : a")
                .error()
                .message.find("column 11 has a curly quote “ (U+201C)"),
            std::string::npos);
}

TEST(PrintRules, PrintedLinesBecomeATrace) {
  const std::string printed =
      "[0012] s1 leads 3\n"
      "panic in between\n"
      "\x1b[31m[20] s1\x1b[0m appends 4/2 xyz\n"
      "[21] s1 says no\n"
      "[22] s1 noise\n"
      "[23] s1 hums\n";
  EXPECT_EQ(trace_by(kRules, printed),
            R"({"tick":12e-1,"node":1,"kind":"role","term":3,"role":"leader",)"
            R"("reason":"[0012] s1 leads 3"})"
            "\n\n"
            R"({"tick":20e-1,"node":1,"kind":"append","term":null,"entries":[[4,2,"xyz"]],)"
            R"("reason":"[20] s1 appends 4/2 xyz"})"
            "\n"
            R"({"tick":21e-1,"node":1,"kind":"send","term":null,"reject":false,"to":2,)"
            R"("type":"vote-reply","reason":"[21] s1 says no"})"
            "\n\n"
            R"({"tick":23e-1,"node":1,"kind":"note","term":null,"reason":"[23] s1 hums"})"
            "\n");
}

TEST(PrintRules, WhatIsWrongIsSaidWithItsLine) {
  const std::pair<std::string, std::string> cases[] = {
      {"", "there is no rule"},
      {"\nrole leader", "line 2: expected KIND FIELD=VALUE … : PATTERN"},
      {"rule : x", "line 1: 'rule' is not a kind of line in a trace"},
      {"role leader : x", "line 1: expected FIELD=VALUE, found 'leader'"},
      {"role rank=1 : x", "line 1: there is no field 'rank'"},
      {"role : (?<rank>x)", "line 1: there is no field 'rank'"},
      {"role : (x", "line 1: in the pattern: expected ')' (character 3)"},
      {"line unit=3us : x",
       "line 1: 'unit' is ns, us, ms or s, or 10, 100 or 1000 of them, as in 100us"},
  };
  for (const auto& [text, message] : cases) {
    const auto rules = check::read_print_rules(text);
    ASSERT_FALSE(rules) << text;
    EXPECT_EQ(rules.error().message, message);
  }
}

// What students of the course print, word by word.
TEST(PrintRules, TheLabsLogsAreRead) {
  const std::string trace =
      trace_by(*check::ready_rules("dslogs"), file_text("printed-columns.txt"));
  const check::ToldRun run = one_run(trace);
  EXPECT_EQ(broken_in(check::check_trace(run.records)), Names{});
  Names leaders;
  std::size_t votes = 0, applies = 0;
  for (const auto& record : run.records) {
    if (record.role == "leader") {
      leaders.push_back(std::to_string(record.node.value) + " in " +
                        std::to_string(record.term.value));
    }
    votes += record.known == sim::FactKind::kVote;
    applies += record.known == sim::FactKind::kApply;
  }
  EXPECT_EQ(leaders, (Names{"2 in 1", "3 in 2"})) << "S1 and S2";
  EXPECT_EQ(votes, 4u);
  EXPECT_EQ(applies, 3u);

  const std::string others =
      "008100 VOTE S4 Converting to Candidate, calling election T:7\n"
      "008258 VOTE S1 Granting Vote to S4 at T7\n"
      "008259 VOTE S4 <- S1 Got vote\n"
      "008260 LEAD S4 Achieved Majority for T7 (3), converting to Leader\n"
      "008300 LEAD S2 Achieved Majority for T7 (3), converting to Leader\n"
      "008400 CMIT S4 commitIndex 1 -> 2\n";
  // What others are, and what is no start.
  const std::string harmless =
      "008260 LEAD S4 Achieved Majority for T7 (3), converting to Leader\n"
      "008300 INFO S2 Follower, S4 became leader at T7\n"
      "008301 TIMR S2 Starting election timer, T9\n"
      "008302 SNAP S4 Created a snapshot up to 3\n"
      "008303 VOTE S1 Not granting vote to S3 at T7\n";
  const auto read = one_run(trace_by(*check::ready_rules("dslogs"), harmless)).records;
  ASSERT_EQ(read.size(), 5u);
  EXPECT_EQ(read[0].role, "leader");
  for (std::size_t i = 1; i < read.size(); ++i) EXPECT_EQ(read[i].kind, "note") << read[i].reason;
  const auto report =
      check::check_trace(one_run(trace_by(*check::ready_rules("dslogs"), others)).records);
  EXPECT_EQ(broken_in(report), Names{"election-safety"});
}

// A server prints the same when it is made and when it comes back; the tests' own lines tell which.
TEST(PrintRules, TheTestsOfTheLabsAreRunsOfTheirOwn) {
  const std::string first =
      "=== RUN   TestPersist12C\n"
      "000132 CLNT S0 Started && init success\n"
      "000133 CLNT S1 Started && init success\n"
      "Test (2C): basic persistence ...\n"
      "003438 TERM S0 converting to Candidate in T(3)\n"
      "003442 VOTE S1 Granting Vote to S0 at T3\n"
      "003455 TERM S0 converting to Leader in T(3)\n"
      "003460 CMIT S0 commit to 4\n"
      "003500 CLNT S0 Started && init success\n"
      "003520 TERM S0 converting to Follower in T(3)\n"
      "003560 CMIT S0 commit to 2(lastLogIndex: 4)\n";
  const std::string second =
      "=== RUN   TestFigure82C\n"
      "003600 CLNT S0 Started && init success\n"
      "003601 CLNT S1 Started && init success\n"
      "003642 VOTE S0 Granting Vote to S1 at T1\n";
  const auto runs = runs_of({{"trace", trace_by(*check::ready_rules("dslogs"), first + second)}});
  ASSERT_EQ(runs.size(), 2u);
  EXPECT_EQ(runs[0].name, "basic persistence");
  EXPECT_EQ(runs[1].name, "TestFigure82C");
  EXPECT_EQ(runs[0].records[1].kind, "start");
  EXPECT_EQ(runs[0].records[8].kind, "restart");
  EXPECT_TRUE(runs[0].records[8].term_unknown);
  EXPECT_EQ(runs[0].records[9].role, "follower");
  EXPECT_EQ(runs[0].records[7].commit, raft::Index{4});
  for (const auto& run : runs) EXPECT_EQ(broken_in(check::check_trace(run.records)), Names{});

  const std::string twice = "003643 VOTE S0 Granting Vote to S0 at T1\n";
  const auto broken =
      runs_of({{"trace", trace_by(*check::ready_rules("dslogs"), first + second + twice)}});
  EXPECT_EQ(broken_in(check::check_trace(broken.back().records)), Names{"vote-once"});
}

// As members of a real cluster have them.
TEST(PrintRules, LongNumbersOfServersAreShortened) {
  const auto rules = check::read_print_rules(
      "vote granted=true : ^(?<node>\\d+) votes (?<candidate>-?\\d+) in (?<term>\\d+)");
  ASSERT_TRUE(rules);
  check::LongNumbers servers = {{"9372538179322589801", 1}};  // of another file
  const auto trace = check::trace_of_print(
      *rules,
      "10276657743932975437 votes 9372538179322589801 in 2\n9372538179322589801 votes -1 in 2\n",
      servers);
  ASSERT_TRUE(trace);
  const auto records = one_run(trace->text).records;
  EXPECT_EQ(records[0].node, raft::NodeId{2});
  EXPECT_EQ(records[0].candidate, raft::NodeId{1});
  EXPECT_EQ(records[1].node, raft::NodeId{1});
  EXPECT_EQ(records[1].candidate, raft::NodeId{0});
  EXPECT_EQ(servers.size(), 2u);
}

TEST(PrintRules, EtcdsTracesAreRead) {
  const auto line = [](const std::string& name, int node, int term, const std::string& role,
                       const std::string& more) {
    return R"({"level":"debug","ts":1712329729.6024537,"msg":"trace","tag":"trace","event":{"name":")" +
           name + R"(","nid":")" + std::to_string(node) + R"(","state":{"term":)" +
           std::to_string(term) + R"(,"vote":"0","commit":0},"role":"State)" + role +
           R"(","log":5,"conf":[["1","2"],[]])" + more + "}}\n";
  };
  const std::string vote =
      R"(,"msg":{"type":"MsgVote","term":2,"from":"1","to":"2","entries":0,"logTerm":1,"index":5,)"
      R"("commit":0,"vote":"0","reject":false,"rejectHint":0})";
  const std::string trace = trace_by(
      *check::ready_rules("etcd"),
      line("InitState", 1, 0, "Follower", "") + line("BecomeCandidate", 1, 2, "Candidate", "") +
          line("SendRequestVoteRequest", 1, 2, "Candidate", vote) +
          line("ReceiveRequestVoteRequest", 2, 1, "Follower", vote) +
          line("BecomeLeader", 1, 2, "Leader", "") + line("BecomeLeader", 2, 2, "Leader", ""));
  const check::ToldRun run = one_run(trace);
  ASSERT_EQ(run.records.size(), 6u);
  EXPECT_EQ(run.records[2].message, run.records[3].message);
  EXPECT_TRUE(run.records[2].message);
  EXPECT_EQ(broken_in(check::check_trace(run.records)), Names{"election-safety"});
}

}  // namespace
}  // namespace check_test
