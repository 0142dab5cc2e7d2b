// The Ready as a cycle, and the code of a rule with its values.
#include "app/explaining/step/cycle.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "app/explaining/step/rule_listing.h"
#include "tests/step/runs.h"

namespace step {
namespace {

constexpr const char* kSlowWrite =
    "nodes 3\nnetwork perfect\nset sync-latency 1\nset apply-latency 2\ncampaign n1\n"
    "until leader n1 and converged\ntick 5\nput x 1 via n1\n";

// Returns the account of the moment at which `lines` end. The run goes on with `more`.
Account account_after(const std::string& lines, const std::string& more = "tick 9\n") {
  session::Session session = run_of(lines + "\nbookmark \"here\"\n" + more);
  EXPECT_TRUE(session.seek(session::AtBookmark{"here"}));
  return *Accountant().latest(session);
}

Cycle cycle_in(const Account& account, std::size_t place = 0) {
  return cycles_of(account, account.nodes.at(0), SIZE_MAX).at(place);
}

std::string cycle_text(const Cycle& cycle) {
  std::string text;
  for (const Stage& stage : cycle.stages) {
    text += stage.name + (": " + stage.standing.english());
    if (!stage.what.empty()) text += ", " + stage.what.english();
    for (std::size_t i = 0; stage.write != nullptr && i < stage.write->changes.size(); ++i)
      text += " [" +
              (stage.write->changes[i].name + (": " + stage.write->changes[i].what.english())) +
              "]";
    text += ". ";
  }
  return text;
}

TEST(Cycles, AFollowersReadyLeadsToItsWriteAndBack) {
  const Account appends = account_after(std::string(kSlowWrite) + "until last n2 = 2");
  const std::string tables = " [log: row 2 added] [hard_state: commit 0 → 1, last 1 → 2]. ";
  EXPECT_EQ(cycle_text(cycle_in(appends)),
            "Save: writing" + tables +
                "Send: waits for Save. Apply: nothing to do. Advance: not yet, stabled 1 → 2. ");
  EXPECT_EQ(cycle_in(appends).stages[0].why.english(),
            "The commit index rose earlier, but that alone causes no write.");
  EXPECT_EQ(cycle_in(appends).stages[1].why.english(),
            "A crash must not lose what a message promises, so Save comes first.");

  const Account saves = account_after(std::string(kSlowWrite) + "until durable n2 = 2");
  EXPECT_EQ(cycle_in(appends).stages[0].when.at, saves.at);
  EXPECT_EQ(cycle_in(saves).made, appends.at);
  EXPECT_EQ(
      cycle_text(cycle_in(saves)),
      "Save: done" + tables + "Send: done. Apply: nothing to do. Advance: done, stabled 1 → 2. ");
}

TEST(Cycles, ALeaderSendsBeforeItSaves) {
  const Account account = account_after(std::string(kSlowWrite) + "until last n1 = 2");
  const Cycle cycle = cycle_in(account);
  EXPECT_EQ(cycle.stages[0].state, Stage::State::kRuns);
  EXPECT_EQ(cycle.stages[1].state, Stage::State::kDone);
  EXPECT_EQ(cycle.stages[1].messages.size(), 2U);
  EXPECT_TRUE(cycle.stages[1].why.english().starts_with("A leader sends before it saves"));
  EXPECT_TRUE(cycle.stages[1].tinykv.english().starts_with("In TinyKV"));
}

TEST(Cycles, ALeaderSaysWhyAFollowerGetsNoEntry) {
  const auto why_with = [](const std::string& lines) {
    const Account account = account_after("nodes 3\nnetwork perfect\n" + lines);
    return cycle_in(account).stages[1].why.english();
  };
  EXPECT_EQ(why_with("set sync-latency 3\ncampaign n1\nuntil leader n1\nput x 1 via n1\n"
                     "until last n1 = 2"),
            "No entry goes to n2 and n3 yet: in probe, the leader first waits for a reply.");
  const std::string crash =
      "campaign n1\nuntil leader n1 and converged\ncrash n3\nput x 1\ntick 3\n";
  EXPECT_TRUE(
      why_with("set max-inflight 1\n" + crash + "put y 1 via n1\nuntil last n1 = 3")
          .starts_with("No entry goes to n3 yet: too many appends are unanswered. A leader"));
  EXPECT_TRUE(
      why_with("set max-inflight 1\n" + crash +
               "put y 1\ntick 3\ncompact n1 to 3\ntick 3\nput z 1 via n1\nuntil last n1 = 5")
          .starts_with("No entry goes to n3 yet: a snapshot has to come first."));
}

TEST(Cycles, ACommitWritesNothingAndItsApplyLeadsBack) {
  const Account commits = account_after(std::string(kSlowWrite) + "until commit n1 = 2");
  EXPECT_EQ(cycle_text(cycle_in(commits)),
            "Save: no write. Send: done. Apply: queued, entry 2 (x=1). Advance: not yet, applied 1 "
            "→ 2. ");
  EXPECT_TRUE(cycle_in(commits).stages[0].why.english().starts_with("Commit 2 waits for the next"));
  const Account applies = account_after(std::string(kSlowWrite) + "until applied n1 = 2");
  EXPECT_EQ(cycle_in(applies).made, commits.at);
  EXPECT_EQ(cycle_text(cycle_in(applies)),
            "Save: no write. Send: done. Apply: done, entry 2 (x=1) [kv: 1 row written] [sessions: "
            "1 row written] [meta: applied 1 → 2]. Advance: done, applied 1 → 2. ");
}

TEST(Cycles, NoStageIsDoneThatTheDiskHasNotDone) {
  const auto save_with = [](const std::string& fault, const std::string& until) {
    std::string lines = kSlowWrite;
    lines.insert(lines.rfind("put"), fault + "\n");
    const Account account = account_after(lines + until);
    return cycle_in(account).stages[0].standing.english();
  };
  EXPECT_EQ(save_with("disk n2 full", "until last n2 = 2"), "waits for room");
  EXPECT_EQ(save_with("disk n2 lie", "until durable n2 = 2"), "only confirmed");
  const Account crashes = account_after(std::string(kSlowWrite) + "until last n2 = 2", "crash n2");
  const Cycle cycle = cycle_in(crashes);
  EXPECT_EQ(cycle.stages[3].when.kind, When::Kind::kNever);
  EXPECT_TRUE(cycle.stages[3].what.empty());
}

// Returns the lines that are not folded: "> " for one that ran, "? " for a check, and a remark.
std::string listing_text(const std::vector<ListedLine>& lines) {
  std::string text;
  for (const ListedLine& line : lines) {
    if (line.kind == ListedLine::Kind::kFold) continue;
    if (line.kind == ListedLine::Kind::kRan) text += "> ";
    if (line.answer) text += *line.answer ? "yes " : "no ";
    text += line.text + (line.remark.empty() ? "" : " [" + line.remark.english() + "]") + "\n";
  }
  return text;
}

TEST(RuleCode, ASnapshotThatIsNotReadyShowsItsBranchAndNoMore) {
  const Account account = account_after(
      "nodes 3\nset log-gc-count 4\ncampaign n1\nuntil leader n1 and converged\ncrash n3\nput a 1\n"
      "put b 2\nput c 3\nput d 4\ntick 6\nrestart n3\nuntil progress n1 n3 = probe");
  const NodeAccount& node = account.nodes.at(0);
  EXPECT_TRUE(node.readies.empty());
  EXPECT_TRUE(std::any_of(node.rules.begin(), node.rules.end(), [](const CheckedRule& rule) {
    return rule.is_decision() &&
           rule.tinykv().english().find("ErrSnapshotTemporarilyUnavailable") != std::string::npos;
  }));
  const std::string folded = listing_text(listing_of(*deciding(node.rules), node.rules, {}));
  EXPECT_EQ(
      folded,
      "Raft::send_append\n"
      "const Index previous = previous_index(peer.next);\n"
      "yes if (asks(Rule::kNeedsSnapshot, !log_.knows_term(previous), to)) [next 2 < first 5]\n"
      ">   return send_snapshot(to, peer); [taken]\n"
      "Message append{.type = MessageType::kAppend,\n");
  const std::string opened =
      listing_text(listing_of(*deciding(node.rules), node.rules, {"Raft::send_snapshot"}));
  ASSERT_TRUE(opened.starts_with(folded + "Raft::send_snapshot\n")) << opened;
  EXPECT_NE(opened.find("yes if (asks(Rule::kSnapshotNotMade", folded.size()), std::string::npos)
      << opened;
}

std::size_t count_taken(const std::vector<ListedLine>& lines) {
  std::size_t taken = 0;
  for (const ListedLine& line : lines)
    taken += count_taken(line.folded) + (line.remark.english() == "taken" ? 1 : 0);
  return taken;
}

TEST(RuleCode, OnlyOneAnswerOfARuleTakesItsBranch) {
  std::size_t branches = 0;
  for (const RuleInfo& info : decisions::rule_table()) {
    // Only a mistake reaches these, and its lines are folded while it is off.
    if (info.rule == AnyRule{raft::Rule::kAnyMessageResetsTimer} ||
        info.rule == AnyRule{raft::Rule::kSkipsCommitted})
      continue;
    std::size_t taken = 0;
    for (const std::optional<bool> answer : {std::optional(true), std::optional(false)}) {
      const std::vector<CheckedRule> rules{{&info, answer}};
      const std::vector<ListedLine> lines = listing_of(rules[0], rules, {});
      const std::string text = listing_text(lines);
      EXPECT_NE(text.find("Rule::" + std::string(info.name)), std::string::npos) << text;
      EXPECT_EQ(text.find("Mistake::"), std::string::npos) << text;
      const auto has = [&](const std::string& start) {
        return text.find(start + std::string(info.name)) != std::string::npos;
      };
      const bool negated = has("!asks(Rule::") || has("!asks(node, Rule::");
      if (count_taken(lines) > 0) {
        EXPECT_EQ(*answer, !negated) << text;
      }
      taken += count_taken(lines);
    }
    EXPECT_LE(taken, 1U) << info.name;
    branches += taken;
    const std::vector<CheckedRule> unreached{{&info, std::nullopt}};
    EXPECT_EQ(count_taken(listing_of(unreached[0], unreached, {})), 0U) << info.name;
  }
  EXPECT_GT(branches, 70U);
}

TEST(RuleCode, ARuleThatWasCheckedTwiceMarksNothingInAnotherRulesCode) {
  const CheckedRule majority{&info_of(raft::Rule::kOnMajority), false};
  std::vector<CheckedRule> rules{{&info_of(raft::Rule::kFormerLease), false}, majority};
  EXPECT_EQ(count_taken(listing_of(rules[0], rules, {})), 1U);
  rules.push_back({majority.info, true});
  EXPECT_EQ(count_taken(listing_of(rules[0], rules, {})), 0U);
}

}  // namespace
}  // namespace step
