#include "app/simulation/decisions/follow.h"

#include <map>
#include <set>
#include <utility>

#include "app/simulation/decisions/way.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/claims/record.h"
#include "tests/decisions/runs.h"

namespace decisions {
namespace {

bool is_refusal(const sim::Fact& fact) {
  using enum raft::EventKind;
  const raft::EventKind kind = fact.core.kind;
  return fact.has_core &&
         (kind == kVoteRefused || kind == kAppendRefused || kind == kProposalDropped);
}

TEST(NextDecision, StopsAtEveryRefusal) {
  std::uint64_t refusals = 0;
  for_each_seed(6, [&refusals](std::uint64_t seed) {
    const fuzz::Played played = swarm_of(seed);
    Reader reader = played.session.decisions();
    std::set<std::uint64_t> stops, stops_backwards;
    for (const Decision* next = next_decision(reader, 0, Rank::kRefusal); next != nullptr;
         next = next_decision(reader, next->id.event, Rank::kRefusal))
      stops.insert(next->id.event);
    for (const Decision* next = previous_decision(reader, reader.end() + 1, Rank::kRefusal);
         next != nullptr && next->id.event > 0;
         next = previous_decision(reader, next->id.event, Rank::kRefusal))
      stops_backwards.insert(next->id.event);
    EXPECT_EQ(stops, stops_backwards);
    const claims::Record run(played.session.recording());
    for (const sim::Fact& fact : run.facts()) {
      if (!is_refusal(fact)) continue;
      ++refusals;
      ASSERT_TRUE(stops.contains(fact.event))
          << "event " << fact.event << ", kind " << static_cast<int>(fact.core.kind) << ", reason "
          << static_cast<int>(fact.core.reason);
    }
  });
  EXPECT_TRUE(refusals > 0 || claims::seeds_to_play(6).size() < 6);
}

TEST(FollowEntry, AHealthyWriteTakesAtMostTwelveSteps) {
  for_each_seed(10, [](std::uint64_t seed) {
    std::optional<session::Session> run = calm_cluster(seed);
    if (!run) return;
    const raft::Term term = run->view().term;
    const std::uint64_t index = run->view().commit.value + 1;
    ASSERT_TRUE(play_line(*run, "put x 1"));
    // With some options, even a calm cluster changes its leader.
    if (!play_line(*run, "until result r1 = ok and converged within 200") ||
        run->view().term != term)
      return;
    Reader reader = run->decisions();
    const auto steps = follow(reader, {Thread::Kind::kEntry, index});
    ASSERT_TRUE(steps) << steps.error().message;
    std::string rules;
    for (const Merged& step : *steps) rules += rule_name(step.first.rule) + " ";
    EXPECT_LE(steps->size(), 12U) << rules;
    EXPECT_TRUE(rules.starts_with("appends-own ")) << rules;
    for (const char* rule : {"stores ", "own-term ", "applies "})
      EXPECT_NE(rules.find(rule), std::string::npos) << rules;
  });
}

// Returns the labels of the way's steps. Each step must be true of the cluster at its event.
std::string checked_way(session::Session& run, const Thread& thread) {
  Reader reader = run.decisions();
  const Result<Way> way = way_of(reader, thread);
  if (!way) return way.error().message;
  std::string labels;
  std::uint64_t before = 0;
  for (const Way::Step& step : way->steps) {
    const std::string label = step.label.english();
    labels += label + ", ";
    EXPECT_LT(std::exchange(before, step.at.events), step.at.events) << labels;
    const auto id = scenario::to_node(label.substr(0, 2));
    if (!id || thread.kind != Thread::Kind::kEntry) continue;
    EXPECT_TRUE(run.seek(session::AtEvent{step.at.events}));
    const sim::NodeView& node = *run.view().node(*id);
    // A node that fails in this very event shows only what its disk has kept.
    const auto stops_it = [&id](const Decision& one) {
      return one.who.node == *id && one.write_of(ValueKind::kRunning) != nullptr;
    };
    if (node.state != sim::NodeState::kUp &&
        run.decisions().first({step.at.events, 0}, after_event(step.at.events), {}, stops_it) !=
            nullptr)
      continue;
    const raft::Index index{thread.number};
    const bool holds =
        index <= node.last && (index < node.first || node.log->entry(index)->term == thread.term);
    const std::map<std::string, bool> claims = {{" appends", holds},
                                                {" removes it", !holds},
                                                {" saves", node.durable >= index},
                                                {" commits", holds && node.commit >= index},
                                                {" applies", holds && node.applied >= index}};
    const auto claim = claims.find(label.substr(2));
    EXPECT_TRUE(claim == claims.end() || claim->second)
        << "entry " << index.value << " in event " << step.at.events << ": " << labels;
  }
  return labels + (way->has_ended ? "end" : "open");
}

TEST(Way, ItsStepsAreTrueInSwarmRuns) {
  std::size_t commits = 0;
  const auto check = [&commits](std::uint64_t seed) {
    fuzz::Played played = swarm_of(seed);
    std::vector<Thread> threads;
    played.session.decisions().each({0, UINT64_MAX}, {}, [&](const Decision& one) {
      if (one.rule == AnyRule(raft::Rule::kAppendsOwn) && !one.entries.empty())
        threads.push_back(
            {Thread::Kind::kEntry, one.entries[0]->index.value, one.entries[0]->term});
    });
    for (std::size_t i = 0; i < threads.size(); i += 1 + threads.size() / 6)
      commits +=
          checked_way(played.session, threads[i]).find("commits") != std::string::npos ? 1U : 0U;
  };
  for_each_seed(6, check);
  check(90012);  // a request's second attempt gets another entry
  EXPECT_GT(commits, 0U);
}

TEST(Way, ShowsTheSecondAppendAfterACrash) {
  session::RunOutcome run = session::run_scenario_text(
      "nodes 2\nnetwork perfect\nset sync-latency 1\ncampaign n1\nuntil leader n1 and converged\n"
      "put x 1 via n1\nuntil last n2 = 2\ncrash n2 lose=unsynced\nrestart n2\nuntil converged\n",
      "test", {});
  ASSERT_TRUE(run.session) << run.message;
  const std::string way = checked_way(*run.session, {Thread::Kind::kEntry, 2, {1}});
  EXPECT_NE(way.find("n2 appends"), way.rfind("n2 appends")) << way;
}

TEST(Way, OfALostWriteEndsWithItsRemoval) {
  session::RunOutcome run = session::run_scenario_text(
      "nodes 3\nnetwork perfect\ncampaign n1\nuntil leader n1 and converged\npartition {n1}\n"
      "put x 1 via n1\ntick 2\ncampaign n2\nuntil leader n2\ntick 2\nheal\nuntil converged\nget x "
      "via n2\ntick 5\n",
      "test", {});
  ASSERT_TRUE(run.session) << run.message;
  // A cut link loses the appends in the event in which they are sent.
  EXPECT_EQ(checked_way(*run.session, {Thread::Kind::kEntry, 2, {1}}),
            "c1 asks, n1 appends, n1 removes it, end");
  EXPECT_TRUE(
      checked_way(*run.session, {Thread::Kind::kRequest, 2}).ends_with(" is answered, end"));
}

}  // namespace
}  // namespace decisions
