// The commands that a violation needs, as the search of app/checking/experiment finds them.
#include "app/explaining/why/needs.h"

#include <algorithm>
#include <filesystem>

#include "app/checking/experiment/same_course.h"
#include "app/checking/experiment/same_violation.h"
#include "app/support/files/whole_file.h"
#include "tests/source_tree.h"
#include "tests/why/asked.h"

namespace why {
namespace {

using experiment::SearchState;
using NeededLines = std::vector<std::string>;

std::string stored_run(const std::string& name) {
  return *files::read_file(in_source_tree("tests/why/runs/" + name + ".scenario"), 1 << 16);
}

session::Session broken_run(const std::string& scenario) {
  session::RunOutcome outcome = session::run_scenario_text(scenario, "test", {});
  EXPECT_NE(outcome.exit, session::Exit::kFailed) << outcome.message;
  return std::move(outcome.session.value());
}

std::unique_ptr<experiment::Search> needs_search(const session::Session& run) {
  const check::Violation* violation = violation_in_question(run);
  EXPECT_NE(violation, nullptr);
  return search_for_needs(run, violation != nullptr ? *violation : check::Violation{});
}

struct Needed {
  explicit Needed(const std::string& scenario) : Needed(broken_run(scenario)) {}
  explicit Needed(const session::Session& run) {
    const auto search = needs_search(run);
    search->go_on();
    EXPECT_EQ(search->finding().state, SearchState::kComplete);
    read(*search);
  }
  explicit Needed(experiment::Search& search) { read(search); }

  // Also runs the short scenario, which expects the violation.
  void read(experiment::Search& search) {
    finding = search.finding();
    const NeededCommands needs = needs_of(finding);
    for (const Cause& command : needs.commands) lines.push_back(command.text.english());
    text = sentence(needs.summary).english();
    for (const words::Phrase& remark : needs.remarks) text += " " + sentence(remark).english();
    if (search.shortest_run() == nullptr) return;
    written = *scenario_of(*search.shortest_run(), "");
    EXPECT_FALSE(run_of(written).violations().empty()) << written;
  }
  bool names(const std::string& part) const {
    return std::any_of(lines.begin(), lines.end(),
                       [&](const std::string& line) { return has(line, part); });
  }

  experiment::Finding finding;
  NeededLines lines;
  std::string text, written;
};

TEST(Needs, TheMistakeIsBlamedAndNotTheLostDisk) {
  const Needed needed(stored_run("blame"));
  EXPECT_TRUE(needed.names("mistake vote-without-log-check on"));
  EXPECT_TRUE(needed.names("put x 1"));
  EXPECT_FALSE(needed.names("lose=disk"));
  EXPECT_TRUE(has(needed.text, "enough for it. Among them is the mistake vote-without-log-check"));
}

TEST(Needs, ACrashMayBeNeededWithoutTheLossOfItsDisk) {
  const Needed needed(
      "nodes 3\nnetwork perfect\ncampaign n1\ntick 5\nput x 1\ntick 4\ncrash n3 lose=disk\n"
      "put y 1\ntick 4\ncut n1 n3\nrestart n3\nget y via n3 read=local\ntick 2\n");
  EXPECT_TRUE(needed.names("crash n3"));
  EXPECT_FALSE(needed.names("lose=disk"));
  EXPECT_TRUE(has(needed.text, "It also happens if n3 keeps its disk.")) << needed.text;
}

TEST(Needs, AStaleReadKeepsTheWriteThatItReturns) {
  const Needed needed(stored_run("stale"));
  EXPECT_EQ(needed.lines, (NeededLines{"campaign n1", "put x 1", "partition {n3}", "put x 2",
                                       "get x read=local via n3"}));
  EXPECT_TRUE(has(needed.text, "It also happened with each of 4 other seeds.")) << needed.text;
}

TEST(Needs, SlipsGoWithTheirRepairs) {
  std::string writes;
  for (int i = 0; i < 30; ++i) writes += "put k" + std::to_string(i) + " 1\ntick 1\n";
  const Needed needed(
      "nodes 3\nset election-tick 100\ncampaign n1\ntick 5\ncrash n2\ntick 1\nrestart n2\npause "
      "n3\n"
      "tick 1\nresume n3\nput x 1\ntick 4\n" +
      writes +
      "cut n1 n3\ntick 1\nheal\npartition {n3}\npartition {n3}\nput x 2\ntick 4\n"
      "get x via n3 read=local\ntick 2\n" +
      writes);
  // If `heal` went alone, the cut could stand in for the partition.
  EXPECT_EQ(needed.lines, Needed(stored_run("stale")).lines);
  EXPECT_EQ(needed.finding.commands, 42U);
  EXPECT_LT(needed.finding.replays, 42U);
}

// Without the first write, the message has another number and flies at another moment.
TEST(Needs, AMessageIsFoundByItsKindAndLink) {
  for (int seed = 1; seed <= 8; ++seed) {
    std::string scenario = "seed " + std::to_string(seed) +
                           "\nnodes 3\nset election-tick 100\nset heartbeat-tick 50\ncampaign n1\n"
                           "tick 5\nput a 1\ntick 5\nput x 1 via n1\n"
                           "until in-flight append n1->n3 = 1\n";
    session::Session before = run_of(scenario);
    for (const sim::MessageView& message : before.view().messages) {
      if (message.to.node.value != 3) continue;
      // Half of the runs drop it when it leaves, and the others when it has nearly arrived.
      const sim::Duration flight = message.due.value() - before.position().at;
      if (seed % 2 == 0) scenario += "tick " + sim::short_text(flight) + "\n";
      scenario += "drop m" + std::to_string(message.id) + "\n";
    }
    const Needed needed(scenario + "cut n3->n1\ntick 5\nget x via n3 read=local\ntick 2\n");
    EXPECT_TRUE(needed.names("drop append n1->n3")) << needed.written;
    EXPECT_FALSE(needed.names("put a 1")) << needed.written;
  }
}

TEST(Needs, ACommandComesEarlierOrLaterToMeetItsMessage) {
  const session::Session run = broken_run(
      "nodes 3\nnetwork perfect\nmistake no-dedupe on\ncampaign n1\ntick 5\nappend x 1\n"
      "until in-flight reply n1->c1 = 1\ndrop reply n1->c1\ntick 40\nget x\ntick 5\n");
  const check::Violation& violation = run.violations().at(0);
  const auto outcome = experiment::same_violation(violation.property, violation.event);
  const auto original =
      experiment::Replay::start(*experiment::script_of(run.recording(), run.position()), *outcome);
  ASSERT_TRUE((*original)->finish());
  for (const sim::Instant append_at : {sim::Instant{3500}, sim::Instant{6000}}) {
    experiment::Script script = (*original)->played();
    script.steps.at(3).when = {append_at};
    script.end.at = script.end.at + sim::ticks(5);
    EXPECT_TRUE((*experiment::Replay::start(script, *outcome))->finish()) << append_at.millis;
  }
}

// The first request keeps c1 busy. Without it, the append comes from c1.
TEST(Needs, ARequestIsFollowedByItsCommand) {
  const Needed needed(
      "nodes 3\nnetwork perfect\nmistake no-dedupe on\ncampaign n1\ntick 5\nget a\nappend x 1\n"
      "until in-flight reply n1->c2 = 1\ndrop reply n1->c2\ntick 40\nget x\ntick 5\n");
  EXPECT_TRUE(needed.names("drop reply n1->c1")) << needed.written;
  EXPECT_FALSE(needed.names("get a"));
}

TEST(Needs, AReplayWithAnImpossibleCommandLacksTheOutcome) {
  const session::Session run = broken_run(stored_run("stale"));
  const check::Violation& violation = run.violations().at(0);
  const auto outcome = experiment::same_violation(violation.property, violation.event);
  const auto original =
      experiment::Replay::start(*experiment::script_of(run.recording(), run.position()), *outcome);
  ASSERT_TRUE((*original)->finish());
  experiment::Script script = (*original)->played();
  script.steps.insert(script.steps.begin(), {.command = sim::Restart{{2}}});
  EXPECT_FALSE((*experiment::Replay::start(script, *outcome))->finish());
  EXPECT_TRUE((*experiment::Replay::start(script, *outcome, {.skips_impossible = true}))->finish());
}

// The network is perfect, so only the election timeouts decide who leads next.
TEST(Needs, LuckIsNamed) {
  const Needed needed(
      "network perfect\nmistake vote-without-log-check on\ncampaign n1\ntick 5\n"
      "partition {n1 n2 n3}\nput x 1\ntick 3\ncrash n1\nheal\ntick 30\n");
  EXPECT_TRUE(has(needed.text, "It also depends on timing")) << needed.text;
}

TEST(Needs, AWriteThatOnlyMovesLaterDelaysIsNotBlamed) {
  const Needed needed(
      "seed 3\nmistake vote-without-log-check on\ncampaign n1\ntick 5\nput a 1\ntick 4\n"
      "partition {n1 n2 n3}\nput x 1\ntick 3\ncrash n1\nheal\ntick 30\n");
  EXPECT_TRUE(has(needed.text, "With another seed, it also happened without “put a 1” at tick 5."));
  EXPECT_EQ(needed.finding.blamed().size(), needed.lines.size() - 1);
}

TEST(Needs, SlicesChangeNothingAndAStoppedSearchBlamesNothing) {
  const session::Session run = broken_run(stored_run("blame"));
  const auto sliced = needs_search(run);
  experiment::Finding before;
  while (!sliced->go_on([] { return false; })) {
    EXPECT_LE(sliced->finding().events, before.events + 32);
    EXPECT_GE(sliced->finding().permille, before.permille);
    before = sliced->finding();
  }
  EXPECT_EQ(Needed(*sliced).written, Needed(run).written);

  const auto stopped = needs_search(run);
  stopped->go_on([&] { return stopped->finding().replays == 0; });
  stopped->stop();
  EXPECT_EQ(Needed(*stopped).text,
            "The 7 commands before it are enough for it. The search stopped early, so fewer "
            "commands may be enough.");
}

TEST(Needs, EachMistakesScenarioNeedsItsMistake) {
  int searched = 0;
  for (const auto& file :
       std::filesystem::directory_iterator(in_source_tree("tests/scenarios/mistakes"))) {
    const session::Session run = session::run_scenario(file.path().string(), {}).session.value();
    if (violation_in_question(run) == nullptr) continue;
    SCOPED_TRACE(file.path().string());
    EXPECT_TRUE(has(Needed(run).text, "Among them is the mistake " + file.path().stem().string()));
    ++searched;
  }
  EXPECT_GE(searched, 20);
}

TEST(Needs, OnlyAMistakeThatChangesTheRunActs) {
  const auto acting = [](const std::string& scenario) {
    const session::Session run = broken_run(scenario);
    return experiment::acting_mistakes(run.recording(), run.position()).value().list();
  };
  EXPECT_TRUE(acting(stored_run("wrong-title")).empty());
  EXPECT_EQ(
      acting("mistake no-dedupe on\nmistake local-read on\ncampaign n1\ntick 5\nget x\ntick 5\n"),
      std::vector{raft::Mistake::kLocalRead});
}

}  // namespace
}  // namespace why
