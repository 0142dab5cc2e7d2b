#include "app/addons/own_raft/readers/trace_runs.h"

#include "app/addons/own_raft/readers/trace_file.h"
#include "tests/addons/own_raft/readers/told.h"

namespace check_test {
namespace {

std::string starts(double tick, int nodes, int first = 1) {
  std::string out;
  for (int node = first; node < first + nodes; ++node)
    out += told(tick, node, 0, R"("kind":"start")");
  return out;
}

std::string leads(double tick, int node, int term) {
  return told(tick, node, term, R"("kind":"role","role":"leader")");
}

TEST(TraceRuns, ServersMayCountFrom0) {
  const check::ToldRun run = one_run(file_text("node0.jsonl"));
  EXPECT_EQ(run.remarks, Names{"servers count from 0: server 0 is shown as n1, server 1 as n2, …"});
  EXPECT_EQ(broken_in(file_text("node0.jsonl")), Names{"election-safety"});
  EXPECT_EQ(broken_in(file_text("node0-as-node1.jsonl")), Names{"election-safety"});

  // A vote for 0 is one for a server there, and -1 is nobody.
  const auto records = one_run(told(1, 0, 1, R"("kind":"vote","candidate":0,"granted":true)") +
                               told(1, 1, 1, R"("kind":"send","type":"vote","from":1,"to":0)") +
                               told(1, 1, 1, R"("kind":"term","vote":-1)"))
                           .records;
  EXPECT_EQ(records[0].candidate, raft::NodeId{1});
  EXPECT_EQ(records[1].to, (sim::Endpoint{{1}, 0}));
  EXPECT_EQ(records[2].vote, raft::NodeId{0});
  EXPECT_EQ(one_run(told(1, 1, 1, R"("kind":"term","vote":0)")).records[0].vote, raft::NodeId{0});
}

TEST(TraceRuns, AWallClockBeginsWithTheFirstLine) {
  const check::ToldRun run = one_run(file_text("wall-clock.jsonl"));
  EXPECT_EQ(run.records.front().at.millis, 0u);
  EXPECT_EQ(run.records[3].at.millis, 21000u) << "210 ms are 21 ticks";
  ASSERT_EQ(run.remarks.size(), 1u);
  EXPECT_EQ(run.remarks[0].substr(0, 39), "the ticks are milliseconds since 1970: ");
  const std::pair<std::string, std::string> clocks[] = {
      {"1766071234.5", "1766071234.71"},        {"1766071234500", "1766071234710"},
      {"1766071234500000", "1766071234710000"}, {"1766071234500000000", "1766071234710000000"},
      {"1.7660712345e9", "1.76607123471e+09"},
  };
  for (const auto& [first, second] : clocks) {
    const std::string rest = R"(,"node":1,"term":0,"kind":"start"})";
    const auto records =
        one_run("{\"tick\":" + first + rest + "\n{\"tick\":" + second + rest + "\n").records;
    EXPECT_EQ(records[1].at.millis - records[0].at.millis, 21000u) << first;
  }
  EXPECT_EQ(
      one_run("{\"tick\":1.23457e+06,\"node\":1,\"kind\":\"start\",\"term\":0}").records[0].at,
      sim::Instant{1234570000});
}

TEST(TraceRuns, AnEntryOfIndex0IsNone) {
  EXPECT_EQ(broken_in(file_text("dummy-entry-0.jsonl")), Names{"log-matching"});
}

// Some have their own number for nobody, and a term for the entry that is none.
TEST(TraceRuns, NumbersBelow0SayThatThereIsNone) {
  const auto records =
      one_run(told(1, 0, 0, R"("kind":"start","vote":-12345,"commit":-1,"applied":-1,"last":-1)") +
              told(2, 0, 1, R"("kind":"append","entries":[[0,-1,"none"],[1,1,"a"]])") +
              told(3, 0, 1, R"("kind":"send","type":"append","to":1,"index":0,"entry_term":-1)"))
          .records;
  ASSERT_EQ(records.size(), 3u);
  EXPECT_EQ(records[0].vote, raft::NodeId{0});
  EXPECT_EQ(records[0].last, raft::Index{0});
  EXPECT_EQ(records[1].entries, (std::vector<check::TraceEntry>{{{1}, {1}, "a"}}));
  EXPECT_EQ(records[2].entry_term, raft::Term{0});
}

TEST(TraceRuns, ALineThatACrashCutIsLeftOut) {
  const check::ToldRun run = one_run(file_text("cut-last-line.jsonl"));
  EXPECT_EQ(run.records.size(), 6u);
  EXPECT_EQ(run.remarks, Names{"line 7: the file ends within it; it is left out"});
  const std::string whole = leads(1, 1, 1);
  EXPECT_FALSE(check::read_trace(whole + "{\"tick\":1,\n")) << "it was written to its end";
  EXPECT_FALSE(check::read_trace(whole + "panic: x"));
}

TEST(TraceRuns, LinesOfSeveralFilesAreSortedByTime) {
  const std::vector<check::TraceText> files = {
      {"a", starts(0, 1, 1) + leads(5, 1, 1) + told(9, 1, 2, R"("kind":"term")")},
      {"b", starts(0, 1, 2) + leads(7, 2, 2)},
  };
  const auto runs = runs_of(files);
  ASSERT_EQ(runs.size(), 1u);
  Names order;
  for (const auto& record : runs[0].records) order.push_back(check::place_of(record));
  EXPECT_EQ(order, (Names{"a line 1", "b line 1", "a line 2", "b line 2", "a line 3"}));
  EXPECT_EQ(runs[0].records[3].line, 4u);

  const auto mixed = check::read_traces(
      {files[0], {"c", "{\"tick\":1766071234567,\"node\":1,\"kind\":\"start\",\"term\":0}"}});
  ASSERT_FALSE(mixed);
  EXPECT_EQ(mixed.error().message.substr(0, 3), "c: ");
}

// Clocks that begin again for each run, in files of one server.
TEST(TraceRuns, RunsOfSeveralFilesBelongTogether) {
  const auto runs = runs_of({
      {"a", starts(0, 1, 1) + leads(50, 1, 1) + starts(0, 1, 1) + leads(40, 1, 1)},
      {"b", starts(0, 1, 2) + leads(60, 2, 2) + starts(0, 1, 2) + leads(30, 2, 1)},
  });
  ASSERT_EQ(runs.size(), 2u);
  EXPECT_EQ(broken_in(check::check_trace(runs[0].records)), Names{});
  EXPECT_EQ(broken_in(check::check_trace(runs[1].records)), Names{"election-safety"});
}

TEST(TraceRuns, ATestPrintsSeveralClusters) {
  const std::string first = starts(0, 5) + leads(20, 1, 1) + leads(40, 2, 2);
  const std::string late = told(101, 4, 2, R"("kind":"commit","commit":1)");
  const std::string second = starts(100, 1, 1) + late + starts(102, 2, 2) + leads(120, 3, 1);
  const auto runs = runs_of({{"trace", first + second}});
  ASSERT_EQ(runs.size(), 2u);
  EXPECT_EQ(runs[0].records.size(), 8u) << "with what a killed server still printed";
  EXPECT_EQ(runs[1].records.size(), 4u);
  EXPECT_EQ(runs[1].records.front().at.millis, 0u);
  for (const auto& run : runs) EXPECT_EQ(broken_in(check::check_trace(run.records)), Names{});

  const std::string named = told(0, 0, 0, R"("kind":"run","reason":"TestA")") + leads(1, 1, 1) +
                            told(9, 0, 0, R"("kind":"run","reason":"TestB")") + leads(12, 2, 1);
  const auto tests = runs_of({{"trace", named}});
  ASSERT_EQ(tests.size(), 2u);
  EXPECT_EQ(tests[0].name + tests[1].name, "TestATestB");
  const auto from_0 = runs_of({{"trace", named + starts(15, 1, 0)}});
  EXPECT_EQ(from_0[1].records[0].node, raft::NodeId{0}) << "a name is nobody's";
  EXPECT_EQ(from_0[1].records[1].node, raft::NodeId{3});
}

// Whoever starts again alone has lost its term: that is a mistake, not another run.
TEST(TraceRuns, OneServerThatStartsAgainIsOfTheSameRun) {
  const std::string vote = R"("kind":"vote","granted":true,"candidate":)";
  EXPECT_EQ(broken_in(starts(0, 3) + told(5, 1, 1, vote + "2") + starts(9, 1) +
                      told(12, 1, 1, vote + "3")),
            (Names{"monotonic", "vote-once"}));
}

TEST(TraceRuns, AReceiptFindsItsSend) {
  const std::string send = R"("kind":"send","type":"append","to":2)";
  const std::string receive = R"("kind":"receive","type":"append","from":1)";
  const auto plain = one_run(told(1, 1, 1, send) + told(2, 1, 1, send) + told(3, 2, 1, receive) +
                             told(4, 2, 1, receive) + told(5, 2, 1, receive))
                         .records;
  EXPECT_EQ(plain[0].message, plain[2].message);
  EXPECT_EQ(plain[1].message, plain[3].message);
  EXPECT_NE(plain[0].message, plain[1].message);
  EXPECT_FALSE(plain[4].message);

  // Each server counts its own messages.
  const std::string first = R"(,"message":1)";
  const auto own = one_run(told(1, 1, 1, send + first) +
                           told(1, 2, 1, R"("kind":"send","type":"vote","to":1)" + first) +
                           told(3, 2, 1, receive + first) +
                           told(3, 1, 1, R"("kind":"receive","type":"vote","from":2)" + first))
                       .records;
  EXPECT_EQ(own[0].message, own[2].message);
  EXPECT_EQ(own[1].message, own[3].message);
  EXPECT_NE(own[0].message, own[1].message);
}

TEST(TraceRuns, ACrashedNodeThatGoesOnGetsARemark) {
  const auto report = check::check_trace(one_run(file_text("acts-while-down.jsonl")).records);
  ASSERT_FALSE(report.remarks.empty());
  EXPECT_EQ(report.remarks[0],
            "line 3: n1 goes on although it crashed in line 2; a start or restart is not told, or "
            "what was killed still runs");
}

TEST(TraceRuns, WithoutDurableLinesDisksAreNotChecked) {
  const auto report = check::check_trace(one_run(file_text("no-durable-lines.jsonl")).records);
  EXPECT_EQ(broken_in(report), Names{});
  EXPECT_TRUE(std::any_of(
      report.not_checked.begin(), report.not_checked.end(),
      [](const auto& left) { return left.property == check::Property::kDurableBeforeAck; }));
}

// A learner may tell what is saved and answered, and not yet what enters the log.
TEST(TraceRuns, ADiskMayTellOfEntriesThatNoLineHasAppended) {
  const std::string stored = told(1, 2, 1, R"("kind":"durable","last":3)");
  const auto answer = [](int index) {
    return told(2, 2, 1,
                R"("kind":"send","type":"append-reply","to":1,"index":)" + std::to_string(index));
  };
  EXPECT_EQ(broken_in(stored + answer(3)), Names{});
  EXPECT_EQ(broken_in(stored + answer(4)), Names{"durable-before-ack"});
}

// What was put together reads back as the same.
TEST(TraceRuns, ARunCanBeWrittenAsOneFile) {
  const check::ToldRun run =
      one_run(told(5, 0, 0, R"("kind":"start","voters":[0,1],"reason":"a \"b\" \\\\ c")") +
              told(6, 0, 1,
                   R"("kind":"send","type":"vote","to":1,"message":4,"mine":{"x":[1,null,true]})") +
              told(6, 1, 1, R"("kind":"vote","candidate":0,"granted":true)"));
  std::string text;
  for (const auto& record : run.records) text += check::write_record(record) + "\n";
  const check::ToldRun again = one_run(text);
  EXPECT_TRUE(again.remarks.empty());
  ASSERT_EQ(again.records.size(), run.records.size());
  for (std::size_t i = 0; i < run.records.size(); ++i) {
    const auto &a = run.records[i], &b = again.records[i];
    EXPECT_EQ(a.node, b.node);
    EXPECT_EQ(a.at, b.at);
    EXPECT_EQ(a.reason, b.reason);
    EXPECT_EQ(a.message, b.message);
    EXPECT_EQ(a.to, b.to);
    EXPECT_EQ(a.candidate, b.candidate);
    EXPECT_EQ(a.config, b.config);
    EXPECT_EQ(check::write_record(b), check::write_record(a));
  }
}

// Programs that read numbers as doubles have the text beside them, once.
TEST(TraceRuns, LargeNumbersStandAgainAsText) {
  const check::ToldRun run = one_run(told(
      5, 1, 1,
      R"("kind":"commit","commit":9007199254740993,"commit_text":"?","applied":9.1e15,"x":7)"));
  const std::string text = check::write_record(run.records.at(0));
  EXPECT_EQ(
      text,
      R"({"tick":5,"node":1,"term":1,"kind":"commit","commit":9007199254740993,)"
      R"("commit_text":"9007199254740993","applied":9.1e15,"applied_text":"9100000000000000",)"
      R"("x":7})");
  EXPECT_EQ(check::write_record(one_run(text).records.at(0)), text);
}

}  // namespace
}  // namespace check_test
