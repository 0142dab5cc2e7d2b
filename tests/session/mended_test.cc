// Each file of tests/scenarios/mended shows a fault of model 7 (tests/scenarios/README.md).
#include "kv/command.h"
#include "tests/session/scenario_files.h"

namespace session {
namespace {

class MendedScenario : public testing::TestWithParam<std::string> {};

TEST_P(MendedScenario, PassesNowAndFailsUnderModel7) {
  const std::string text = read_scenario("mended", GetParam());
  const std::string file = scenario_path("mended", GetParam()).string();
  const RunOutcome now = run_scenario_text(text, file, {});
  EXPECT_EQ(now.exit, Exit::kOk) << now.message;

  const RunOutcome before = run_scenario_text("rules 7\n" + text, file, {});
  ASSERT_TRUE(before.session) << before.message;
  const bool guards_a_mend = text.find("# It passes under model 7, too.") != std::string::npos;
  EXPECT_EQ(before.exit == Exit::kOk, guards_a_mend) << before.message;
}

INSTANTIATE_TEST_SUITE_P(All, MendedScenario, testing::ValuesIn(scenario_names("mended")),
                         [](const testing::TestParamInfo<std::string>& shown) {
                           return test_name(shown.param);
                         });

// The value is too long for a file in that folder.
TEST(Mended, AnAppendBeyondTheLimitIsRefusedInsteadOfCut) {
  const std::string value(kv::kMaxValueBytes - 1, 'v');
  const std::string text =
      "nodes 1\nput x " + value + "\nuntil converged\nappend x ab\nuntil converged\n";
  const Session now = finished_run(text +
                                   "expect result r2 = refused too-large\nget x\nuntil converged\n"
                                   "expect result r3 = ok " +
                                   value + "\nexpect linearizable\n");
  EXPECT_TRUE(now.violations().empty());
  EXPECT_EQ(run_scenario_text("rules 7\n" + text, "test", {}).exit, Exit::kNotLinearizable);
}

// The first attempt takes effect, and its session expires. So only the retry is too large.
TEST(Mended, ARefusalAfterATimeOutLeavesTheOutcomeOpen) {
  const std::string third(kv::kMaxValueBytes / 3 + 1, 'v');
  finished_run(
      "nodes 3\nset session-limit 1\nnetwork perfect\ncampaign n1\nuntil converged\nput x " +
      third + "\nuntil converged\nappend x " + third +
      "\nuntil in-flight reply n1->c1 = 1\ndrop reply n1->c1\nput y 1 as c2\ntick 60\n"
      "expect result r2 = unknown\n");
}

}  // namespace
}  // namespace session
