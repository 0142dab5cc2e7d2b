// Names of servers, logs that begin at index 0, and groups.
#include "app/addons/own_raft/readers/trace_file.h"
#include "tests/addons/own_raft/readers/told.h"

namespace check_test {
namespace {

std::string named(const std::string& node, const std::string& rest) {
  return R"({"tick":1,"term":1,"node":")" + node + "\"," + rest + "}\n";
}

std::vector<std::uint64_t> nodes_of(const std::vector<std::string>& names) {
  std::string text;
  for (const std::string& name : names) text += named(name, R"("kind":"term")");
  std::vector<std::uint64_t> nodes;
  for (const auto& record : one_run(text).records) nodes.push_back(record.node.value);
  return nodes;
}

std::string written(const check::ToldRun& run) {
  std::string text;
  for (const auto& record : run.records) text += check::write_record(record) + "\n";
  return text;
}

TEST(TraceNames, GetNumbers) {
  using Numbers = std::vector<std::uint64_t>;
  EXPECT_EQ(nodes_of({"n3", "n1"}), (Numbers{3, 1}));
  EXPECT_EQ(nodes_of({"raft-2", "raft-0"}), (Numbers{3, 1}));
  EXPECT_EQ(nodes_of({"bob", "alice", "bob"}), (Numbers{2, 1, 2}));
  EXPECT_EQ(nodes_of({"host:2380", "1", "a"}), (Numbers{3, 1, 2}));
  EXPECT_EQ(nodes_of({"s01", "s1"}), (Numbers{1, 2}));
}

TEST(TraceNames, StandInEveryField) {
  const check::ToldRun run =
      one_run(named("c2", R"("kind":"start","voters":["c2","c1"],"vote":"None")") +
              named("c2", R"("kind":"send","type":"vote","to":"c1")") +
              named("c1", R"("kind":"vote","candidate":"c2","granted":true)") +
              named("c1", R"("kind":"send","type":"reply","to":"c9")"));
  EXPECT_EQ(run.records[0].config.value().voters, (std::vector<raft::NodeId>{{1}, {2}}));
  EXPECT_EQ(run.records[0].vote, raft::kNoNode);
  EXPECT_EQ(run.records[1].to, (sim::Endpoint{{1}, 0}));
  EXPECT_EQ(run.records[2].candidate, raft::NodeId{2});
  EXPECT_EQ(run.records[3].to, (sim::Endpoint{{}, 9})) << "no server has that name";
  EXPECT_EQ(written(one_run(written(run))), written(run));
}

TEST(TraceNames, AWordAmongNumbersIsRefused) {
  const auto trace = check::read_trace(told(1, 1, 1, R"("kind":"vote","candidate":"self")"));
  ASSERT_FALSE(trace);
  EXPECT_EQ(trace.error().message,
            R"(line 1: 'candidate' must be a number, as 'node' is, found "self")");
}

TEST(TraceIndexes, Entry0IsRealIfItHasATermOrIsCommittedOrApplied) {
  const std::string placeholder = told(1, 1, 1, R"("kind":"append","entries":[[0,0],[1,1,"a"]])");
  const auto first_index = [](const std::string& text) {
    return one_run(text).records.front().entries.back().index.value;
  };
  EXPECT_EQ(first_index(placeholder + told(2, 1, 1, R"("kind":"restart","commit":0)")), 1u);
  EXPECT_EQ(first_index(placeholder + told(2, 1, 1, R"("kind":"commit","commit":0)")), 2u);
  EXPECT_EQ(first_index(placeholder + told(2, 1, 1, R"("kind":"apply","entries":[[0,0]])")), 2u);
  EXPECT_EQ(first_index(told(1, 1, 1, R"("kind":"append","entries":[[0,1],[1,1,"a"]])")), 2u);
}

TEST(TraceIndexes, AllOfThemAreShiftedOnce) {
  const std::string text =
      told(0, 1, 0, R"("kind":"start","last":-1,"commit":-1)") +
      told(1, 1, 1, R"("kind":"append","entries":[[0,1,"a"]])") +
      told(2, 1, 1, R"("kind":"send","type":"append","to":2,"index":-1,"leader_commit":-1)") +
      told(3, 1, 1, R"("kind":"commit","commit":0)") +
      told(4, 1, 1, R"("kind":"truncate","from":0)");
  for (const std::string& trace : {text, written(one_run(text))}) {
    const auto records = one_run(trace).records;
    EXPECT_EQ(records[0].last, raft::Index{0});
    EXPECT_EQ(records[1].entries, (std::vector<check::TraceEntry>{{{1}, {1}, "a"}}));
    EXPECT_EQ(records[2].index, raft::Index{0});
    EXPECT_EQ(records[3].commit, raft::Index{1});
    EXPECT_EQ(records[4].from_index, raft::Index{1});
    EXPECT_EQ(broken_in(trace), Names{"leader-completeness"});
  }
}

TEST(TraceGroups, EachIsAClusterOfItsOwn) {
  const auto leads = [](int node, const std::string& group) {
    return told(1, node, 1, R"("kind":"role","role":"leader","group":)" + group);
  };
  const auto title = [](const std::string& name) {
    return told(0, 0, 0, R"("kind":"run","reason":")" + name + '"');
  };
  Names verdicts;
  for (const auto& run :
       runs_of({{"trace", title("One") + leads(1, "101") + leads(2, "100") + title("Two") +
                              leads(1, "100") + leads(3, "100")}})) {
    verdicts.push_back(run.name + (check::check_trace(run.records).violations.empty() ? "" : "!"));
  }
  EXPECT_EQ(verdicts, (Names{"One, group 101", "One, group 100", "Two, group 100!"}));
}

}  // namespace
}  // namespace check_test
