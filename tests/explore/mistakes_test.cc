// Mistakes of the core that a search finds, each within the bounds that README.md names.
#include <gtest/gtest.h>

#include <algorithm>
#include <ostream>
#include <string>

#include "app/checking/explore/schedule.h"
#include "app/checking/explore/search.h"

namespace explore {
namespace {

using check::Property;
using raft::Mistake;

struct Case {
  Mistake mistake;
  Property property;
  Bounds bounds;
};

void PrintTo(const Case& one, std::ostream* out) { *out << raft::mistake_name(one.mistake); }

Bounds within(std::uint64_t terms, std::uint64_t entries, std::uint64_t crashes,
              std::uint64_t campaigns = 0) {
  Bounds bounds;
  bounds.terms = terms;
  bounds.entries = entries;
  bounds.crashes = crashes;
  bounds.campaigns = campaigns;
  return bounds;
}

Bounds with(Bounds bounds, std::uint64_t Bounds::*field, std::uint64_t value) {
  bounds.*field = value;
  return bounds;
}

Bounds with(Bounds bounds, bool Bounds::*field) {
  bounds.*field = true;
  return bounds;
}

class FindsMistake : public testing::TestWithParam<Case> {};

TEST_P(FindsMistake, OnWholeNodes) {
  Bounds bounds = GetParam().bounds;
  bounds.mistakes.set(GetParam().mistake, true);
  const Question question{bounds, nullptr, {}};
  const Outcome outcome = *search(question, {});
  ASSERT_EQ(outcome.end, End::kBroken);
  EXPECT_EQ(outcome.broken, GetParam().property);
  const Played played = play(question, outcome.schedule);
  EXPECT_EQ(played.problem, "");
  EXPECT_EQ(played.broken, GetParam().property) << played.text;
}

// Two more take some seconds; scripts/checks/schedules looks for all that README.md names.
INSTANTIATE_TEST_SUITE_P(
    Core, FindsMistake,
    testing::Values(
        Case{Mistake::kCommitOldTermByCount, Property::kLeaderCompleteness,
             with(within(4, 2, 0, 4), &Bounds::single_entries)},
        Case{Mistake::kVoteNotDurable, Property::kDurableBeforeAck, within(2, 1, 1)},
        Case{Mistake::kOwnVoteNotDurable, Property::kDurableBeforeAck, within(2, 1, 1)},
        Case{Mistake::kAppendAlwaysTruncates, Property::kLeaderCompleteness, within(2, 2, 0)},
        Case{Mistake::kApplyOnAppend, Property::kStateMachineSafety, within(2, 2, 1, 2)},
        Case{Mistake::kVoteWithoutLogCheck, Property::kLeaderCompleteness, within(2, 2, 0)},
        Case{Mistake::kMatchFromOwnLast, Property::kLeaderCompleteness, within(2, 2, 0)},
        Case{Mistake::kAckBeforeSync, Property::kDurableBeforeAck, within(2, 1, 1)},
        Case{Mistake::kLeaderCountsUnsynced, Property::kDurableBeforeAck, within(2, 2, 1)},
        Case{Mistake::kCommitWithoutFloor, Property::kMonotonic, within(2, 2, 0)},
        Case{Mistake::kStaleVoteCounts, Property::kElectionSafety, within(2, 1, 0)},
        Case{Mistake::kStaleAppendReplyCounts, Property::kLeaderCompleteness, within(3, 2, 1, 3)},
        Case{Mistake::kMatchMayFall, Property::kMonotonic, within(2, 2, 0)},
        Case{Mistake::kVoteTwice, Property::kVoteOnce, within(2, 1, 0)},
        Case{Mistake::kTermLostOnRestart, Property::kMonotonic, within(2, 1, 1)},
        Case{Mistake::kVoteClearedOnStepDown, Property::kVoteOnce, within(2, 1, 0)},
        Case{Mistake::kPreVoteCounts, Property::kElectionSafety,
             with(within(2, 1, 0), &Bounds::pre_vote)},
        Case{Mistake::kPageLimitSkips, Property::kAppliedEqualsLog, within(2, 3, 0)},
        Case{Mistake::kReadBeforeOwnCommit, Property::kLinearizability,
             with(within(2, 3, 0, 2), &Bounds::reads, 1)},
        Case{Mistake::kChangeBeforeOwnCommit, Property::kMembership,
             with(within(2, 4, 0, 2), &Bounds::changes, 2)},
        Case{Mistake::kSeveralChangesPending, Property::kMembership,
             with(within(1, 3, 0), &Bounds::changes, 2)},
        Case{Mistake::kAskBeforeSync, Property::kLeaderCompleteness, within(2, 1, 1)}),
    [](const auto& one) {
      std::string name(raft::mistake_name(one.param.mistake));
      std::replace(name.begin(), name.end(), '-', '_');
      return name;
    });

}  // namespace
}  // namespace explore
