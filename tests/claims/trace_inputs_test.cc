// Step's list of a trace's faults and requests, compared with the run that wrote the trace.
#include "app/explaining/script/trace_inputs.h"

#include <gtest/gtest.h>

#include <map>

#include "tests/claims/runs.h"
#include "tests/claims/traces.h"

namespace claims {
namespace {

// Returns an empty text if the fact does not belong in the list.
std::string true_input_words(const Fact& fact) {
  static const std::map<FactKind, std::string> kDeeds = {{FactKind::kCrash, " crashes"},
                                                         {FactKind::kRestart, " restarts"},
                                                         {FactKind::kPause, " is paused"},
                                                         {FactKind::kResume, " runs again"},
                                                         {FactKind::kHalt, " halts"}};
  if (kDeeds.contains(fact.kind))
    return "n" + std::to_string(fact.node.value) + kDeeds.at(fact.kind);
  if (fact.kind != FactKind::kRequest && fact.kind != FactKind::kCommand) return "";
  return (fact.client == 0 ? "" : "c" + std::to_string(fact.client) + ": ") + fact.text;
}

TEST(TraceInputs, AreTheFaultsAndRequestsOfTheRun) {
  std::size_t compared = 0;
  for (const std::uint64_t seed : seeds_to_play(3)) {
    const Record record(run_of_seed(seed).recording);
    const Trace written = trace_of(record, Detail::kWhole);
    const auto trace = explain::TraceRun::read(written.text, "a.jsonl");
    ASSERT_TRUE(trace);
    std::map<std::size_t, std::string> listed, happened;
    for (const std::size_t line : script::inputs_of(*trace))
      listed[line] = script::input_words(trace->line(line)).english();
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
