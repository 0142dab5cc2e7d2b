// Explains scenarios that fail, and checks each sentence and each trial against plain runs.
#include <gtest/gtest.h>

#include <filesystem>
#include <optional>
#include <sstream>
#include <string>
#include <tuple>
#include <variant>

#include "app/explaining/script/inquiry.h"
#include "app/explaining/script/trial_words.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/text.h"
#include "app/support/characters/lines.h"
#include "app/support/files/text_file.h"
#include "raft/rng.h"
#include "tests/claims/failures/failure_claims.h"
#include "tests/claims/untidy.h"
#include "tests/source_tree.h"

namespace claims {
namespace {

class FailureClaims : public testing::Test {
 protected:
  // Returns all words of the explanation, after it has checked them.
  // With `tries`, it has the words that are left after the trials, and what those have found.
  std::string explained(const std::string& text, bool tries = false) {
    script::Runner runner(text, {.verdict_only = true});
    runner.work();
    const script::Verdict& verdict = *runner.run().verdict;
    EXPECT_TRUE(verdict.began) << verdict.message;
    if (!verdict.began || verdict.exit == session::Exit::kOk) return "";
    script::Inquiry inquiry(runner.session()->recording(), runner.run());
    while (!inquiry.work([] { return false; })) {
    }
    script::Explanation explanation = inquiry.explanation();
    script::Trials trials(text, {}, runner.run(), runner.session()->recording());
    if (tries) {
      put_to_trial(explanation, trials);
      trials.work({}, script::Trials::Only::kLines);
      judge_suspects(explanation, trials);
    }
    FailedRun run(text);
    std::vector<explain::LinePart> parts = verdict.parts;
    std::erase_if(parts, [&](const auto& part) { return !part.to_blame || verdict.violation; });
    said_.clear();
    for (std::size_t i = 0; i < explanation.reasons.size(); ++i)
      check_reason(explanation.reasons[i], i < parts.size() ? &parts[i] : nullptr,
                   {&run, explanation.at.events});
    check_said(explanation.later, {&run});
    for (const why::Cause& fault : explanation.faults)
      check_said(fault.text, {&run, fault.at.events});
    for (const std::string& claim : book_.take_false_claims())
      ADD_FAILURE() << claim << "\n" << text;
    if (tries) add_trials(trials);
    return said_;
  }

  Book<FailureScene> book_ = failure_book();

 private:
  void check_said(const words::Phrase& phrase, const FailureScene& scene) {
    book_.check(phrase, scene);
    said_ += phrase.english() + "\n";
  }

  void add_trials(const script::Trials& trials) {
    said_ += cure_remark(trials).english() + "\n";
    for (const script::Trial& trial : trials.without_lines()) {
      if (trial.end != script::TrialEnd::kPasses && trial.end != script::TrialEnd::kTooEarly)
        continue;
      said_ += (trial.end == script::TrialEnd::kPasses ? "passes without " : "too early without ") +
               trial.text + " " + trial_remark(trial).english() + "\n";
    }
  }

  void check_reason(const script::Reason& reason, const explain::LinePart* part,
                    FailureScene scene) {
    if (part != nullptr)
      scene.part = (part->wanted ? "" : "not ") + scenario::print(part->predicate);
    check_said(reason.title, scene);
    said_ += text_of(reason).english() + "\n" + rules_text(reason).english() + "\n";
    if (reason.answer && !reason.answer->more.empty() &&
        reason.answer->more.back().key().starts_with("but line {1}"))
      book_.check(reason.answer->more.back(), scene);
    for (const words::Phrase& clause : reason.proof) book_.check(clause, scene);
    if (part == nullptr) {
      // The first clause about a violation quotes its check.
      const bool is_refusal = reason.title.key() == "Line {1} cannot be carried out";
      for (std::size_t i = is_refusal ? 0 : 1; i < reason.clauses.size(); ++i)
        book_.check(reason.clauses[i], scene);
      return;
    }
    if (const auto* value = std::get_if<scenario::ValueIs>(&part->predicate.what))
      scene.node = value->node;
    if (!reason.events_title.empty())
      scene.write = &scene.request_of(Said(reason.events_title).clause(1));
    FailureScene of_clauses = scene;
    std::optional<Event> reply;
    for (const why::Cause& event : reason.events) {
      scene.now = event.at.events;
      if (event.fact != 0) {
        const auto is_it = [&](const Fact& fact) { return fact.id == event.fact; };
        if (scene.run->record.first(scene.now, scene.now, is_it) == nullptr)
          book_.refute("no such event: " + event.text.english());
        of_clauses.events.emplace_back(event.at.at, event.text);
        continue;
      }
      const auto is_this = [&](const why::Cause& other) { return other.text == event.text; };
      if (reason.answer &&
          std::any_of(reason.answer->events.begin(), reason.answer->events.end(), is_this))
        continue;
      check_said(event.text, scene);
      if (event.text.key() != "{1} answers r{2}") continue;
      reply = event.at.events;
      of_clauses.node = Said(event.text).node(1);
    }
    // The clauses about a read begin with the moment of its reply, and end with the read itself.
    for (const words::Phrase& clause : reason.clauses) {
      const bool is_about_read = clause.key().starts_with("c{1}") ||
                                 clause.key().ends_with("was lost") ||
                                 clause.key().ends_with("answer in time");
      FailureScene then = of_clauses;
      if (reply && !is_about_read) then.now = *reply;
      book_.check(clause, then);
    }
    for (const words::Phrase& rule : reason.rules) {
      of_clauses.now = reply.value_or(of_clauses.now);
      book_.check(rule, of_clauses);
    }
  }

  std::string said_;
};

TEST_F(FailureClaims, EachTemplateHasAClaim) {
  EXPECT_EQ(
      book_.unclaimed(templates_in(
          {"app/explaining/explain/part_words.cc", "app/simulation/scenario/convergence_words.cc",
           "app/explaining/script/false_part.cc", "app/explaining/script/fault_lines.cc",
           "app/explaining/script/inquiry.cc", "app/explaining/script/missing_value.cc",
           "app/explaining/script/part_reasons.cc", "app/explaining/script/surprise.cc",
           "app/explaining/script/chain.cc", "app/explaining/script/chain_elections.cc",
           "app/explaining/script/chain_entries.cc", "app/explaining/script/chain_members.cc",
           "app/explaining/script/chain_requests.cc", "app/explaining/script/explanation.cc"})),
      "");
  // The brief forms of the cluster's refusals.
  EXPECT_EQ(book_.unclaimed(
                templates_in({"app/simulation/cluster/cluster_commands.cc"}, "return phrase(")),
            "");
}

TEST_F(FailureClaims, EachKindOfFailureNamesItsReason) {
  // The first of these lines is line 5.
  const std::pair<const char*, const char*> cases[] = {
      {"expect value n3 x = 2", "No request so far writes x=2. n3 has x=1 from line 3."},
      {"expect value n3 x = absent", "n3 has x=1 from line 3. n1 appended entry 2:1 (x=1)."},
      {"put x 2\nexpect value n3 x = 2", "“until” waits for that"},
      {"put x 2\nuntil value n3 x = 2 within 0.5", "a larger “within”"},
      {"put x 2\ntick 5\nexpect value n3 x = 1", "line 5 changed the key after that write"},
      {"delete x\ntick 5\ndelete x\ntick 5\nexpect value n3 x = 1",
       "n3 has applied the delete of line 5"},
      {"cas x 7 2\ntick 5\nexpect value n3 x = 2", "because x was not 7"},
      {"append x 2\ntick 5\nexpect value n3 x = 2", "that write left another value"},
      {"put x 2 via n2\nput x 2 via n3\ntick 5\nexpect value n3 x = 2",
       "n3 did not lead when it answered"},
      {"crash n1\nput x 2 via n1\ntick 5\nexpect value n3 x = 2", "c1's request to n1 was lost"},
      {"pause n3\nput x 2\ntick 5\nexpect value n3 x = 2", "is not applied on n3"},
      {"partition {n1 n2}\nput x 2\ntick 5\nexpect value n1 x = 2",
       "The link from n1 to n3 is cut"},
      {"partition {n1}\nput x 2 via n1\ntick 30\nheal\ntick 9\nexpect result r2 = ok",
       "without entry 3:1, so n1 removed it"},
      {"get x\ntick 5\nput x 2\ntick 5\nexpect result r2 = ok 2", "No request so far writes x=2"},
      {"expect commit n2 = 1", "1:1 (no-op)"},
      {"expect commit n2 >= 3", "No log reaches index 3"},
      {"crash n1 n2 n3\nuntil leader any within 30", "3 of 5 nodes are down"},
      {"pause n2 n3 n4\nput x 2\nuntil converged within 9", "are running: 2 of 5"},
      {"partition {n5}\nput x 2\nuntil converged within 5", "from n1 to n5 is cut"},
      {"put x 2\nnever value n2 x = 2 for 9", "x on n2 is 2, but line 6 rules that out"},
      {"partition {n5}\ntick 40\nheal\ntick 25\nexpect term n1 = 1",
       "n5 started 3 elections in a row"},
      {"pause n4\ncut n1 n4\nput x 2\ntick 5\ncrash n1\nresume n4\ncampaign n4\nuntil leader n4 "
       "within 5",
       "n3 and n5 refused, too"},
      {"transfer n3\nuntil commit leader = 99 within 9", "The commit of n1 is"},
      {"transfer n3\nnever role leader = follower for 9", "The role of n1 is follower"},
      {"crash n1\nexpect role n1 = leader", "n1 is down, but line 6"},
      {"pause n2\nput x 2\ntick 4\nexpect commit n2 >= 5", "No log reaches index 5"},
      {"campaign n2\ntick 4\ncrash n2\nexpect role n2 = follower",
       "expects follower\nAt tick 8.974, n2 crashes"},
      {"partition {n1}\ntick 30\nexpect role n1 = follower", "n1 has check-quorum off"},
      {"set check-quorum on\npartition {n1}\ntick 50\nexpect role n1 = follower",
       "keeps starting elections"},
      {"link n1->n4 delay=25\nnever term n1 > 1 for 70", "n4 had last heard from n1"},
      {"link c1->n1 delay=3\nput x 2\nput x 3 via n1\ntick 9\nexpect value n1 x = 3",
       "the two writes raced"},
      {"link n1->n2 delay=1\nput x 2\ntick 9\nexpect value n1 x = 1 and value n2 x = 1",
       "same as above.\n\n\nline 5: link"},
      {"set sync-latency 3\nput x 2\nuntil last n1 = 3\ncrash n1\nexpect value n2 x = 2",
       "n1 lost entry 3:1 when it crashed"},
      {"compact\ntick 5\nexpect first n2 = 1", "Line 5 told n1 to compact the log. At tick"},
      {"crash n3\nput x 2\nput y 2\ntick 5\ncompact\ntick 5\nrestart n3\nuntil snapshots n1->n3 = "
       "1\n"
       "expect last n3 = 5",
       "Line 9 told n1 to compact the log."},
      {"set log-gc-count 3\nput x 2\ntick 9\nexpect first n2 = 1",
       "n1's log had reached the limit log-gc-count 3, so n1 started a compaction."},
      {"set log-gc-bytes 9\ntick 9\nexpect first n2 = 1", "the limit log-gc-bytes 9, so"},
      {"set log-gc-count 3\nput x 2\ntick 9\nset log-gc-count 50\nexpect first n2 = 1",
       "the limit log-gc-count or log-gc-bytes, so"},
      {"restart n2", "n2 is already running"},
      {"crash n2\ncrash n2", "line 5: crash n2"},
      {"crash n1\ntransfer n2", "Line 6 cannot be carried out"},
      {"crash n2 at=mid-apply\nuntil not up n2", "was not sprung"},
      {"expect violation election-safety", "but there is none"},
      {"partition {n3}\nput x 2\ntick 5\nget x read=local via n3\ntick 3", "r3 has read=local"},
      {"partition {n3}\nput x 2\ntick 5\nget x read=local via n3\ntick 3\nexpect violation "
       "linearizability\nexpect linearizable",
       "during line 9, but line 11 rules that out"},
      {"mistake vote-twice on\ncampaign n2\ncampaign n3\ntick 5", "line 5: mistake vote-twice on"}};
  for (const auto& [lines, wanted] : cases) {
    const std::string said = explained(
        std::string("campaign n1\nuntil converged\nput x 1\nuntil converged\n") + lines + "\n");
    EXPECT_NE(said.find(wanted), std::string::npos) << lines << "\n\n" << said;
  }
}

TEST_F(FailureClaims, AFaultIsCalledACauseOnlyAfterAReplay) {
  // The first of these lines is line 3. Then come the suspects, and what the replays prove.
  const std::tuple<const char*, const char*, const char*> cases[] = {
      {"pause n3\nput x 1\ntick 5\nexpect value n3 x = 1", "line 3",
       "Line 3 is a cause: the scenario passes without it."},
      {"cut n1 n3\nput x 1\ntick 5\nheal\nexpect value n3 x = 1", "line 3", "Line 3 is a cause"},
      {"set n3 sync-latency 30\nput x 1\ntick 5\nexpect durable n3 = 2", "line 3",
       "Line 3 is a cause"},
      {"crash n3\ncrash n4\ncut n1 n5\nput x 1\ntick 5\nexpect result r1 = ok", "line 3, 4 or 5",
       "Lines 3, 4, 5 are causes"},
      {"pause n3\nput x 1\ntick 5\nput x 2\ntick 5\nexpect value n3 x = 1", "line 3",
       "Without line 3, the scenario fails in another way."}};
  for (const auto& [lines, suspects, proof] : cases) {
    const std::string text = std::string("campaign n1\nuntil converged\n") + lines + "\n";
    const std::string before = explained(text), after = explained(text, true);
    const std::string open = std::string("No replay has shown yet whether ") + suspects + " is";
    EXPECT_NE(before.find(open), std::string::npos) << before;
    EXPECT_EQ(before.find(proof), std::string::npos) << before;
    EXPECT_NE(after.find(proof), std::string::npos) << after;
    EXPECT_EQ(after.find("No replay has shown yet"), std::string::npos) << after;
  }
}

// Each file has a wrong belief. Its comments say what the explanation has (+) and lacks (-).
TEST_F(FailureClaims, WrongBeliefsGetTheirTrueReasons) {
  for (const auto& file :
       std::filesystem::directory_iterator(in_source_tree("tests/script/beliefs"))) {
    SCOPED_TRACE(file.path().string());
    const std::string text = *files::read_text_file(file.path().string(), 10000);
    const std::string said = explained(text, true);
    std::istringstream lines(text);
    int checked = 0;
    for (std::string line; std::getline(lines, line);) {
      if (!line.starts_with("# + ") && !line.starts_with("# - ")) continue;
      ++checked;
      EXPECT_EQ(said.find(line.substr(4)) != std::string::npos, line[2] == '+') << line << "\n"
                                                                                << said;
    }
    EXPECT_GT(checked, 0);
  }
}

TEST(FailureHeadline, AnExpectedViolationHidesNoLaterOneOfItsProperty) {
  std::vector<check::Violation> both(2);
  both[0].expected = true;
  both[1].event = 9;
  EXPECT_EQ(explain::violation_failure(both, {}, nullptr).event, 9U);
}

TEST(LineParts, NameTheirTextAndWhetherTheyAreToBlame) {
  auto booted = session::Session::start({});
  const auto table = [&](const std::string& line) {
    std::string rows;
    for (const auto& part :
         explain::parts_of(*scenario::parse_statement(line), booted->view(), line)) {
      rows += (part.to_blame ? "![" : "[") + line.substr(part.begin, part.end - part.begin) + "|" +
              part.expected.english() + "|" + part.actual.english() + "]";
    }
    return rows;
  };
  EXPECT_EQ(table("expect (leader n1 or up n2)  and not term n1 < 2 # or so"),
            "[leader n1|n1|none][up n2|up|up]![not term n1 < 2|≥ 2|0]");
  EXPECT_EQ(table("never not (value n1 键 = \"a or b\" and no leader) for 3"),
            "![value n1 键 = \"a or b\"|\"a or b\"|absent][no leader|none|none]");
  EXPECT_EQ(table("  until voters = {n1} or up n9 within 3"),
            "![voters = {n1}|n1|n1 n2 n3 n4 n5]![up n9|up|none]");
}

// Returns conditions of every kind, and some about each request of the run.
std::vector<std::string> beliefs_about(const sim::ClusterView& view, raft::Rng& dice) {
  std::vector<std::string> beliefs = {"leader n2",
                                      "no leader",
                                      "role n3 = candidate",
                                      "up n1",
                                      "halted n2",
                                      "term n1 = 1",
                                      "commit n3 >= 4",
                                      "applied n2 = 2",
                                      "first n1 > 1",
                                      "last n3 < 3",
                                      "durable n1 > 5",
                                      "length n2 = 3",
                                      "vote n3 = n1",
                                      "log n1 = 1:1",
                                      "in-flight append n1->n2 > 0",
                                      "progress n1 n2 = probe",
                                      "match n1 n3 >= 4",
                                      "snapshots *->n3 = 1",
                                      "disks 3 >= 5",
                                      "committed 3:1",
                                      "peers n1 = 4",
                                      "voters = {n1 n2}",
                                      "converged"};
  for (const sim::RequestView& one : view.requests) {
    const std::string result = "result r" + std::to_string(one.id) + " = ok";
    if (!sim::is_write(one.request.operation)) {
      beliefs.push_back(result + " 2");
      continue;
    }
    beliefs.push_back(result);
    beliefs.insert(beliefs.end(), 3,
                   "value n" + std::to_string(1 + dice.below(3)) + " " +
                       scenario::printed_value(one.request.key) + " = " +
                       scenario::printed_value(one.request.value));
  }
  return beliefs;
}

// Returns an untidy run that ends with a line of so many false parts.
std::string with_wrong_beliefs(std::uint64_t seed, int parts) {
  raft::Rng dice(seed);
  std::istringstream lines(untidy_run(seed).scenario);
  std::string text;
  for (std::string line; std::getline(lines, line);) {
    text += line + "\n";
    if (text.size() > 150 && dice.below(25) == 0) break;
  }
  auto played = session::run_scenario_text(text, "scenario", {});
  const std::vector<std::string> beliefs = beliefs_about(played.session->view(), dice);
  for (int part = 0; part < parts;) {
    const std::string& belief = beliefs[dice.below(beliefs.size())];
    const bool holds = played.session->holds(*scenario::parse_predicate(belief));
    if (holds && dice.below(4) != 0) continue;
    text += std::string(part++ == 0 ? "expect " : " or ") + (holds ? "not " : "") + belief;
  }
  return text + "\n";
}

TEST_F(FailureClaims, HoldOnUntidyRuns) {
  for (const std::uint64_t seed : seeds_to_play(30)) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    EXPECT_NE(explained(with_wrong_beliefs(seed, 9)), "");
  }
  book_.print_reach();
}

TEST_F(FailureClaims, HoldAfterTheTrialsOfUntidyRuns) {
  for (const std::uint64_t seed : seeds_to_play(8)) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    EXPECT_NE(explained(with_wrong_beliefs(seed, 1), true), "");
  }
}

TEST(FailureTrials, ExactlyTheNamedLinesMakeUntidyRunsPass) {
  std::size_t passing = 0;
  for (const std::uint64_t seed : seeds_to_play(8)) {
    const std::string text = with_wrong_beliefs(seed, 1);
    // Deleting a line does not renumber the requests. The next test is about that.
    if (text.find("result r") != std::string::npos) continue;
    script::Runner runner(text, {});
    runner.work();
    script::Trials trials(text, {}, runner.run(), runner.session()->recording());
    while (!trials.work([] { return false; }, script::Trials::Only::kLines))
      ASSERT_FALSE(trials.passes_without());
    const script::Verdict& verdict = trials.verdict();
    std::vector<std::uint64_t> passes;
    for (std::uint64_t line = 1; line < verdict.line + (verdict.violation ? 1 : 0); ++line) {
      // A bookmark is not tried. Without it, the `set` lines below it could join the header.
      if (characters::lines_of(text)[line - 1].starts_with("bookmark ")) continue;
      auto plain = session::run_scenario_text(without_that_line(text, line), "scenario", {});
      if (plain.exit == session::Exit::kOk) passes.push_back(line);
    }
    EXPECT_EQ(trials.passes_without(), passes) << text;
    passing += passes.size();
  }
  EXPECT_GT(passing, 0U);
}

TEST(FailureTrials, APassingScenarioIsNotTriedWithoutItsChecks) {
  for (const std::string check :
       {"expect value n1 x = 1", "until value n3 x = 1 and value n2 y = 2"}) {
    const std::string text =
        "campaign n1\ntick 5\nput x 1\ntick 5\nexpect leader n1\nput y 2\n" + check + "\ntick 1\n";
    script::Runner runner(text, {});
    runner.work();
    ASSERT_EQ(runner.run().verdict->exit, session::Exit::kOk);
    const script::Trials trials(text, {}, runner.run(), runner.session()->recording());
    std::vector<std::uint64_t> lines;
    for (const script::Trial& trial : trials.without_lines()) lines.push_back(trial.number);
    EXPECT_EQ(lines, (std::vector<std::uint64_t>{1, 2, 3, 4, 6}));
  }
}

TEST(FailureTrials, ARequestKeepsItsMeaningAndLuckIsNamed) {
  const auto tried = [](const std::string& text) {
    script::Runner runner(text, {});
    runner.work();
    auto trials = std::make_unique<script::Trials>(text, script::Options{}, runner.run(),
                                                   runner.session()->recording());
    trials->work();
    return trials;
  };
  auto trials = tried(
      "campaign n1\ntick 5\nput x 1\ntick 5\nget x\nget y\ntick 5\nexpect result r2 = ok absent\n");
  EXPECT_EQ(trials->without_lines().at(2).end, script::TrialEnd::kPasses);
  EXPECT_EQ(trials->without_lines().at(4).result.english(), "line 8 needs its request");
  EXPECT_EQ(seeds_summary(*trials).english(), "all 20 fail at line 8, too");

  trials = tried(
      "nodes 1\ncampaign n1\ntick 2\ncrash n1 at=mid-apply\nuntil value n1 x = 1 within 52\n");
  EXPECT_TRUE(trials->verdict().parts.empty());
  EXPECT_EQ(trials->without_lines().back().result.english(), "x on n1 is absent");

  const std::string lucky = "until leader any\nexpect leader n2\n";
  trials = tried(lucky);
  int failing = 0;
  for (const script::Trial& trial : trials->other_seeds()) {
    const bool passes =
        session::run_scenario_text(lucky, "", {trial.number}).exit == session::Exit::kOk;
    EXPECT_EQ(trial.end == script::TrialEnd::kPasses, passes);
    failing += passes ? 0 : 1;
  }
  EXPECT_EQ(seeds_summary(*trials).english(),
            "it fails with " + std::to_string(failing) + " of 20");
  EXPECT_EQ(seeds_remark(*trials).english(), "The result depends on timing.");
}

}  // namespace
}  // namespace claims
