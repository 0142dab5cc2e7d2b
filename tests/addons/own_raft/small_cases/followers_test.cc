// Each rule for voters and followers catches a mistake in raft.py, at the call that makes it.
#include <string>
#include <vector>

#include "tests/addons/own_raft/differences/runs.h"
#include "tests/addons/own_raft/small_cases/trials.h"

namespace small_cases {
namespace {

using differences_test::Changes;
using differences_test::Core;

struct WrongLine {
  const char* group;
  const char* rule;
  const char* call;  // a part of the line that describes the deciding call
  const char* right;
  const char* wrong;
};

void expect_caught(const std::vector<WrongLine>& lines) {
  for (const WrongLine& line : lines) {
    SCOPED_TRACE(line.wrong);
    const Tally tally =
        tally_of(group_named(line.group), Core(Changes{{line.right, line.wrong}}).command());
    EXPECT_TRUE(tally.failure);
    if (!tally.failure) continue;
    EXPECT_EQ(tally.failure->breach.rule, line.rule) << why(*tally.failure).english();
    const Case& one = tally.failure->run[tally.failure->deciding];
    const std::string call = describe(one)[one.received ? 2 : 1].english();
    EXPECT_NE(call.find(line.call), std::string::npos) << call;
  }
}

TEST(SmallCaseRules, AFailureShowsTheSmallestCaseFromNewProcesses) {
  const Core core(Changes{{R"((m["log_term"], m["index"]) >= (self.term_at(self.last), self.last))",
                           R"(m["index"] >= self.last)"}});
  const Tally tally = tally_of(group_named("small-vote-logs"), core.command());
  ASSERT_TRUE(tally.failure);
  EXPECT_FALSE(tally.holds());
  EXPECT_EQ(tally.failure->breach.rule, "vote-for-older-log");
  std::string text;
  for (const words::Phrase& line : describe(tally.failure->run[tally.failure->deciding]))
    text += line.english() + "\n";
  EXPECT_EQ(text,
            "n1 before: log [1:2], commit index 0, leader in term 2\n"
            "n2, the sender: log [1:1], commit index 0, candidate in term 3\n"
            "n1 gets from n2: a vote request of term 3 with the last entry 1:1\n"
            "n1 sends to n2: a vote in term 3\n"
            "n1 afterwards: log [1:2], commit index 0, follower in term 3 that voted for n2\n");
}

TEST(SmallCaseRules, CommonMistakesAreCaught) {
  expect_caught({
      {"small-votes", "votes-twice", "vote request", R"(self.vote in (0, m["from"]))",
       R"(self.vote in (0, m["from"], self.id))"},
      {"small-appends", "accepts-mismatch", "an append",
       R"(self.term_at(previous) != m["log_term"])", R"(self.term_at(previous) < m["log_term"])"},
      {"small-appends", "removes-entry", "an append",
       R"(index > self.commit and self.term_at(index) != entry["term"])", "index > self.commit"},
      {"small-appends", "sends-high-commit", "a tick", "commit=min(self.commit, progress.match)",
       "commit=self.commit"},
      {"small-restarts", "vote-not-stored", "vote request", "if hard_state != self.saved:",
       R"(if {**hard_state, "vote": 0} != {**self.saved, "vote": 0}:)"},
      {"small-snapshots", "installs-old-snapshot", "a snapshot",
       "if index > self.commit:", "if index > self.commit or index < self.first - 1:"},
  });
}

TEST(SmallCaseRules, ACoreWhoseReadysNeverEndFails) {
  expect_caught(
      {{"small-votes", "halts", "vote request", "self.messages = []\n        return ready",
        "self.messages = [m for m in self.messages if m.get('reject')]\n        return ready"}});
}

// This takes too long for CI, so scripts/night runs it.
TEST(SmallCaseRules, DISABLED_RareMistakesAndAHangAreCaught) {
  expect_caught({
      {"small-votes", "obeys-older-term", "vote request", R"(if m["term"] < self.term:)",
       "if False:"},
      {"small-votes", "keeps-older-term", "vote request", R"(if m["term"] > self.term:)",
       R"(if m["term"] == self.term + 1:)"},
      {"small-votes", "term-goes-back", "vote request", R"(if m["term"] < self.term:)",
       "self.term = m['term']\n        if False:"},
      {"small-votes", "halts", "vote request", "granted = free and complete",
       "granted = free or sys.stdin.read()"},
      {"small-vote-logs", "refuses-free-vote", "vote request", "granted = free and complete",
       "granted = free and complete and m['index'] >= self.last"},
      {"small-vote-logs", "names-wrong-last-entry", "election", "index=self.last, log_term",
       "index=self.last + 1, log_term"},
      {"small-appends", "does-not-follow", "gets from",
       R"(self.become_follower(m["term"], leader=m["from"]))", "self.leader = m['from']"},
      {"small-appends", "log-differs", "an append", "self.log[index - self.first:] =",
       "self.log[index - self.first:previous + len(m['entries'])] ="},
      {"small-appends", "acknowledges-too-much", "an append",
       "self.written = min(self.written, index - 1)", "pass"},
      {"small-appends", "commits-too-much", "an append", R"(min(m["commit"], match))", "match"},
      {"small-appends", "sends-high-commit", "gets from", "self.first:], commit=self.commit)",
       "self.first:], commit=self.last)"},
      {"small-appends", "applies-out-of-order", "gets from", R"(max(self.commit, m["commit"]))",
       "m['commit']"},
      {"small-appends", "refuses-fitting-append", "an append", "if previous > self.commit and",
       "if self.last > previous + len(m['entries']) or len(m['entries']) > 1 or previous > "
       "self.commit and"},
      {"small-restarts", "vote-not-stored", "starts", R"(int = self.saved["vote"])", "int = 0"},
      {"small-restarts", "term-not-stored", "an append",
       "if hard_state != self.saved:", "if hard_state != self.saved and self.vote:"},
      {"small-snapshots", "snapshot-removes-entry", "a snapshot",
       R"(if self.term_at(index) != metadata["term"]:)", "if True:"},
      {"small-snapshots", "snapshot-keeps-conflict", "a snapshot", "self.log = []",
       "self.log = [e for e in self.log if e['index'] > index]"},
  });
}

// A made-up append would accuse both lines. But this leader always sends up to the end of its log,
// which ends in its own term.
TEST(SmallCaseRules, AFollowerMayRelyOnTheHabitsOfItsLeader) {
  const Core core(Changes{{R"(min(m["commit"], match))", R"(min(m["commit"], self.last))"},
                          {"index=match)", "index=self.last)"}});
  const Tally tally = tally_of(group_named("small-appends"), core.command());
  EXPECT_TRUE(tally.holds());
  EXPECT_EQ(tally.finished, tally.stories);
}

TEST(SmallCaseRules, ARequestThatWaitsForATickIsJudgedToo) {
  Changes changes{{"    def step(self, message: Json) -> None:",
                   "    inbox = []\n    def step(self, m): self.inbox.append(m)\n    def "
                   "handle(self, message):"},
                  {"self.clock += 1",
                   "self.clock += 1\n        while self.inbox: self.handle(self.inbox.pop(0))"}};
  EXPECT_TRUE(tally_of(group_named("small-votes"), Core(changes).command()).holds());
  changes.emplace_back("granted = free and complete", "granted = free");
  const Tally tally = tally_of(group_named("small-vote-logs"), Core(changes).command());
  ASSERT_TRUE(tally.failure);
  EXPECT_EQ(tally.failure->breach.rule, "vote-for-older-log");
  EXPECT_EQ(tally.failure->run[tally.failure->deciding].call, Call::kTick);
}

TEST(SmallCaseTrials, ACrashThatNeedsEarlierStoriesIsConfirmedWithThem) {
  const Core core(Changes{
      {"granted = free and complete", "granted = free and complete; assert self.term < 4"}});
  const Tally tally = tally_of(group_named("small-votes"), core.command());
  ASSERT_TRUE(tally.failure);
  EXPECT_NE(why(*tally.failure).english().find("AssertionError"), std::string::npos);
  EXPECT_EQ(describe(tally.failure->run.back()).back().english(),
            "the program of n1 does not answer");
}

TEST(SmallCaseTrials, AFailureThatDoesNotComeAgainIsNotChecked) {
  const std::string mark = testing::TempDir() + "crashed-" + std::to_string(getpid());
  const Core core(Changes{{"granted = free and complete",
                           "granted = free and complete; assert os.path.exists(sys.argv[1]) or "
                           "os.mkdir(sys.argv[1])"}});
  const Tally tally = tally_of(group_named("small-votes"), core.command() + " '" + mark + "'");
  std::filesystem::remove(mark);
  EXPECT_FALSE(tally.failure);
  EXPECT_FALSE(tally.holds());
  ASSERT_EQ(tally.not_checked.size(), 1U);
  EXPECT_NE(tally.not_checked.front().why.english().find("did not repeat this failure"),
            std::string::npos);
}

TEST(SmallCaseTrials, ACoreThatElectsNobodyNeitherHoldsNorFails) {
  const Core core(Changes{{"            self.become_leader()", "            pass"}});
  const Tally tally = tally_of(group_named("small-restarts"), core.command());
  EXPECT_FALSE(tally.failure);
  EXPECT_FALSE(tally.holds());
  ASSERT_EQ(tally.not_checked.size(), 1U);
  EXPECT_EQ(tally.not_checked.front().stories, tally.stories);
}

TEST(SmallCaseTrials, CancellingAWaitAccusesNobody) {
  int asked = 0;
  const auto trial = *Trial::of(group_named("small-votes"), Depth::kDefault, "sleep 60",
                                [&asked] { return ++asked < 2; });
  EXPECT_FALSE(trial->go_on());
  EXPECT_FALSE(trial->tally().failure);
}

}  // namespace
}  // namespace small_cases
