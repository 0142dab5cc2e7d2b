#include <algorithm>
#include <fstream>

#include "app/explaining/step/cycle.h"
#include "app/simulation/models/models.h"
#include "tests/step/runs.h"

namespace step {
namespace {

constexpr const char* kLed = "network perfect\ncampaign n1\nuntil leader n1 and converged\n";

Account account_of(const session::Session& session) {
  Result<Account> account = Accountant().latest(session);
  EXPECT_TRUE(account) << account.error().message;
  return account ? *std::move(account) : Account{};
}

// Returns the first account of the run in which the rule has this answer.
std::optional<Account> first_with(session::Session session, AnyRule rule, bool answer) {
  EXPECT_TRUE(session.seek(session::AtEvent{0}));
  Accountant accountant;
  while (session.in_past() && session.step_event()) {
    const Account account = *accountant.latest(session);
    for (const NodeAccount& node : account.nodes) {
      for (const CheckedRule& checked : node.rules) {
        if (checked.info->rule == rule && checked.answer == answer) return account;
      }
    }
  }
  return std::nullopt;
}

std::string deciding_words(const std::optional<Account>& account) {
  if (!account) return "no such event";
  const CheckedRule* const rule = deciding(account->nodes.front().rules);
  return rule->text().english() + " " + rule->values.sentence.english();
}

TEST(Rules, EachNamesTheOneLineOfTheTreeThatChecksIt) {
  for (const RuleInfo& info : decisions::rule_table()) {
    const Source source = CheckedRule{&info, true}.source();
    ASSERT_GT(source.line, 0U) << info.name;
    std::ifstream file(in_source_tree(source.file));
    std::string line;
    for (std::size_t i = 0; i < source.line; ++i) std::getline(file, line);
    const std::string name = "Rule::" + std::string(info.name);
    const std::string first = source.function.starts_with("SnapshotReceiver::") ? "node, " : "";
    EXPECT_TRUE(line.find("asks(" + first + name + ",") != std::string::npos ||
                line.find("does(" + first + name) != std::string::npos)
        << source.text() << ": " << line;
    EXPECT_EQ(source.lines().at(source.line - source.first_line).text, line);
    EXPECT_EQ(source.lines().back().text, "}");
    EXPECT_TRUE(source.function.starts_with("Raft::") || source.function.starts_with("Server::") ||
                !first.empty())
        << source.function;
    EXPECT_EQ(line.find("does(") != std::string::npos,
              info.listing == RuleListing::kDeed || info.listing == RuleListing::kIfMistaken)
        << name;
    std::size_t uses = 0;
    for (const files::Embedded& one : source_files()) {
      for (const char* end : {",", ")"}) {
        for (std::size_t at = one.text.find(name + end); at != std::string::npos;
             at = one.text.find(name + end, at + 1))
          ++uses;
      }
    }
    EXPECT_EQ(uses, 1U) << name;
  }
}

std::string unfolded_code(const Source& source) {
  std::string out;
  for (const SourceLine& line : source.lines()) {
    if (!line.folded) out.append(line.text).append("\n");
  }
  return out;
}

Source code_of(AnyRule rule, const raft::MistakeSet& mistakes = {}) {
  return CheckedRule{.info = &info_of(rule), .answer = true, .all_mistakes = mistakes}.source();
}

TEST(Rules, TheirCodeShowsNoMistakeThatIsOff) {
  for (const RuleInfo& info : decisions::rule_table()) {
    const Source source = code_of(info.rule);
    std::string code = unfolded_code(source);
    for (const Source& called :
         source.called_in(source.lines().at(source.line - source.first_line).text))
      code += unfolded_code(called);
    EXPECT_EQ(code.find("Mistake"), std::string::npos) << code;
    EXPECT_EQ(std::count(code.begin(), code.end(), '{'), std::count(code.begin(), code.end(), '}'))
        << code;
  }
  const std::string read = unfolded_code(code_of(raft::Rule::kNoCommitInTerm));
  EXPECT_NE(read.find("return;\n  bool early = !committed_in_own_term();\n  if (asks("),
            std::string::npos)
      << read;
  const std::vector<Source> called =
      code_of(raft::Rule::kLeaseHolds)
          .called_in("if (holds_lease() && log_.applied(i)) acknowledge(a, b);");
  ASSERT_EQ(called.size(), 1U) << "another object's function and an overloaded one are left out";
  EXPECT_EQ(called[0].function, "Raft::holds_lease");
}

TEST(Rules, TheirCodeFoldsTheOtherDialect) {
  for (const auto& [dialect, own, other] :
       {std::tuple(raft::Dialect::kEtcd, "broadcast_heartbeat(", "repeat_appends("),
        std::tuple(raft::Dialect::kFigure2, "repeat_appends(", "broadcast_heartbeat(")}) {
    const std::string code = unfolded_code(
        CheckedRule{.info = &info_of(raft::Rule::kHeartbeatDue), .answer = true, .dialect = dialect}
            .source());
    EXPECT_TRUE(code.contains(own) && !code.contains(other)) << code;
  }
}

TEST(Rules, TheirCodeShowsTheMistakesThatAreOnAndTheBugsOfAnOldModel) {
  const auto shows = [](const raft::MistakeSet& mistakes, const char* name) {
    return unfolded_code(code_of(raft::Rule::kNoCommitInTerm, mistakes)).find(name) !=
           std::string::npos;
  };
  raft::MistakeSet named;
  named.set(raft::Mistake::kReadBeforeOwnCommit, true);
  EXPECT_TRUE(shows(named, "kReadBeforeOwnCommit"));
  EXPECT_FALSE(shows(named, "kLoneLeaderReadsEarly"));
  EXPECT_TRUE(shows(sim::with_bugs_of(7), "kLoneLeaderReadsEarly"));
  EXPECT_FALSE(shows(sim::with_bugs_of(7), "kReadBeforeOwnCommit"));
  EXPECT_FALSE(shows(sim::with_bugs_of(8), "kLoneLeaderReadsEarly"));
}

// Step shows these questions with both answers, and "Is it no voter? no" is a riddle.
TEST(Rules, NoQuestionThatMayBeDeniedIsNegative) {
  for (const RuleInfo& info : decisions::rule_table()) {
    if (info.listing != RuleListing::kAlways) continue;
    const std::string text = info.text, question = " " + text.substr(0, text.find('?')) + " ";
    for (const char* word : {" no ", " No ", " not ", " Not ", " Nothing "})
      EXPECT_EQ(question.find(word), std::string::npos) << text;
  }
}

TEST(Rules, EachMistakeWithANameBreaksOne) {
  for (std::uint64_t i = 0; i < raft::kMistakesAndBugs; ++i)
    EXPECT_EQ(rule_broken_by(static_cast<raft::Mistake>(i)).has_value(), i < raft::kMistakes) << i;
}

TEST(Accounts, ARefusedAppendHasAllItsParts) {
  session::Session session = example("old-leader");
  ASSERT_TRUE(session.seek(session::AtEvent{513}));
  const sim::Digest before = session.cluster().clone().digest();
  const Account account = account_of(session);
  EXPECT_EQ(session.cluster().clone().digest(), before);
  EXPECT_EQ(account.input.title.english(), "append m207 from n3 to n1");
  std::string fields;
  for (const Field& field : account.input.fields)
    fields += field.name + "=" + field.value.shown().english() + " ";
  EXPECT_EQ(fields, "term=3 leaderId=n3 prevLogIndex=5 prevLogTerm=2 entries=6:3 leaderCommit=5 ");
  const NodeAccount& node = account.nodes.at(0);
  EXPECT_EQ(deciding_words(account),
            "Previous entry missing or different? Then refuse. n3 expects term 2 at index 5. n1 "
            "has term 1 there.");
  EXPECT_EQ(deciding(node.rules)->source().function, "Raft::handle_append");
  std::string answers;
  for (const CheckedRule& rule : node.rules) answers += rule.answer_words().english() + "; ";
  EXPECT_EQ(answers,
            "yes: n1 was in term 1; no: both have term 3; yes; not reached; not reached; not "
            "reached; ");
  ASSERT_EQ(node.readies.size(), 1U);
  EXPECT_EQ(cycles_of(account, node, 1).at(0).stages[0].time.english(), "stored at tick 13.227");
  EXPECT_EQ(stored_sql(node).size(), 4U);
  std::string markers;
  for (const Marker& marker : markers_of(node.log))
    markers += marker.name + std::to_string(marker.index.value) + " ";
  EXPECT_EQ(markers, "first3 applied3 commit3 stabled5 last5 ");
}

TEST(Accounts, TheTopicsBeyondFigure2HaveTheirRules) {
  using raft::Rule;
  EXPECT_EQ(deciding_words(first_with(example("snapshot"), Rule::kNeedsSnapshot, true)),
            "Are the needed entries compacted? Then send a snapshot. n4's next is 3, but the log "
            "begins at 6.");
  session::Session installed = example("snapshot");
  installed.tick(sim::ticks(2));
  EXPECT_EQ(deciding_words(first_with(std::move(installed), Rule::kInstallsSnapshot, true)),
            "Replace log and state with the snapshot. The snapshot ends with index 7, term 2. n4's "
            "log ends at 2.");
  EXPECT_EQ(deciding_words(first_with(example("old-term"), Rule::kOwnTerm, false)),
            "Is the majority's last entry of this term? Then commit it. Entry 2 has term 1. The "
            "current term is 2.");
  EXPECT_TRUE(first_with(example("pre-vote"), Rule::kTermNotStarted, true));
  EXPECT_TRUE(first_with(example("transfer"), Rule::kTimeoutNow, true));
  EXPECT_TRUE(first_with(example("new-member"), Rule::kSwitchesMembers, true));
  EXPECT_EQ(deciding_words(
                first_with(run_of(std::string(kLed) + "get x\ntick 3"), Rule::kConfirmsRead, true)),
            "It still leads, so the read index is safe. The read index is 1.");
}

TEST(Accounts, AMistakeMarksItsRuleBesideTheRealValues) {
  const Account account = *first_with(example("two-votes"), raft::Rule::kGrantsVote, true);
  const auto marked = [](const CheckedRule& rule) { return !rule.mistakes.empty(); };
  const std::vector<CheckedRule>& rules = account.nodes.front().rules;
  ASSERT_EQ(std::count_if(rules.begin(), rules.end(), marked), 1);
  EXPECT_EQ(std::find_if(rules.begin(), rules.end(), marked)->info,
            &info_of(raft::Rule::kVoteTaken));
}

TEST(Accounts, ADifferenceFromThePaperIsNamedWhereItApplies) {
  const auto ignored = first_with(example("old-leader"), raft::Rule::kIgnoresOlderTerm, true);
  ASSERT_TRUE(ignored);
  EXPECT_NE(deciding(ignored->nodes.front().rules)->differs().english().find("answer-old-terms"),
            std::string::npos);
}

TEST(Accounts, AReadySaysWhatBecameOfIt) {
  const auto times_after = [](const std::string& more) {
    session::Session session =
        run_of(std::string(kLed) + "put x 1 via n1\nuntil last n2 = 2\nbookmark \"here\"\n" + more);
    EXPECT_TRUE(session.seek(session::AtBookmark{"here"}));
    const Account account = account_of(session);
    const TakenReady& taken = account.nodes.at(0).readies.at(0);
    return std::pair(taken.durable.kind, taken.sent_after_sync.kind);
  };
  using enum When::Kind;
  EXPECT_EQ(times_after("tick 1"), std::pair(kAt, kAt));
  EXPECT_EQ(times_after(""), std::pair(kExpected, kExpected));
  EXPECT_EQ(times_after("crash n2\ntick 1"), std::pair(kNever, kNever));
  EXPECT_EQ(times_after("pause n2\ntick 1"), std::pair(kAt, kNotSoon));
}

TEST(Accounts, AFailedTransactionIsNotAmongTheStoredSql) {
  const auto account =
      first_with(run_of(std::string(kLed) + "disk n2 write-error\nput x 1\ntick 3"),
                 kv::Rule::kDiskFails, true);
  ASSERT_TRUE(account);
  const NodeAccount& node = account->nodes.front();
  EXPECT_EQ(deciding(node.rules)->outcome(), Outcome::kHalts);
  EXPECT_EQ(node.transactions.size(), 1U);
  EXPECT_TRUE(stored_sql(node).empty());
}

TEST(Accounts, ADeliveredMessageIsTheInputOfItsCommand) {
  const Account account = account_of(
      run_of(std::string(kLed) + "put x 1 via n1\nuntil last n1 = 2\ndeliver append n1->n3"));
  EXPECT_EQ(account.input.type, "append");
  EXPECT_EQ(deciding_words(account), "Are entries new? Then add them. Entry 2 is new.");
}

TEST(Accounts, QuietEventsSayWhatHappens) {
  session::Session session = run_of("step 1");
  EXPECT_TRUE(account_of(session).why.english().ends_with(" ticks."));
  EXPECT_EQ(account_of(run_of("partition {n1}")).nodes.size(), 0U);
  EXPECT_EQ(account_of(run_of("hold n1->n2")).what.english(), "the command hold n1->n2");
  ASSERT_TRUE(session.seek(session::AtEvent{0}));
  EXPECT_EQ(Accountant().latest(session).error().code, Code::kNotFound);
}

TEST(Accounts, TheKeptCopyIsNotUsedOnAnotherBranch) {
  session::Session session = run_of(std::string(kLed) + "bookmark \"fork\"\ntick 1");
  Accountant accountant;
  ASSERT_TRUE(accountant.latest(session));
  ASSERT_TRUE(session.seek(session::AtBookmark{"fork"}));
  ASSERT_TRUE(session.act(sim::Crash{{1}}));
  session.tick(sim::ticks(30));
  ASSERT_TRUE(session.act(sim::Restart{{1}}));
  const Result<Account> account = accountant.latest(session);
  ASSERT_TRUE(account) << account.error().message;
  EXPECT_EQ(deciding(account->nodes.at(0).rules)->info, &info_of(kv::Rule::kStarts));
}

TEST(Accounts, AnOldRecordingHasThem) {
  auto session = session::Session::open(in_source_tree("tests/stored/model-5/session.raftrec"));
  ASSERT_TRUE(session);
  EXPECT_TRUE(first_with(*std::move(session), raft::Rule::kOwnTerm, true));
}

TEST(Accounts, ApplyingIsAnEventOfItsOwn) {
  const std::string write = std::string(kLed) + "set apply-latency 2\nput x 1 via n1\n";
  const Account commit = account_of(run_of(write + "until commit n1 = 2"));
  const Account apply = account_of(run_of(write + "until applied n1 = 2"));
  EXPECT_TRUE(stored_sql(commit.nodes.at(0)).empty());
  EXPECT_EQ(commit.nodes.at(0).readies.at(0).applied.at, apply.at);
  EXPECT_EQ(apply.at.at, commit.at.at + sim::ticks(2));
  EXPECT_EQ(apply.input.kind, Input::Kind::kApply);
  EXPECT_EQ(deciding_words(apply), "Apply the committed entries. That is entry 2.");
  EXPECT_FALSE(stored_sql(apply.nodes.at(0)).empty());
}

TEST(Accounts, AReadySaysThatASnapshotOvertookItsEntries) {
  const auto account =
      first_with(*session::run_scenario(
                      in_source_tree("tests/scenarios/apply_overtaken_by_a_snapshot.scenario"), {})
                      .session,
                 kv::Rule::kDefersApply, true);
  EXPECT_EQ(account.value().nodes.at(0).readies.at(0).applied.kind, When::Kind::kOvertaken);
}

}  // namespace
}  // namespace step
