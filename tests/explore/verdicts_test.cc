// Raft's safety rules are written three times: in app/simulation/checks, in the search, and in
// check-safety of interaction files. On a run that breaks a rule, all three must name that rule.
// Leader-append-only is left out, because no mistake and no message makes a core break it.
// Durable-before-ack has no common run: the checks look at replies, and check-safety looks at
// applied entries. mistakes_test.cc and interaction_test.cc compare each of them with the search.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <string_view>

#include "app/addons/own_raft/readers/trace_file.h"
#include "app/addons/own_raft/trace_checks/trace_check.h"
#include "app/checking/explore/interaction.h"
#include "app/checking/explore/interaction_trace.h"
#include "app/checking/explore/schedule.h"
#include "app/checking/interact/run.h"

namespace explore {
namespace {

using check::Property;
using raft::Mistake;

// Plays an interaction file that ends with check-safety. Both that command and the checks on the
// file's trace must report the property.
void expect_file_breaks(const std::string& file, Property property) {
  std::string played;
  ASSERT_TRUE(interact::run(file, [&played](std::string_view part) { played += part; }));
  const std::string name(check::property_name(property));
  EXPECT_NE(played.find("\nviolated: " + name + ": "), std::string::npos) << played;

  const auto trace = interaction_trace(file);
  ASSERT_TRUE(trace) << trace.error().message;
  const auto lines = check::read_trace(*trace);
  ASSERT_TRUE(lines) << lines.error().message;
  const check::TraceReport report = check::check_trace(*lines);
  EXPECT_TRUE(std::any_of(report.violations.begin(), report.violations.end(),
                          [&](const check::Violation& one) { return one.property == property; }))
      << played;
}

// The search finds a schedule that breaks the property. The other two then judge that schedule.
void expect_all_report(Mistake mistake, Property property) {
  Bounds bounds;
  bounds.campaigns = 2;
  bounds.entries = 1;
  bounds.mistakes.set(mistake, true);
  bounds.ends = only(property);
  const Question question{bounds, nullptr, {}};
  const Outcome outcome = *search(question, {});
  ASSERT_EQ(outcome.broken, property);
  const Interaction interaction = interaction_of(question, outcome);
  ASSERT_EQ(interaction.problem, "");
  expect_file_breaks(interaction.text, property);
}

TEST(Verdicts, ElectionSafety) {
  expect_all_report(Mistake::kVoteTwice, Property::kElectionSafety);
}

TEST(Verdicts, VoteOnce) { expect_all_report(Mistake::kVoteTwice, Property::kVoteOnce); }

TEST(Verdicts, LeaderCompleteness) {
  expect_all_report(Mistake::kVoteWithoutLogCheck, Property::kLeaderCompleteness);
}

TEST(Verdicts, StateMachineSafety) {
  expect_all_report(Mistake::kApplyOnAppend, Property::kStateMachineSafety);
}

// check-safety looks only at the stored term, which falls when the restarted node writes again. The
// search ends before that, at the restart.
TEST(Verdicts, Monotonic) {
  expect_file_breaks(
      "add-nodes 3 as-server=true voters=(1,2,3) mistakes=(term-lost-on-restart)\n----\n\n"
      "campaign 1\n----\n\nstabilize 1\n----\n\ncampaign 1\n----\n\nstabilize 1\n----\n\n"
      "crash 1\n----\n\nrestart 1\n----\n\ncampaign 1\n----\n\nstabilize 1\n----\n\n"
      "check-safety\n----\n",
      Property::kMonotonic);
}

// The search does not check log matching.
TEST(Verdicts, LogMatching) {
  expect_file_breaks(
      "add-nodes 3 as-server=true voters=(1,2,3)\n----\n\n"
      "step 2 1->2 MsgApp Term:1 Log:0/0 Entries:[1/1 EntryNormal \"a\"]\n----\n\n"
      "step 3 1->3 MsgApp Term:1 Log:0/0 Entries:[1/1 EntryNormal \"b\"]\n----\n\n"
      "stabilize 2 3\n----\n\ncheck-safety\n----\n",
      Property::kLogMatching);
}

}  // namespace
}  // namespace explore
