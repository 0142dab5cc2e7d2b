// Explains scenarios that fail, and checks each sentence and each trial against plain runs.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <sstream>
#include <string>
#include <tuple>
#include <variant>

#include "app/explaining/script/inquiry.h"
#include "app/explaining/script/trial_words.h"
#include "app/simulation/scenario/parser.h"
#include "app/support/characters/lines.h"
#include "app/support/files/text_file.h"
#include "raft/rng.h"
#include "tests/claims/failures/failure_claims.h"
#include "tests/claims/untidy.h"
#include "tests/claims/why/beliefs.h"
#include "tests/claims/why/chains.h"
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
    for (std::string& claim : chains_.take_false_claims()) book_.refute(std::move(claim));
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
    const why::Answer& answer = reason.answer;
    said_ += text_of(reason).english() + "\n" + why::principles_text(answer.chain).english() +
             "\n" + lines_of(answer.chain);
    chains_.check_chain({scene.run->record, answer.chain, scene.now});
    for (const why::Link& link : answer.chain.links) {
      if (link.line != 0 && link.line != scene.run->line_of(link.at.events))
        book_.refute("another line has the command " + link.command);
    }
    if (!answer.more.empty() && answer.more.back().key().starts_with("but line {1}"))
      book_.check(answer.more.back(), scene);
    for (const words::Phrase& clause : reason.proof) book_.check(clause, scene);
    // The first clause about a violation quotes its check.
    const bool quotes = part == nullptr && reason.title.key() != "Line {1} cannot be carried out";
    for (std::size_t i = quotes ? 1 : 0; i < reason.clauses.size(); ++i)
      book_.check(reason.clauses[i], scene);
    if (part != nullptr) check_unasked(answer.chain, *part, scene);
  }

  // "No request so far would give the key that value."
  void check_unasked(const why::Chain& chain, const explain::LinePart& part,
                     const FailureScene& scene) {
    const auto* wanted = std::get_if<scenario::ValueIs>(&part.predicate.what);
    const auto denies_request = [](const words::Phrase& lack) {
      return lack.key().starts_with("no request so far");
    };
    if (wanted == nullptr || std::ranges::none_of(chain.lacks, denies_request)) return;
    for (const sim::RequestView& one : scene.run->record.requests()) {
      if (one.call_event <= scene.now && one.request.operation == sim::Operation::kPut &&
          one.request.key == wanted->key && one.request.value == wanted->value)
        book_.refute("r" + std::to_string(one.id) + " would give the key that value");
    }
  }

  ChainBook chains_;
  std::string said_;
};

TEST_F(FailureClaims, EachTemplateHasAClaim) {
  EXPECT_EQ(
      book_.unclaimed(templates_in(
          {"app/explaining/explain/part_words.cc", "app/simulation/scenario/convergence_words.cc",
           "app/explaining/script/inquiry.cc", "app/explaining/script/explanation.cc"})),
      "");
  // The brief forms of the cluster's refusals.
  EXPECT_EQ(book_.unclaimed(
                templates_in({"app/simulation/cluster/cluster_commands.cc"}, "return phrase(")),
            "");
}

TEST_F(FailureClaims, EachKindOfFailureNamesItsReason) {
  // The first of these lines is line 5. The explanation has the parts between the bars in order.
  const std::pair<const char*, const char*> cases[] = {
      {"expect value n3 x = 2", "No request so far|put x 1|entry 2 (x=1)"},
      {"expect value n3 x = absent", "put x 1|rule appends-own\nn1 |entry 2 (x=1)"},
      {"put x 2\nexpect value n3 x = 2", "“until” waits for that"},
      {"put x 2\nuntil value n3 x = 2 within 0.5", "a larger “within”"},
      {"put x 2\ntick 5\nexpect value n3 x = 1", "put x 2|rule leader-commit\nn3 |entry 3 (x=2)"},
      {"delete x\ntick 5\ndelete x\ntick 5\nexpect value n3 x = 1",
       "delete x\n|r2|rule leader-commit\nn3 |entry 3 (del x)"},
      {"cas x 7 2\ntick 5\nexpect value n3 x = 2", "cas x 7 2|rule changes-no-row\nn3 |entry 3"},
      {"append x 2\ntick 5\nexpect value n3 x = 2",
       "append x 2|rule leader-commit\nn3 |entry 3 (x+=2)"},
      {"put x 2 via n2\nput x 2 via n3\ntick 5\nexpect value n3 x = 2",
       "put x 2 via n3|rule not-leader\nn3 "},
      {"crash n1\nput x 2 via n1\ntick 5\nexpect value n3 x = 2",
       "crash n1|put x 2 via n1|rule loses-message|c1 to n1"},
      {"pause n3\nput x 2\ntick 5\nexpect value n3 x = 2",
       "n3 has not applied entry 3:1|rule pauses\npause n3"},
      {"partition {n1 n2}\nput x 2\ntick 5\nexpect value n1 x = 2",
       "The link from n1 to n3 is cut"},
      {"partition {n1}\nput x 2 via n1\ntick 30\nheal\ntick 9\nexpect result r2 = ok",
       "partition {n1}|rule conflict\nn1 |3|rule proposal-replaced"},
      {"get x\ntick 5\nput x 2\ntick 5\nexpect result r2 = ok 2",
       "At tick 6.468, no request so far|put x 1|rule answers"},
      {"expect commit n2 = 1", "entry 1 (no-op)|rule leader-commit\nn2 |entry 2"},
      {"expect commit n2 >= 3", "No leader has appended"},
      {"crash n1 n2 n3\nuntil leader any within 30",
       "only 2 of the 5 voters|crash n1|crash n2|crash n3"},
      {"pause n2 n3 n4\nput x 2\nuntil converged within 9", "are running: 2 of 5"},
      {"partition {n5}\nput x 2\nuntil converged within 5", "from n1 to n5 is cut"},
      {"put x 2\nnever value n2 x = 2 for 9", "x on n2 is 2, but line 6 rules that out"},
      {"partition {n5}\ntick 40\nheal\ntick 25\nexpect term n1 = 1",
       "partition {n5}|rule starts-election\nn5 |term 4|rule higher-term\nn1 "},
      {"pause n4\ncut n1 n4\nput x 2\ntick 5\ncrash n1\nresume n4\ncampaign n4\nuntil leader n4 "
       "within 5",
       "n3 and n5 refused, too"},
      {"transfer n3\nuntil commit leader = 99 within 9", "The commit of n1 is"},
      {"transfer n3\nnever role leader = follower for 9", "The role of n1 is follower"},
      {"crash n1\nexpect role n1 = leader", "n1 is down, but line 6"},
      {"pause n2\nput x 2\ntick 4\nexpect commit n2 >= 5", "No leader has appended"},
      {"campaign n2\ntick 4\ncrash n2\nexpect role n2 = follower",
       "expects follower|rule crashes\ncrash n2"},
      {"partition {n1}\ntick 30\nexpect role n1 = follower",
       "leads until it hears of a higher term|partition {n1}|rule loses-message|to n1"},
      {"set check-quorum on\npartition {n1}\ntick 50\nexpect role n1 = follower",
       "partition {n1}|rule quorum-lost|rule starts-election\nn1 "},
      {"link n1->n4 delay=25\nnever term n1 > 1 for 70",
       "link n1->n4 delay=25|rule starts-election\nn4 hears from no leader"},
      {"link c1->n1 delay=3\nput x 2\nput x 3 via n1\ntick 9\nexpect value n1 x = 3",
       "link c1->n1 delay=3|put x 2|put x 3 via n1|entry 4 (x=2)"},
      {"link n1->n2 delay=1\nput x 2\ntick 9\nexpect value n1 x = 1 and value n2 x = 1",
       "x on n2 is 2|put x 2|line 5: link"},
      {"crash n1 n2 n3\nexpect leader any or converged", "same as above"},
      {"set sync-latency 3\nput x 2\nuntil last n1 = 3\ncrash n1\nexpect value n2 x = 2",
       "rule crashes\ncrash n1|loses entry 3"},
      {"compact\ntick 5\nexpect first n2 = 1", "\ncompact\nn1 |rule compacts\nn2 "},
      {"crash n3\nput x 2\nput y 2\ntick 5\ncompact\ntick 5\nrestart n3\nuntil snapshots n1->n3 = "
       "1\n"
       "expect last n3 = 5",
       "crash n3|\ncompact\nn1 |rule needs-snapshot"},
      {"set log-gc-count 3\nput x 2\ntick 9\nexpect first n2 = 1",
       "\nset log-gc-count 3|log too long|rule compacts\nn2 "},
      {"set log-gc-bytes 9\ntick 9\nexpect first n2 = 1",
       "\nset log-gc-bytes 9|log too long|rule compacts\nn2 "},
      {"set log-gc-count 3\nput x 2\ntick 9\nset log-gc-count 50\nexpect first n2 = 1",
       "\nset log-gc-count 3|log too long|rule compacts\nn2 "},
      {"restart n2", "n2 is already running"},
      {"crash n2\ncrash n2", "line 5: crash n2"},
      {"crash n1\ntransfer n2", "Line 6 cannot be carried out"},
      {"crash n2 at=mid-apply\nuntil not up n2", "was not sprung"},
      {"expect violation election-safety", "but there is none"},
      {"partition {n3}\nput x 2\ntick 5\nget x read=local via n3\ntick 3",
       "partition {n3}|get x read=local via n3|reads its own store"},
      {"partition {n3}\nput x 2\ntick 5\nget x read=local via n3\ntick 3\nexpect violation "
       "linearizability\nexpect linearizable",
       "during line 9, but line 11 rules that out"},
      {"mistake vote-twice on\ncampaign n2\ncampaign n3\ntick 5", "line 5: mistake vote-twice on"}};
  for (const auto& [lines, wanted] : cases) {
    const std::string said = explained(
        std::string("campaign n1\nuntil converged\nput x 1\nuntil converged\n") + lines + "\n");
    std::istringstream parts(wanted);
    std::size_t at = 0;
    for (std::string part; std::getline(parts, part, '|');) at = said.find(part, at);
    EXPECT_NE(at, std::string::npos) << lines << "\nwanted: " << wanted << "\n\n" << said;
  }
}

TEST_F(FailureClaims, OfTwoValuesTheLowerOneIsExplained) {
  const std::string start = "campaign n1\nuntil converged\npause n3\nput x 1\ntick 5\nexpect ";
  for (const char* line :
       {"commit n1 = commit n3", "stabled n3 >= last n1", "match n1 n3 = last n1"})
    EXPECT_NE(explained(start + line + "\n").find("n3 is paused"), std::string::npos) << line;
  EXPECT_NE(explained(start + "last n1 = next n2 n3\n").find("n2 reports no progress of n3"),
            std::string::npos);
}

TEST_F(FailureClaims, AFaultIsCalledACauseOnlyAfterAReplay) {
  // The first of these lines is line 3. Then come the suspects, and what the replays prove.
  const std::tuple<const char*, const char*, const char*> cases[] = {
      {"pause n3\nput x 1\ntick 5\nexpect value n3 x = 1", "line 3",
       "Line 3 is a cause: the scenario passes without it."},
      {"cut n1 n3\nput x 1\ntick 5\nheal\nexpect value n3 x = 1", "line 3",
       "Line 3 is a cause: the scenario passes without it and its repair."},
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
