// An interaction file becomes a trace that the checks understand.
#include "app/checking/explore/interaction_trace.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "app/addons/own_raft/readers/trace_file.h"
#include "app/addons/own_raft/trace_checks/trace_check.h"

namespace explore {
namespace {

constexpr std::string_view kElection =
    "add-nodes 3 as-server=true voters=(1,2,3)\n----\n\ncampaign 1\n----\n\nstabilize\n----\n\n"
    "propose 1 x\n----\n\nstabilize\n----\n";

TEST(InteractionTrace, TellsWhatTheCoresDid) {
  const auto trace = interaction_trace(kElection);
  ASSERT_TRUE(trace) << trace.error().message;
  for (const char* part : {R"("kind":"start")", R"("role":"leader")", R"("type":"vote")",
                           R"("kind":"receive")", R"("kind":"durable")", R"("kind":"apply")"})
    EXPECT_NE(trace->find(part), std::string::npos) << part;
  const auto lines = check::read_trace(*trace);
  ASSERT_TRUE(lines) << lines.error().message;
  const check::TraceReport report = check::check_trace(*lines);
  EXPECT_TRUE(report.violations.empty());
  EXPECT_GT(report.checked.size(), 6u);
}

// Raft with a mistake breaks the same property in the trace as in the file.
TEST(InteractionTrace, ShowsWhatAMistakeBreaks) {
  std::string text(kElection);
  text.replace(text.find("voters=(1,2,3)"), 14, "voters=(1,2,3) mistakes=(vote-twice)");
  text +=
      "\ncrash 1\n----\n\ncampaign 2\n----\n\ncampaign 3\n----\n\nstabilize 2 3\n----\n\n"
      "step 2 3->2 MsgVote Term:2 Log:1/2\n----\n";
  const auto trace = interaction_trace(text);
  ASSERT_TRUE(trace) << trace.error().message;
  const auto lines = check::read_trace(*trace);
  ASSERT_TRUE(lines);
  const check::TraceReport report = check::check_trace(*lines);
  EXPECT_TRUE(std::any_of(
      report.violations.begin(), report.violations.end(),
      [](const check::Violation& one) { return one.property == check::Property::kVoteOnce; }))
      << *trace;
}

TEST(InteractionTrace, OfATextThatIsNoSuchFileThereIsNone) {
  EXPECT_FALSE(interaction_trace("put x 1\n"));
}

}  // namespace
}  // namespace explore
