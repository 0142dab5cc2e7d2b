// Step's list of a trace's faults and requests, compared with the run that wrote the trace.
#include "app/addons/own_raft/explaining/traced_lines.h"

#include <gtest/gtest.h>

#include <map>
#include <sstream>

#include "app/addons/own_raft/trace_run/trace_run.h"
#include "tests/claims/runs.h"
#include "tests/claims/traces.h"

namespace claims {
namespace {

// Returns an empty text if the fact does not belong in the list.
std::string true_input_words(const Fact& fact) {
  static const std::map<FactKind, std::string> kFaults = {{FactKind::kCrash, "crash"},
                                                          {FactKind::kRestart, "restart"},
                                                          {FactKind::kPause, "pause"},
                                                          {FactKind::kResume, "resume"}};
  const std::string node = "n" + std::to_string(fact.node.value);
  if (kFaults.contains(fact.kind)) return kFaults.at(fact.kind) + " " + node;
  if (fact.kind != FactKind::kRequest && fact.kind != FactKind::kCommand) return "";
  if (fact.client != 0) return "c" + std::to_string(fact.client) + ": " + fact.text;
  return fact.node == raft::kNoNode ? fact.text : node + ": " + fact.text;
}

TEST(TracedLines, AreTheFaultsAndRequestsOfTheRun) {
  std::size_t compared = 0;
  for (const std::uint64_t seed : seeds_to_play(3)) {
    const Record record(run_of_seed(seed).recording);
    const Trace written = trace_of(record, Detail::kWhole);
    const auto trace = explain::TraceRun::read(written.text, "a.jsonl");
    ASSERT_TRUE(trace);
    std::map<std::size_t, std::string> listed, happened;
    const script::Outcome list = script::lines_of_trace(*trace);
    std::istringstream text(list.text);
    for (const script::Line& line : list.run.lines) std::getline(text, listed[line.to->events]);
    for (std::size_t i = 0; i < written.facts.size(); ++i) {
      if (const std::string words = true_input_words(*written.facts[i]); !words.empty())
        happened[i + 1] = words;
    }
    EXPECT_EQ(listed, happened) << "seed " << seed;
    compared += happened.size();
  }
  EXPECT_GT(compared, 0U);
}

}  // namespace
}  // namespace claims
