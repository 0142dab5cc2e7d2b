// Each mistake of planted.json is a difference, in the right event and with the right words.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "app/addons/own_raft/core_check/play.h"
#include "tests/addons/own_raft/differences/runs.h"

namespace differences_test {
namespace {

using session::differences_of;

struct Planted {
  std::string name, scenario, difference;
  Changes changes;
  std::uint64_t node = 0;  // 0: any follower
  bool in_trace = false;
};

std::vector<Planted> all_planted() {
  std::vector<Planted> all;
  for (const auto& row :
       nlohmann::json::parse(text_of("tests/addons/own_raft/differences/planted.json"))) {
    Planted& one = all.emplace_back();
    one.name = row["name"];
    one.difference = row["difference"];
    one.changes.emplace_back(row["right"], row["wrong"]);
    one.node = row["node"];
    one.in_trace = row["in_trace"];
    for (const auto& line : row["scenario"]) one.scenario += line.get<std::string>() + "\n";
  }
  return all;
}

Planted planted(std::string_view name) {
  const std::vector<Planted> all = all_planted();
  return *std::find_if(all.begin(), all.end(),
                       [name](const auto& one) { return one.name == name; });
}

session::Session run_of(const Planted& mistake) {
  return Core(mistake.changes).run(mistake.scenario);
}

// Returns the message that arrives in the difference's event, as in "append-reply from n3".
std::string arrival_at(const session::Session& session, const check::Difference& difference) {
  for (const sim::Fact& fact : session.facts()) {
    if (fact.event != difference.at.events || fact.kind != sim::FactKind::kReceive) continue;
    if (fact.node != difference.node) continue;
    return std::string(fact.message_type) + " from " + words::names({fact.from.node});
  }
  return "nothing";
}

std::string value_of(const check::Difference& difference) {
  if (!difference.value) return "none";
  const check::ComparedValue& value = *difference.value;
  return value.name + " " + value.before + " to " + value.demanded + ", not " + value.actual;
}

TEST(Planted, EachIsTheFirstDifferenceOfItsRunAndOfATraceThatTellsEnough) {
  for (const Planted& mistake : all_planted()) {
    SCOPED_TRACE(mistake.name);
    const session::Session session = run_of(mistake);
    const Differences& found = differences_of(session);
    const explain::TraceRun trace = trace_of(session);
    EXPECT_FALSE(found.empty());
    EXPECT_TRUE(!mistake.in_trace || !trace.differences().empty());
    for (const Differences* list : {&found, &trace.differences()}) {
      if (list->empty() || (list != &found && !mistake.in_trace)) continue;
      const check::Difference& first = list->front();
      EXPECT_EQ(first.name, mistake.difference) << listed(*list);
      EXPECT_TRUE(mistake.node == 0 || first.node.value == mistake.node) << listed(*list);
      EXPECT_LE(first.at.events, first.evidence.events);
      EXPECT_FALSE(first.rule.empty() || first.deed.empty() || first.cite.empty());
    }
  }
}

TEST(Planted, TheirScenariosShowNothingWithoutTheMistake) {
  const Core core;
  for (const Planted& mistake : all_planted()) {
    const session::Session session = core.run(mistake.scenario);
    EXPECT_EQ(listed(differences_of(session)), "") << mistake.name;
    EXPECT_EQ(listed(trace_of(session).differences()), "") << mistake.name;
  }
}

TEST(Refusals, EachIsADifferenceAtTheLeader) {
  const session::Session session = run_of(planted("next-stays"));
  const Differences& found = differences_of(session);
  ASSERT_EQ(found.size(), 28U);
  for (const check::Difference& one : found) {
    EXPECT_EQ(arrival_at(session, one), "append-reply from n3");
    EXPECT_EQ(one.text.english(), "n3 has refused 28 appends, and n1 has not gone back");
    EXPECT_EQ(one.deed.english(), "Yours stays 3. n3 will refuse again.");
    EXPECT_EQ(value_of(one), "next 3 to 2, not 3");
    EXPECT_FALSE(one.suspicion);
  }
  EXPECT_TRUE(session.violations().empty());

  explain::TraceRun trace = trace_of(session);
  ASSERT_EQ(trace.differences().size(), 28U);
  EXPECT_EQ(value_of(trace.differences().front()), "none");
  const sim::Fact& line = *trace.fact(trace.differences().front().at.events);
  EXPECT_EQ(line.kind, sim::FactKind::kReceive);
  EXPECT_EQ(line.at, found.front().at.at);
  ASSERT_EQ(trace.report().violations.size(), 1U);
  EXPECT_EQ(trace.report().violations.front().text.english(),
            "n3 has refused 5 times what follows entry 2, and n1, leader of term 1, does not go "
            "back to an earlier one");
}

TEST(Refusals, AreShownFromTheFirstOnceThereAreFiveHoweverOneGetsThere) {
  const session::Session played = run_of(planted("next-stays"));
  const std::uint64_t evidence = differences_of(played).front().evidence.events;
  session::Session session = *session::Session::replay(played.recording());
  EXPECT_EQ(listed(differences_of(session)), listed(differences_of(played)));
  ASSERT_TRUE(session.seek(session::AtEvent{evidence - 1}));
  EXPECT_EQ(listed(differences_of(session)), "");
  session.step_event();
  ASSERT_EQ(differences_of(session).size(), 5U);
  EXPECT_EQ(differences_of(session).front().at, differences_of(played).front().at);
  ASSERT_TRUE(session.seek(session::AtEnd{}));
  EXPECT_EQ(listed(differences_of(session)), listed(differences_of(played)));
}

const std::string kLags =
    "nodes 3\nnetwork perfect\ncampaign n1\nuntil leader n1 and converged\n"
    "cut n1 n3\nput x 1\ntick 3\nheal\n";

TEST(Refusals, CountOnlyIfTheyReachTheRunningLeaderAndAreNoCopies) {
  const Core core(planted("next-stays").changes);
  for (const std::string rest :
       {"tick 3\nhold n3->n1\ntick 9\n", "tick 3\npause n1\ntick 5\nresume n1\ntick 0.1\n",
        "link n3->n1 dup=1/1\nlink n1->n3 dup=1/1\ntick 2.5\n"}) {
    const session::Session session = core.run(kLags + rest);
    EXPECT_EQ(listed(differences_of(session)), "") << rest;
    EXPECT_EQ(listed(trace_of(session).differences()), "") << rest;
  }
}

TEST(Refusals, AreOnlyASuspicionIfTheFollowerCatchesUpAfterAll) {
  // Like some solutions of the labs, this leader goes back only once it has another entry.
  const Core core(Changes{{"        if m[\"reject\"]:\n            progress.next",
                           "        if m[\"reject\"] and self.last < 3:\n            return\n"
                           "        if m[\"reject\"]:\n            progress.next"}});
  const session::Session session = core.run(kLags + "tick 10\nput x 2\ntick 5\n");
  const explain::TraceRun trace = trace_of(session);
  for (const Differences* found : {&differences_of(session), &trace.differences()}) {
    ASSERT_FALSE(found->empty());
    EXPECT_TRUE(found->front().suspicion);
    EXPECT_NE(found->front().text.english().find("before n1 went back"), std::string::npos);
  }
  EXPECT_TRUE(trace.report().violations.empty());
}

TEST(Differences, LieInTheEventInWhichTheCoreShouldHaveActed) {
  struct Row {
    std::string_view mistake, arrival, value;
    bool suspicion;
  };
  for (const Row& row :
       {Row{"no-commit", "append-reply from n2", "commit 0 to 1, not 0", true},
        {"all-votes-needed", "vote-reply from n2", "role candidate to leader, not candidate", true},
        {"timer-runs-on", "heartbeat from n1", "elapsed 10 to 0, not 10", true},
        {"match-kept", "vote-reply from n2", "match 1 to 0, not 1", false},
        {"snapshot-repeated", "append-reply from n3", "none", false},
        {"always-cuts", "append from n1", "last 3 to 3, not 2", false}}) {
    const session::Session session = run_of(planted(row.mistake));
    ASSERT_FALSE(differences_of(session).empty()) << row.mistake;
    const check::Difference& first = differences_of(session).front();
    EXPECT_EQ(arrival_at(session, first), row.arrival) << row.mistake;
    EXPECT_EQ(value_of(first), row.value) << row.mistake;
    EXPECT_EQ(first.suspicion, row.suspicion) << row.mistake;
  }
}

const std::string kLed = "nodes 3\nnetwork perfect\ncampaign n1\nuntil leader n1\n";

TEST(Suspicions, ALeaderMayCommitAtItsNextTickHoweverLongThatTakes) {
  Changes changes = planted("no-commit").changes;
  changes.emplace_back(
      "            if self.clock == self.transfer_end:\n",
      "            if self.clock % 4 == 0:\n                self.advance_commit()\n"
      "            if self.clock == self.transfer_end:\n");
  const Core core(changes);
  for (const std::string rest :
       {"tick 40\n", "tick 1.5\nhold n1->*\nhold *->n1\npause n1\ntick 40\nresume n1\ntick 6\n",
        "clock n1 1/8\ntick 60\n"}) {
    EXPECT_EQ(listed(differences_of(core.run(kLed + rest))), "") << rest;
  }
}

TEST(Suspicions, AnElectionThatWasAskedForIsNone) {
  const Core core;
  for (const std::string rest :
       {"campaign n2\n", "transfer n2\n", "clock n2 40/1\n",
        "set sync-latency 0.9\nput x 1\nuntil last n2 = 2\ncampaign n2\n"}) {
    const session::Session session =
        core.run(kLed + "tick 6\n" + rest + "until term n2 > 1\ntick 3\n");
    EXPECT_EQ(listed(differences_of(session)), "") << rest;
    EXPECT_EQ(listed(trace_of(session).differences()), "") << rest;
  }
}

TEST(Suspicions, ATimerThatWasResetIsWrongWhereItFires) {
  const Core core(Changes{{"self.elapsed >= self.limit", "self.clock >= self.limit"}});
  const session::Session session = core.run(kLed + "tick 25\n");
  ASSERT_FALSE(differences_of(session).empty());
  const check::Difference& first = differences_of(session).front();
  EXPECT_EQ(first.name, "needless-election");
  EXPECT_EQ(first.at, first.evidence);
}

TEST(Differences, FailCoreCheckUnlessTheyAreSuspicions) {
  const auto outcome_of = [](const Planted& mistake) {
    const core_check::Behaviour behaviour{"planted", "2AB", "a title", {}, mistake.scenario};
    return *core_check::play(behaviour, Core(mistake.changes).command(), {});
  };
  const core_check::Outcome refused = outcome_of(planted("next-stays"));
  EXPECT_FALSE(refused.holds);
  EXPECT_EQ(refused.why, "n3 has refused 28 appends, and n1 has not gone back (figure 2)");
  const core_check::Outcome timer = outcome_of(planted("timer-runs-on"));
  EXPECT_TRUE(timer.holds);
  EXPECT_NE(timer.suspected.english().find("kept arriving"), std::string::npos)
      << timer.suspected.english();
}

core_check::Outcome checked(std::string_view name, const Changes& changes) {
  const std::vector<core_check::Behaviour> all = core_check::all();
  const auto named =
      std::find_if(all.begin(), all.end(), [name](const auto& one) { return one.name == name; });
  return *core_check::play(*named, Core(changes).command(), {});
}

TEST(CoreCheck, OpensTheReplyThatCompletedTheMajorityDespiteALongElectionTimeout) {
  struct Row {
    std::string_view behaviour;
    Changes changes;
    std::string_view arrival, difference;
  };
  for (const Row& row :
       {Row{"catch-up",
            {{"{self.id: self.last}", "{self.id: 0}"}},
            "append-reply from n2",
            "majority-not-committed"},
        {"write", planted("no-commit").changes, "append-reply from n2", "majority-not-committed"},
        {"majority", planted("all-votes-needed").changes, "vote-reply from n3", ""}}) {
    const core_check::Outcome outcome = checked(row.behaviour, row.changes);
    EXPECT_FALSE(outcome.holds);
    EXPECT_EQ(outcome.difference, row.difference) << outcome.why;
    EXPECT_EQ(arrival_at(*outcome.session, {.at = {{}, outcome.event}, .node = outcome.node}),
              row.arrival)
        << outcome.why;
  }
}

TEST(CoreCheck, EndsARunWhoseMessagesMultiply) {
  const core_check::Outcome outcome =
      checked("write", {{"if progress.next <= self.last:", "for _ in range(3000):"}});
  EXPECT_TRUE(outcome.checked && !outcome.holds);
  EXPECT_TRUE(outcome.why.starts_with("n1 sends more than 2000 messages in one tick"))
      << outcome.why;
}

Changes with_heartbeats(const std::string& sends, const std::string& takes) {
  return {{"commit=min(self.commit, progress.match)", "commit=" + sends},
          {R"(self.commit = max(self.commit, m["commit"]))", takes}};
}

TEST(CommitNotices, TheSenderOfTooHighACommitIndexIsBlamed) {
  const std::string trusts = "self.commit = max(self.commit, m['commit'])";
  struct Row {
    std::string_view behaviour;
    Changes changes;
    std::uint64_t leader;
  };
  for (const Row& row :
       {Row{"catch-up", with_heartbeats("self.commit", trusts), 1},
        {"catch-up", with_heartbeats("self.commit", "assert m['commit'] <= self.last"), 1},
        {"conflict", with_heartbeats("self.commit", trusts), 2},
        {"commit-by-majority", with_heartbeats("progress.match", trusts), 1},
        {"write", {{"commit=self.commit)", "commit=self.last)"}}, 1}}) {
    const core_check::Outcome outcome = checked(row.behaviour, row.changes);
    ASSERT_EQ(outcome.difference, "sends-high-commit") << outcome.why;
    EXPECT_EQ(outcome.node.value, row.leader);
    const Differences& found = differences_of(*outcome.session);
    EXPECT_EQ(found.front().at.events, outcome.event);
    EXPECT_LT(outcome.event, found.front().evidence.events);
    EXPECT_EQ(listed(found).find("commits-too-much"), std::string::npos) << listed(found);
  }
}

TEST(CommitNotices, AFollowerMayGuardItselfAndIsBlamedForItsOwnMistake) {
  const Changes guarded = with_heartbeats(
      "self.commit",
      "if self.term_at(m['commit']) == self.term: self.commit = max(self.commit, m['commit'])");
  EXPECT_EQ(checked("conflict", guarded).why, "");
  const Changes eager =
      with_heartbeats("min(self.commit, progress.match)", "self.commit = self.last");
  EXPECT_EQ(checked("commit-by-majority", eager).difference, "commits-too-much");
}

}  // namespace
}  // namespace differences_test
