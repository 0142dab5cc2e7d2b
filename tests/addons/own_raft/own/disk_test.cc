// The bytes that a program stores for itself, and what only a program's runs can show.
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/own_program.h"
#include "tests/addons/own_raft/own/own_test.h"

namespace own {
namespace {

// The program stores "mine" at its third tick. Returns whether its last start got those bytes.
bool restarts_with_its_bytes(const std::string& scenario) {
  const auto outcome = run(scenario, odd_core("stores"));
  EXPECT_EQ(outcome.exit, session::Exit::kOk) << outcome.message;
  std::string start;
  for (const Step& step : session::program_of(*outcome.session)->steps()) {
    if (step.before == nullptr) start = step.call;
  }
  return start.find(R"("disk":"bWluZQ==")") != std::string::npos;
}

TEST(CoreDisk, ComesBackAtARestartOnceItIsDurable) {
  EXPECT_TRUE(restarts_with_its_bytes("nodes 1\ntick 5\ncrash n1\nrestart n1\n"));
  EXPECT_FALSE(restarts_with_its_bytes(
      "nodes 1\ntick 1\nset sync-latency 100\ntick 5\ncrash n1\nrestart n1\n"));
  EXPECT_FALSE(restarts_with_its_bytes("nodes 1\ntick 5\ncrash n1 lose=disk\nrestart n1\n"));
}

TEST(CoreDisk, IsAnUnknownFieldInOlderRuns) {
  EXPECT_FALSE(restarts_with_its_bytes("nodes 1\nrules 6\ntick 5\ncrash n1\nrestart n1\n"));
}

TEST(CoreDisk, HasALimit) {
  auto outcome = run("nodes 1\ntick 5\n", odd_core("stores-too-much"));
  const std::string reason = outcome.session->view().nodes.front().reason;
  EXPECT_NE(reason.find("more than 4 MiB"), std::string::npos) << reason;
}

TEST(OwnCore, ADamagedLogHaltsTheNodeAndItsTermDoesNotFall) {
  const auto outcome =
      run("nodes 3\nnetwork perfect\ncampaign n1\ntick 5\nput x 1\nput y 2\ntick 5\n"
          "crash n3\ndisk n3 rot log 2\nrestart n3\ntick 5\n",
          python_core());
  EXPECT_EQ(outcome.exit, session::Exit::kOk) << outcome.message;
  const sim::NodeView node = outcome.session->cluster().view().nodes.back();
  EXPECT_EQ(node.state, sim::NodeState::kHalted);
  EXPECT_EQ(node.term.value, 1U);
  EXPECT_EQ(node.vote.value, 1U);
}

TEST(OwnCore, ANodeThatHaltsOnADamagedLogShowsWhatItShowedWhileItWasDown) {
  const auto last_node = [](const std::string& scenario) {
    const auto outcome = run(scenario, python_core());
    EXPECT_EQ(outcome.exit, session::Exit::kOk) << outcome.message;
    const sim::NodeView node = outcome.session->cluster().view().nodes.back();
    std::vector<std::uint64_t> shown{node.first.value,         node.last.value,
                                     node.commit.value,        node.durable.value,
                                     node.snapshot_term.value, node.config.voters.size()};
    for (raft::Index at = node.first; at <= node.last; at = raft::next_index(at))
      shown.push_back(node.log->entry(at)->index.value);
    return shown;
  };
  const std::string down =
      "nodes 3\nnetwork perfect\ncampaign n1\ntick 5\nput x 1\ntick 5\ncompact\ntick 5\n"
      "put y 2\nput z 3\ntick 5\ncrash n3\ndisk n3 rot log 5\n";
  const std::vector<std::uint64_t> expected{2, 4, 5, 4, 1, 3, 2, 3, 4};
  EXPECT_EQ(last_node(down), expected);
  EXPECT_EQ(last_node(down + "restart n3\ntick 5\n"), expected);
}

TEST(OwnCore, ACommandWithoutACallIsNotReportedByANodeThatIsDown) {
  const auto outcome =
      run("nodes 2\ntick 5\ncrash n1\nset pre-vote on\nexpect no violations\n", odd_core("stores"));
  EXPECT_EQ(outcome.exit, session::Exit::kOk) << outcome.message;
}

TEST(CoreApplying, IgnoresTheLatencyAndSaysSoOnce) {
  for (const std::string first : {"", "tick 1\n"}) {
    auto outcome =
        run("nodes 3\n" + first +
                "set apply-latency 50\ncampaign n1\nuntil leader n1\nput x 1\nuntil result "
                "r1 = ok within 10\n",
            python_core());
    ASSERT_EQ(outcome.exit, session::Exit::kOk) << outcome.message;
    std::size_t remarks = 0;
    for (const sim::Fact& fact : outcome.session->facts()) {
      const auto* note = std::get_if<kv::Note>(&fact.detail);
      if (note != nullptr && note->kind == kv::NoteKind::kAppliesAtOnce) ++remarks;
    }
    EXPECT_EQ(remarks, 1U);
    EXPECT_FALSE(sim::ignores_apply_latency(
        sim::with_visible_applying(outcome.session->cluster().config())));
  }
}

}  // namespace
}  // namespace own
