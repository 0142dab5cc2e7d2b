// Model 7 breaks each invariant, so its runs show that the checks fire before any harm is done.
#include "tests/session/scenario_files.h"

namespace session {
namespace {

using Texts = std::vector<std::string>;

// Returns a file of tests/scenarios/mended up to the last line that begins with `harm`.
std::string until_line(std::string_view name, const std::string& harm) {
  const std::string text = read_scenario("mended", name);
  const std::size_t end = text.rfind("\n" + harm);
  EXPECT_NE(end, std::string::npos);
  return text.substr(0, end + 1);
}

Texts texts_of(const std::vector<check::Violation>& violations) {
  Texts texts;
  for (const check::Violation& violation : violations)
    texts.push_back(std::string(check::property_name(violation.property)) + ": " +
                    violation.text.english());
  return texts;
}

// The run must pass as it is, under both models. Returns what the invariants find in it under 7.
Texts found_under_model_7(const std::string& text) {
  finished_run(text);
  const Session run = finished_run("rules 7\n" + text);
  const RunOutcome checked = run_scenario_text("rules 7\nset check-invariants on\n" + text, "", {});
  EXPECT_EQ(checked.session->cluster().digest(), run.cluster().digest());
  return texts_of(checked.session->violations());
}

std::string two_changes() { return until_line("commit-not-stored-joint-slow-disk", "crash n2"); }

TEST(Invariants, TwoChangesAboveTheStoredCommitIndexAreFoundBeforeTheCrash) {
  EXPECT_EQ(
      found_under_model_7(two_changes()),
      Texts{"membership: the disk of n2 has two changes of members, entries 2 and 3, above its "
            "commit index 1; after a crash, n2 could campaign with outdated members"});
}

TEST(Invariants, AnOutdatedLeaseIsFoundBeforeTheRead) {
  EXPECT_EQ(
      found_under_model_7(until_line("longer-election-tick-revives-a-lease", "get x") + "tick 1\n"),
      Texts{"leader-completeness: n1, leader of term 1, holds a lease, although n2 has "
            "committed entry 3 in term 2"});
  EXPECT_EQ(found_under_model_7(until_line("lease-from-reused-heartbeat-number", "get x")),
            Texts{"leader-completeness: n1, leader of term 1, holds a lease, although n3 has "
                  "committed entry 3 in term 2"});
}

TEST(Invariants, ForgottenDamageIsFoundBeforeTheCrash) {
  EXPECT_EQ(
      found_under_model_7(until_line("full-disk-during-repair-loses-a-write", "crash n3")),
      Texts{"disk-log-matching: n3 treats its damaged log as whole, although it ends at entry "
            "3, before the lost entry 4 (term 1)"});
}

TEST(Invariants, DamageThatLastsTooLongIsFoundBeforeTheCrash) {
  EXPECT_EQ(found_under_model_7(until_line("damaged-log-second-restart-halts", "crash n3")),
            Texts{"disk-log-matching: n3 still treats its log as damaged up to entry 3 (term 3), "
                  "although it has stored entry 3"});
}

TEST(Invariants, AReadIndexBelowAnEarlierCommitIsFound) {
  EXPECT_EQ(found_under_model_7(until_line("single-voter-restart-stale-read", "get x") +
                                "read-index n1\nuntil result r2 = ok\n"),
            Texts{"linearizability: r2 got the read index 0, although n1 had committed entry 2 "
                  "before r2 began"});
}

TEST(Invariants, ACommandThatBreaksTheirAssumptionsEndsThem) {
  const auto found_after = [](const std::string& line) {
    std::string text = two_changes();
    return found_under_model_7(text.insert(text.find("change +n4"), line + "\n")).size();
  };
  for (const char* line :
       {"mistake no-dedupe on n3\nmistake no-dedupe off", "disk n3 misdirect after=1000",
        "set n3 conf-change-validation off", "crash n3 lose=disk"}) {
    EXPECT_EQ(found_after(line), 0u) << line;
  }
  for (const char* line :
       {"mistake no-dedupe off", "disk n3 ok", "crash n3\nrestart n3", "pause n3\nresume n3"})
    EXPECT_EQ(found_after(line), 1u) << line;
}

// n1's clock hardly runs while n2 is elected and commits.
std::string with_outdated_lease(const std::string& slow, const std::string& then) {
  return "nodes 3\nset check-quorum on\nset read-mode lease\nnetwork perfect\ncampaign n1\n"
         "until converged\ntick 3\npartition {n1}\ntick 1\n" +
         slow + "\ntick 10\ncampaign n2\nuntil commit n2 = 2 or commit n3 = 2\n" + then + "\n";
}

TEST(Invariants, AWrongClockExplainsAnOutdatedLease) {
  for (const std::string& text :
       {with_outdated_lease("clock n1 1/100", ""), with_outdated_lease("pause n1", "resume n1")}) {
    Session run = finished_run(text + "expect no violations\n");
    EXPECT_TRUE(run.view().node({1})->holds_lease);
  }
}

TEST(Invariants, ASessionChecksThemSinceModel8) {
  const std::string text =
      with_outdated_lease("clock n1 1/100", "read-index n1\nuntil result r1 = ok");
  const RunOutcome now = run_scenario_text(text, "test", {});
  EXPECT_EQ(now.exit, Exit::kNotLinearizable);
  EXPECT_NE(now.message.find("r1 got the read index 1"), std::string::npos) << now.message;
  finished_run("rules 7\n" + text);
}

}  // namespace
}  // namespace session
