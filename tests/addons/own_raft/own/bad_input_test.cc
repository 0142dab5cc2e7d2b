// Programs that do what no core may do: their node halts and says what and at which call, and the
// run goes on.
#include <algorithm>
#include <tuple>

#include "tests/addons/own_raft/own/own_test.h"

namespace own {
namespace {

std::string reason_of_n1(const session::RunOutcome& outcome) {
  const sim::ClusterView& view = outcome.session->cluster().nodes_view();
  EXPECT_EQ(view.nodes[0].state, sim::NodeState::kHalted);
  return view.nodes[0].reason;
}

// What it does, and what the node's reason has in it.
using Case = std::tuple<std::string, std::string>;

class OddCore : public testing::TestWithParam<Case> {};

TEST_P(OddCore, HaltsItsNodeWithASentence) {
  const auto& [what, says] = GetParam();
  const auto outcome = run("nodes 1\ntick 10\n", odd_core(what));
  ASSERT_TRUE(outcome.session.has_value()) << outcome.message;
  EXPECT_EQ(outcome.session->position().at, sim::Instant{10000});
  const std::string reason = reason_of_n1(outcome);
  EXPECT_NE(reason.find(says), std::string::npos) << reason;
}

INSTANTIATE_TEST_SUITE_P(
    All, OddCore,
    testing::Values(Case{"nonsense", "answer to call 5 (tick) is no JSON object: what?"},
                    Case{"two-lines", "answered one call with more than one line at call 5 (tick)"},
                    Case{"exit",
                         "ended with exit status 3 at call 5 (tick); it printed: first words "
                         "… last words"},
                    Case{"sends-away", "sends a message to n77, which does not exist"},
                    Case{"term-falls", "call 5 (tick) takes its term back from 5 to 1"},
                    Case{"hole", "call 5 (tick) appends entry 7 to a log that ends at 0"},
                    Case{"commits-nothing", "call 5 (tick) commits entry 1, and its log ends at 0"},
                    Case{"number-is-text", "has in 'term' no number from 0 on, but \"five\""},
                    Case{"refuses-to-start", "cannot start: no such cluster"}),
    [](const testing::TestParamInfo<Case>& of) {
      std::string name = std::get<0>(of.param);
      std::replace(name.begin(), name.end(), '-', '_');
      return name;
    });

TEST(OwnCore, AMissingProgramHaltsTheNodes) {
  const auto outcome = run("nodes 1\ntick 10\n", "/no/such/program --fast");
  ASSERT_TRUE(outcome.session.has_value());
  EXPECT_NE(reason_of_n1(outcome).find("'/no/such/program' cannot be started: No such file"),
            std::string::npos)
      << reason_of_n1(outcome);
}

TEST(OwnCore, WhatHasNoCallIsToldAndChangesNothing) {
  const auto outcome = run(R"(nodes 3
campaign n1
until leader n1 within 40
timer n2 1
forget-leader n2
mistake vote-twice on
set pre-vote on
get x read=index
tick 20
expect leader n1
expect no violations
)",
                           python_core());
  EXPECT_EQ(outcome.exit, session::Exit::kOk) << outcome.message;
  std::size_t told = 0;
  for (const sim::Fact& fact : outcome.session->facts()) {
    const auto* note = std::get_if<kv::Note>(&fact.detail);
    told += note != nullptr && note->kind == kv::NoteKind::kHasNoCall ? 1 : 0;
  }
  EXPECT_EQ(told, 5u);
  EXPECT_TRUE(outcome.session->cluster().nodes_view().nodes[0].mistakes.list().empty());
}

}  // namespace
}  // namespace own
