// Each file of tests/scenarios/mended shows a fault of model 7, and each of mended_in_9 one of
// model 8 (tests/scenarios/README.md).
#include "app/simulation/teller/reason.h"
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

class MendedInModel9 : public testing::TestWithParam<std::string> {};

TEST_P(MendedInModel9, PassesNowAndFailsUnderModel8) {
  const std::string text = read_scenario("mended_in_9", GetParam());
  const RunOutcome now = run_scenario_text(text, GetParam(), {});
  EXPECT_EQ(now.exit, Exit::kOk) << now.message;
  const RunOutcome before = run_scenario_text("rules 8\n" + text, GetParam(), {});
  ASSERT_TRUE(before.session) << before.message;
  EXPECT_NE(before.exit, Exit::kOk);
}

INSTANTIATE_TEST_SUITE_P(All, MendedInModel9, testing::ValuesIn(scenario_names("mended_in_9")),
                         [](const testing::TestParamInfo<std::string>& shown) {
                           return test_name(shown.param);
                         });

// Returns the lines in which the clients from c2 on each append to a key of their own.
std::string appends_of(int clients) {
  std::string text;
  for (int i = 2; i < clients + 2; ++i)
    text += "append k" + std::to_string(i) + " a as c" + std::to_string(i) + "\n";
  return text;
}

TEST(Mended, ARetryAfterAThousandOtherClientsTakesEffectOnce) {
  const std::string text =
      "campaign n1\nuntil converged\ncut n1->c1\nappend x a as c1\nuntil value n1 x = a\n" +
      appends_of(1000) +
      "tick 10\nmend n1->c1\nuntil not result r1 = pending within 100\ntick 5\nexpect value n1 x = "
      "a and result r1 = unknown\n";
  finished_run(text);
  EXPECT_NE(run_scenario_text("rules 8\n" + text, "test", {}).exit, Exit::kOk);
}

TEST(Mended, MoreNewClientsAtOnceThanSessionsAllSucceed) {
  Session run = finished_run("set session-limit 10\ncampaign n1\nuntil converged\n" +
                             appends_of(200) + "tick 5\nexpect last n1 = 201\n");
  for (const sim::RequestView& request : run.view().requests)
    EXPECT_EQ(request.outcome, sim::Outcome::kOk) << request.id;
}

TEST(Mended, ACrashAmidMoreClientsThanSessionsRepeatsNoWrite) {
  const std::string text =
      "set session-limit 10\ncampaign n1\nuntil converged\n" + appends_of(40) +
      "until durable n2 = 41 and durable n3 = 41\ncrash n1\ntick 200\nexpect linearizable\n";
  Session run = finished_run(text);
  ASSERT_EQ(run.view().node({2})->rows->size(), 40U);
  for (const auto& [key, row] : *run.view().node({2})->rows) EXPECT_EQ(row.value, "a") << key;
  EXPECT_NE(run_scenario_text("rules 8\n" + text, "test", {}).exit, Exit::kOk);
}

// Empty entries that time a slow disk would make the leader compact for ever, and fill the limit.
TEST(Mended, ASlowishDiskThatDropsWritesGetsNoEmptyEntries) {
  std::string text =
      "nodes 3\ncampaign n1\nuntil converged\nset log-gc-bytes 16\nset max-uncommitted-size 3\nset "
      "n1 sync-latency 8\n";
  for (int i = 0; i < 300; ++i) text += "put x 1 via n1\ntick 1\n";
  Session run = finished_run(text + "tick 20\n");
  std::uint64_t last_done = 0;
  for (const sim::RequestView& request : run.view().requests) {
    if (request.outcome == sim::Outcome::kOk) last_done = request.id;
  }
  EXPECT_GE(last_done, 240U);
}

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

// n2's disk has no room for the write with term 3, but could apply entry 2:1, which term 3 has
// committed. After a restart n2 is in term 1 again, and n5 leads term 2 without that entry.
TEST(Mended, AFullDiskAppliesNothingBeforeItHasTheTerm) {
  const std::string text =
      "network perfect\ncampaign n1\nuntil converged\npartition {n1 n2}\nput x 1 via n1\n"
      "until durable n2 = 2\ntick 1\ncampaign n5\nuntil leader n5\npartition {n5} {n2}\n"
      "crash n1\nrestart n1\ncampaign n1\ntick 2\ncampaign n1\nuntil leader n1\nput big " +
      std::string(30000, 'v') +
      " via n1\nuntil commit n1 = 4\ndisk n2 full\nmend n1 n2\nuntil commit n2 = 4\ntick 1\n"
      "disk n2 full-at 60000\ntick 2\ncrash n2\ndisk n2 ok\npartition {n2 n5}\nrestart n2\n"
      "tick 10\nexpect not (match n5 n2 = 2 and disks 2:2 = 1)\n";
  finished_run(text);
  EXPECT_EQ(run_scenario_text("rules 7\n" + text, "test", {}).exit, Exit::kFailed);
}

// n3 has no room to delete its 100 compacted rows at once, and needs their pages for a snapshot.
TEST(Mended, ANearlyFullDiskDeletesRowsInSmallPieces) {
  std::string text = "nodes 3\nset snapshot-chunk 4096\nnetwork perfect\ncampaign n1\ntick 5\n";
  for (int i = 0; i < 100; ++i) text += "put k " + std::string(3000, 'v') + "\nuntil converged\n";
  text += "disk n3 full-at 570000\ncompact\ntick 5\nuntil converged\npartition {n3}\n";
  for (int i = 0; i < 25; ++i)
    text += "put k" + std::to_string(i) + " " + std::string(2700, 'v') + "\ntick 3\n";
  text += "compact\ntick 5\nheal\nuntil converged within 1000\n";
  finished_run(text);
  EXPECT_EQ(run_scenario_text("rules 7\n" + text, "test", {}).exit, Exit::kFailed);
}

// n3 has stored a compaction, but neither a large entry after it nor the next term.
TEST(Mended, AFullDiskStoresANewTermAndAppliesTheCompactionThatMakesRoom) {
  std::string text = "nodes 3\nnetwork perfect\ncampaign n1\nuntil converged\n";
  for (int i = 0; i < 20; ++i) text += "put x " + std::string(3000, 'v') + "\nuntil converged\n";
  finished_run(text +
               "disk n3 full-at 170000\nhold n2->n1\nhold n3->n1\ncompact n1 to 21\ntick 1.5\n"
               "cas y " +
               std::string(60000, 'w') +
               " 1 via n1\ntick 3\nexpect durable n3 = 22\nexpect commit n3 = 21\ncrash n1\nheal\n"
               "restart n1\ncampaign n2\nuntil leader n2 within 50\nuntil converged within 300\n");
}

// Returns the reasons that the cores give in a run.
std::string reasons_in(const std::string& text) {
  std::string all;
  Session run = finished_run(text);
  for (const sim::Fact& fact : run.facts()) all += words::describe(fact.core).english() + "\n";
  return all;
}

TEST(Mended, AnElectionsReasonsAreTrue) {
  const std::string three = "nodes 3\nnetwork perfect\ncampaign n1\nuntil converged\n";
  EXPECT_NE(reasons_in(three + "put a 1\nuntil converged\ncut n3 *\nput b 1\ntick 5\n"
                               "disk n2 rot log 2\ncrash n1\ncrash n2\nrestart n2\nheal\n"
                               "campaign n3\ntick 3\n")
                .find("is older than mine (term 1, index 3)"),
            std::string::npos);
  EXPECT_NE(reasons_in(three + "change -n1 -n3 joint=explicit\ntick 5\ncampaign n2\ntick 5\n")
                .find("both majorities, "),
            std::string::npos);
  EXPECT_NE(reasons_in(three + "set check-quorum on\ncrash n1\ncrash n2\ntick 100\nrestart n2\n"
                               "campaign n3\ntick 2\n")
                .find("I have just restarted"),
            std::string::npos);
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
