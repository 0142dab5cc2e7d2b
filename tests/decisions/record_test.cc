// Watching changes no run, and the record is the same however a session has come to it.
#include <algorithm>

#include "raft/rng.h"
#include "tests/decisions/runs.h"

namespace decisions {
namespace {

std::vector<Decision> all_in(Reader reader, Span events = kWholeRun) {
  std::vector<Decision> all;
  reader.each(events, {}, [&all](const Decision& one) { all.push_back(one); });
  return all;
}

// Two replays have equal entries and commands at different addresses.
bool is_same(Decision one, const Decision& other) {
  const auto same_target = [](const auto& a, const auto& b) { return a && b ? *a == *b : a == b; };
  if (!same_target(one.command, other.command) ||
      !std::ranges::equal(one.entries, other.entries, same_target))
    return false;
  one.command = other.command;
  one.entries = other.entries;
  return one == other;
}

testing::AssertionResult are_same(const std::vector<Decision>& all,
                                  const std::vector<Decision>& wanted) {
  const auto [one, other] = std::ranges::mismatch(all, wanted, is_same);
  if (one == all.end() && other == wanted.end()) return testing::AssertionSuccess();
  const Decision& first = one != all.end() ? *one : *other;
  return testing::AssertionFailure() << first.info().name << " differs in event " << first.id.event;
}

// Plays on until the record has several segments.
session::Session long_run(std::uint64_t seed) {
  session::Session run = *session::Session::replay(swarm_of(seed).session.recording());
  for (int ticks = 0; ticks < 3000 && run.position().events < 2 * kSegmentEvents + 100; ticks += 50)
    run.tick(sim::ticks(50));
  return run;
}

TEST(DecisionRecord, WatchingChangesNoDigest) {
  for_each_seed(3, [](std::uint64_t seed) {
    const fuzz::Played unwatched = swarm_of(seed);
    // A replay compares all recorded digests.
    const Result<session::Session> watched =
        session::Session::replay(unwatched.session.recording());
    ASSERT_TRUE(watched) << watched.error().message;
    EXPECT_EQ(watched->cluster().digest(), unwatched.session.cluster().digest());
    EXPECT_TRUE(are_same(all_in(unwatched.session.decisions()), all_in(watched->decisions())));
  });
}

TEST(DecisionRecord, IsEqualAfterSeeksAndBranches) {
  for_each_seed(2, [](std::uint64_t seed) {
    const session::Session straight = long_run(seed);
    const std::vector<Decision> whole = all_in(straight.decisions());
    raft::Rng dice(seed);
    const auto anywhere = [&] { return session::AtEvent{dice.below(straight.tip().events)}; };
    session::Session run = *session::Session::replay(straight.recording(), anywhere());
    for (int seeks = 0; seeks < 3; ++seeks) ASSERT_TRUE(run.seek(anywhere()));
    EXPECT_TRUE(are_same(all_in(run.decisions()), whole));

    const std::uint64_t fork = run.position().events;
    ASSERT_TRUE(play_line(run, "put fork 1"));
    run.tick(sim::ticks(30));  // as a line, it fails if a `crash at=` has waited in vain
    const std::vector<Decision> branch = all_in(run.decisions());
    EXPECT_TRUE(
        are_same(all_in(run.decisions(), {0, fork}), all_in(straight.decisions(), {0, fork})));
    EXPECT_TRUE(are_same(branch, all_in(session::Session::replay(run.recording())->decisions())));
    ASSERT_TRUE(run.open_branch(0, anywhere()));
    EXPECT_TRUE(are_same(all_in(run.decisions()), whole));
    ASSERT_TRUE(run.open_branch(1));
    EXPECT_TRUE(are_same(all_in(run.decisions()), branch));
  });
}

TEST(DecisionRecord, ARefusedVoteIsAMilestone) {
  session::Session run = *session::Session::start({});
  for (const char* line : {"campaign n1", "until converged", "partition {n5}", "put x 1", "tick 5",
                           "heal", "campaign n5", "tick 2"})
    ASSERT_TRUE(play_line(run, line)) << line;
  EXPECT_TRUE(std::ranges::any_of(run.milestones(), [](const session::Milestone& one) {
    return one.decision && one.decision->rank() == Rank::kRefusal && one.decision->peer.value == 5;
  }));
}

TEST(DecisionRecord, RefillsWhatItsBudgetHasDropped) {
  for_each_seed(2, [](std::uint64_t seed) {
    const session::Session run = long_run(seed);
    // This session has to replay whatever it is asked for.
    session::Session forgetful = *session::Session::replay(run.recording(), session::AtEvent{0});
    forgetful.keep_no_facts();
    ASSERT_TRUE(forgetful.seek(session::AtEnd{}));
    std::uint64_t replays = 0;
    const Reader::Replay replay = [&](Span events) {
      ++replays;
      return Segment{all_in(forgetful.decisions(), events), {}};
    };
    Record record;
    const auto reader = [&] { return Reader(record, run.tip().events, replay); };
    const std::vector<Decision> whole = all_in(run.decisions());
    EXPECT_TRUE(are_same(all_in(reader()), whole));
    const std::uint64_t segments = replays, budget = record.bytes() / 2;
    record.set_budget(budget);
    EXPECT_TRUE(are_same(all_in(reader()), whole));
    EXPECT_GT(replays, segments);
    EXPECT_LE(record.bytes(), budget);

    // A search may skip a dropped segment only if that lacks what it looks for.
    record.set_budget(0);
    raft::Rng dice(seed);
    for (int searches = 0; searches < 10; ++searches) {
      const Decision& wanted = whole[dice.below(whole.size())];
      Needs needs{.request = wanted.request, .fact = wanted.fact, .rank = wanted.rank()};
      if (!wanted.writes.empty()) {
        needs.written = wanted.writes.back().value.kind;
        needs.owner = wanted.writes.back().value.owner;
      }
      Reader search = reader();
      const Decision* found = search.latest(after_event(search.end()), needs,
                                            [&](const auto& one) { return one.id == wanted.id; });
      EXPECT_TRUE(found != nullptr && is_same(*found, wanted)) << wanted.info().name;
    }
  });
}

}  // namespace
}  // namespace decisions
