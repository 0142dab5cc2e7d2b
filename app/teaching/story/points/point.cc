#include "app/teaching/story/points/point.h"

#include <algorithm>
#include <iterator>
#include <tuple>

namespace story {
namespace {

// Other points name a write only as an example, such as the first one that a node has missed.
bool is_about_a_writes_fate(PointKind kind) {
  using enum PointKind;
  return kind == kReplication || kind == kMinorityFails || kind == kNoMajority ||
         kind == kLostWrite || kind == kLostMajorityEntry || kind == kInheritedWrite ||
         kind == kRedirect || kind == kRetry;
}

}  // namespace

std::string_view point_kind_name(PointKind kind) {
  static constexpr std::string_view kNames[] = {"election",
                                                "new-leader",
                                                "kept-write",
                                                "two-leaders",
                                                "split-vote",
                                                "refused-candidate",
                                                "disruption",
                                                "pre-vote",
                                                "check-quorum",
                                                "handover",
                                                "cut-link",
                                                "replication",
                                                "minority-fails",
                                                "no-majority",
                                                "catch-up",
                                                "lost-write",
                                                "lost-majority-entry",
                                                "inherited-write",
                                                "log-repair",
                                                "walk-back",
                                                "blackout",
                                                "restart",
                                                "compaction",
                                                "snapshot",
                                                "stale-read",
                                                "safe-read",
                                                "lease",
                                                "read",
                                                "redirect",
                                                "retry",
                                                "busy-clients",
                                                "new-member",
                                                "learner",
                                                "removed-member",
                                                "joint-change",
                                                "halt",
                                                "violation",
                                                "own"};
  static_assert(std::size(kNames) == static_cast<std::size_t>(PointKind::kOwn) + 1);
  return kNames[static_cast<std::size_t>(kind)];
}

bool Point::has(Sequel::Kind sequel) const {
  return std::any_of(sequels.begin(), sequels.end(),
                     [sequel](const Sequel& one) { return one.kind == sequel; });
}

bool is_same_point(const Point& wanted, const Point& found, Likeness likeness) {
  if (wanted.kind != found.kind || wanted.node != found.node || wanted.property != found.property)
    return false;
  if (likeness == Likeness::kSameOutcome)
    return wanted.write == found.write || !is_about_a_writes_fate(wanted.kind);
  if (wanted.kind == PointKind::kWalkBack && found.turns.size() < wanted.turns.size()) return false;
  const auto values = [](const Point& one) {
    return std::tie(one.nodes, one.fault, one.drops_tail, one.key, one.write, one.read);
  };
  const auto recurs = [&](const Sequel& sequel) {
    return std::any_of(found.sequels.begin(), found.sequels.end(), [&](const Sequel& one) {
      // A read shows that a retry counts once, whatever the key held before.
      return one.kind == sequel.kind &&
             (one.value == sequel.value || wanted.kind == PointKind::kRetry);
    });
  };
  // These kinds say nothing about roles. But a follower's fault must not turn into a leader's.
  using enum PointKind;
  const bool is_about_absence = wanted.kind == kMinorityFails || wanted.kind == kCatchUp ||
                                wanted.kind == kRestart || wanted.kind == kSnapshot;
  if (is_about_absence && likeness == Likeness::kSameNodes && found.leader_failed &&
      !wanted.leader_failed)
    return false;
  const bool same_winners = wanted.winner == found.winner && wanted.other == found.other &&
                            (found.won_at_once || !wanted.won_at_once) &&
                            (found.won_by_command || !wanted.won_by_command);
  return values(wanted) == values(found) && (same_winners || likeness == Likeness::kAnyWinner) &&
         std::all_of(wanted.sequels.begin(), wanted.sequels.end(), recurs);
}

}  // namespace story
