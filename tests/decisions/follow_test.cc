#include "app/simulation/decisions/follow.h"

#include <set>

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

}  // namespace
}  // namespace decisions
