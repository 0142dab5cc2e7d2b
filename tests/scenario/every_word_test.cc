// Each word in the language's tables must be true at some moment of the tour below. A new word
// needs a part in the tour, or a reason why it can never be true.
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <variant>
#include <vector>

#include "app/simulation/cluster/message_pattern.h"
#include "app/simulation/scenario/impossible.h"
#include "app/simulation/scenario/names.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/run_scenario.h"
#include "kv/command.h"

namespace scenario {
namespace {

constexpr const char* kTour = R"(nodes 3
network perfect
set election-tick 1000
set pre-vote on
set client-timeout 2
set snapshot-chunk 20
campaign n1
tick 10
put x 1 via n1
put x 1 via n2
put x 1 via n1 conf-ver=9
put x 1 via n1 store=n2
read-index n2
tick 10
crash n3
put y 1 via n3
put z "a value that fills several chunks of a snapshot" via n1
put v 1 via n1
tick 25
compact n1
tick 10
restart n3
tick 40
change ~n4
tick 40
transfer n2
tick 10
put u 1 via n2 term=0
tick 5
set session-limit 1
hold c9->n2
put s 1 as c9 via n2
put t 1 via n2
tick 3
release c9->n2
tick 2
cut n2 n3
transfer n3
put w 1 via n2
tick 5
disk n1 write-error
campaign n3
tick 10
)";

// Plays the tour, and calls `look` after each event.
template <class Look>
void play_tour(Look look) {
  const std::string half(kv::kMaxValueBytes / 2 + 1, 'v');
  std::string tour = kTour;
  tour.insert(tour.find("put u 1"), "set client-timeout 4\nput t " + half +
                                        " via n2\ntick 5\nappend t " + half + " via n2\ntick 5\n");
  const auto script = parse_script(tour, "tour");
  ASSERT_TRUE(script) << script.error().message;
  auto run = session::Session::start(script->config);
  ASSERT_TRUE(run);
  for (const Statement& statement : script->statements) {
    if (const auto* tick = std::get_if<Tick>(&statement.what)) {
      const sim::Instant end = run->position().at + tick->by;
      while (*run->next_instant() < end && run->step_event()) look(*run);
      run->run_until(end);
      continue;
    }
    const Status done = run->execute(statement);
    ASSERT_TRUE(done) << done.error().message;
    look(*run);
  }
}

// Returns a predicate that is true if `PREFIX1 SUFFIX`, or `PREFIX2 SUFFIX`, and so on, is.
std::string for_some(const std::string& prefix, const std::string& suffix, int last) {
  std::string out = prefix + "1 " + suffix;
  for (int i = 2; i <= last; ++i) out += " or " + prefix + std::to_string(i) + " " + suffix;
  return out;
}

std::vector<std::string> predicate_of_each_word() {
  std::vector<std::string> out = {
      "leader any",           "no leader",      "up n1",           "halted n1",
      "vote n2 = n1",         "log n1 = 1:1",   "value n3 x = 1",  "match n1 n2 > 0",
      "snapshots n1->n3 = 1", "disks 1:1 = 3",  "committed 2:1",   "peers n1 = 2",
      "voters = {n1 n2 n3}",  "converged",      "not up n3",       "up n1 and up n2",
      "term n1 > 0",          "result r1 = ok", "role n1 = leader"};
  for (const std::string_view type : sim::kMessageTypes) {
    // `transfer` is refused instead.
    if (type != "transfer") out.push_back("in-flight " + std::string(type) + " *->* > 0");
  }
  for (const auto& row : kComparisonWords) out.push_back("term n1 " + std::string(row.word) + " 1");
  for (const auto& row : kNumberWords)
    out.push_back(std::string(row.word) + (needs_follower(row.value) ? " n1 n2 > 1" : " n1 > 1"));
  out.emplace_back("applied n1 < last n1");
  for (const auto& row : kProgressWords) out.push_back("progress n1 n3 = " + std::string(row.word));
  for (const sim::RoleName role : kRoles) {
    out.push_back(for_some("role n", "= " + std::string(sim::role_name(role)), 4));
  }
  for (const sim::Outcome outcome : kOutcomes) {
    if (outcome == sim::Outcome::kRefused) continue;
    out.push_back(for_some("result r", "= " + std::string(sim::outcome_name(outcome)), 14));
  }
  for (const std::string_view reason : kRefusalWords) {
    out.push_back(for_some("result r", "= refused " + std::string(reason), 14));
  }
  return out;
}

TEST(EveryWord, IsTrueAtSomeMoment) {
  std::vector<Predicate> awaited;
  std::set<std::size_t> kinds;
  for (const std::string& text : predicate_of_each_word()) {
    const auto goal = parse_goal(text);
    ASSERT_TRUE(goal) << text << ": " << goal.error().message;
    awaited.push_back(*goal);
    kinds.insert(goal->what.index());
  }
  EXPECT_EQ(kinds.size(), std::variant_size_v<AnyPredicate>);
  play_tour([&](session::Session& run) {
    std::erase_if(awaited, [&](const Predicate& goal) { return run.holds(goal); });
  });
  for (const Predicate& goal : awaited) ADD_FAILURE() << "never true: " << print(goal);
}

// A pattern is refused exactly if no message of the tour fits it. Commands find the others too.
TEST(EveryWord, MatchesAMessageOrIsRefused) {
  std::set<std::string> possible;
  std::set<std::string> impossible;
  for (const std::string_view type : sim::kMessageTypes) {
    for (const char* link : {"*->*", "c1->*", "*->c1", "c1->c2", "n1->n1"}) {
      const std::string pattern = std::string(type) + " " + link;
      (parse_goal("in-flight " + pattern + " > 0") ? possible : impossible).insert(pattern);
    }
  }
  play_tour([&](session::Session& run) {
    const auto in_flight = [&](const std::string& pattern) {
      return run.holds(*parse_predicate("in-flight " + pattern + " > 0"));
    };
    std::erase_if(possible, [&](const std::string& pattern) {
      if (!in_flight(pattern)) return false;
      EXPECT_TRUE(run.cluster().clone().execute(*parse_command("drop " + pattern))) << pattern;
      return true;
    });
    std::erase_if(impossible, [&](const std::string& pattern) {
      if (!in_flight(pattern)) return false;
      ADD_FAILURE() << "refused, but in flight: " << pattern;
      return true;
    });
  });
  for (const std::string& pattern : possible) ADD_FAILURE() << "never in flight: " << pattern;
}

TEST(EveryWord, ASnapshotInSeveralChunksCountsOnce) {
  bool several = false;
  play_tour([&](session::Session& run) {
    several = several || run.holds(*parse_predicate("in-flight snapshot-chunk n1->n3 > 1"));
    EXPECT_FALSE(run.holds(*parse_predicate("in-flight snapshot n1->n3 > 1")));
  });
  EXPECT_TRUE(several);
}

TEST(Impossible, IsRefusedAsAGoalAndNamedAsACheck) {
  for (const std::string text :
       {"in-flight transfer *->* = 1", "in-flight request n1->n2 > 0", "in-flight vote *->* < 0",
        "not in-flight vote n1->n1 = 0", "snapshots n2->n2 = 1", "progress n1 n1 = probe",
        "match n1 n1 >= 0", "term n1 < 0", "first n1 = 0", "log n1 = 1:1 3:1", "log n1 = 0:0",
        "disks 1 > 9", "peers n1 < 0", "voters = {}", "leader any and term n1 < 0",
        "term n1 < 0 or voters = {}"}) {
    const auto waits = session::run_scenario_text("until " + text, "f", {});
    EXPECT_EQ(waits.exit, session::Exit::kUsage) << text;
    EXPECT_TRUE(waits.message.starts_with("f:1:7: this can never be true: ")) << waits.message;
    for (const std::string& check : {"never " + text + " for 1", "expect not (" + text + ")"}) {
      const auto checks = session::run_scenario_text(check, "f", {});
      EXPECT_EQ(checks.exit, session::Exit::kOk) << checks.message;
      EXPECT_TRUE(checks.note.starts_with("f:1:1: this line checks nothing: ")) << check;
    }
  }
  EXPECT_TRUE(parse_goal("leader any or term n1 < 0"));
  EXPECT_FALSE(parse_predicate("snapshots c1->n2 = 1"));
}

TEST(Impossible, KnowsWhichNodesARunHad) {
  const std::string run = "nodes 3\nnever halted n4 for 1\nuntil converged\n";
  EXPECT_EQ(session::run_scenario_text(run, "f", {}).note,
            "f:2:1: this line checks nothing: there is no node n4");
  EXPECT_EQ(session::run_scenario_text(run + "change +n4", "f", {}).note, "");
}

}  // namespace
}  // namespace scenario
