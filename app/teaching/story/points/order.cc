#include "app/teaching/story/points/order.h"

#include <algorithm>
#include <initializer_list>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <utility>

#include "app/teaching/story/points/point_words.h"

namespace story::points {
namespace {

using enum PointKind;

constexpr std::size_t kMostInFront = 3;
// A fault that is undone within this time was probably a slip.
constexpr sim::Duration kAtOnce = sim::ticks(5);

struct Contender {
  const Sighting* sighting = nullptr;
  Intention intention = Intention::kStaged;
  bool is_stage = false, is_repetition = false;
  std::set<PointKind> stages{};  // the kinds of its own stages

  const Point& point() const { return sighting->point; }
};

bool is_among(PointKind kind, std::initializer_list<PointKind> kinds) {
  return std::find(kinds.begin(), kinds.end(), kind) != kinds.end();
}

bool was_undone_at_once(const Absence* fault) {
  return fault->until && fault->until->at - fault->since.at < kAtOnce;
}

Intention intention_in_hindsight(const Sighting& one) {
  // A single slip is enough for these. The others take several commands that fit together.
  const bool is_easy = is_among(one.point.kind, {kNewLeader, kKeptWrite, kMinorityFails,
                                                 kNoMajority, kCatchUp, kRestart, kSafeRead});
  const bool is_slip = is_easy && !one.faults.empty() &&
                       std::all_of(one.faults.begin(), one.faults.end(), was_undone_at_once);
  return is_slip ? Intention::kSlip : one.intention;
}

// True if a teacher who plays for `whole` gets `part` on the way.
bool brings_along(const Point& whole, const Point& part) {
  const bool is_change = is_among(part.kind, {kElection, kNewLeader, kKeptWrite});
  const bool is_absence = is_among(part.kind, {kMinorityFails, kCatchUp, kRestart});
  switch (whole.kind) {
    case kKeptWrite:
      return part.kind == kNewLeader;
    case kSplitVote:
    case kHandover:
      return is_change;
    case kTwoLeaders:
    case kCutLink:
    case kInheritedWrite:
    case kHalt:
      return is_change || is_absence;
    case kRefusedCandidate:
      return is_change || is_absence || is_among(part.kind, {kSplitVote, kDisruption});
    case kDisruption:
      return is_among(part.kind, {kMinorityFails, kCutLink});
    case kWalkBack:
      return is_change || is_absence ||
             is_among(part.kind, {kTwoLeaders, kHandover, kNoMajority, kLogRepair});
    case kLease:
      return is_change || is_absence ||
             is_among(part.kind, {kTwoLeaders, kCheckQuorum, kNoMajority, kSafeRead});
    case kPreVote:
      return is_absence;
    case kCheckQuorum:
      return is_change || is_absence || is_among(part.kind, {kTwoLeaders, kNoMajority});
    case kNoMajority:
      // A commit before the majority is lost shows how many nodes may fail.
      return is_change || part.kind == kInheritedWrite ||
             (is_absence && part.seen.events > whole.seen.events);
    case kLostMajorityEntry:
      return !part.is_violation() && part.kind != whole.kind;
    case kLostWrite:
    case kLogRepair:
      return is_change || is_absence || part.kind == kNoMajority ||
             (part.kind == kLogRepair && whole.kind == kLostWrite);
    case kBlackout:
    case kRetry:
      return is_change || is_absence || is_among(part.kind, {kNoMajority, kInheritedWrite});
    case kSnapshot:
      return is_absence || is_among(part.kind, {kCompaction, kDisruption});
    case kStaleRead:
    case kSafeRead:
      return is_change || is_absence;
    case kLearner:
      return part.kind == kNewMember && part.node == whole.node;
    case kJointChange:
      return is_absence || part.kind == kNoMajority;
    case kViolation:
      return whole.property == check::Property::kElectionSafety &&
             part.property == check::Property::kVoteOnce;
    default:
      return false;
  }
}

bool is_stage_of(const Contender& part, const Contender& whole) {
  if (whole.intention > part.intention) return false;
  // It takes a whole run to break Raft, so all that comes before sets the stage.
  if (whole.point().kind == kViolation && whole.point().property != check::Property::kLiveness &&
      !part.point().is_violation())
    return true;
  const bool overlaps = part.sighting->since().events <= whole.point().ends.events &&
                        whole.sighting->since().events <= part.point().seen.events;
  return (overlaps || part.point().is_violation()) && brings_along(whole.point(), part.point());
}

// Estimates how many of the teacher's commands a point accounts for.
std::ptrdiff_t effort_for(const Sighting& one) {
  const Point& point = one.point;
  const std::ptrdiff_t slips =
      std::count_if(one.faults.begin(), one.faults.end(), was_undone_at_once);
  return std::ssize(one.faults) - 2 * slips + std::ssize(point.sequels) +
         (point.write.empty() && !one.follows_a_write ? 0 : 1) + (point.read.empty() ? 0 : 1);
}

bool is_likelier(const Contender& a, const Contender& b) {
  const auto doubt = [](const Contender& one) {
    return std::tuple(one.is_repetition, one.intention, one.is_stage, !one.point().is_violation(),
                      -effort_for(*one.sighting) - std::ssize(one.stages));
  };
  return doubt(a) < doubt(b);
}

// Returns the likeliest first. Of two equal ones that is the later, as a first try often fails.
std::vector<Contender> contenders_of(const Watch& watch) {
  constexpr std::size_t kMostCompared = 16;  // of each kind
  std::vector<Contender> all;
  for (auto one = watch.sightings().rbegin(); one != watch.sightings().rend(); ++one) {
    // Each run elects a leader. Without any command, there is nothing to choose or to leave out.
    if (one->point.kind != kElection || watch.memory().last_command != 0)
      all.push_back({&*one, intention_in_hindsight(*one)});
  }
  std::stable_sort(all.begin(), all.end(), is_likelier);
  std::map<PointKind, std::size_t> counts;
  std::vector<Contender> best;
  for (const Contender& one : all) {
    if (++counts[one.point().kind] <= kMostCompared) best.push_back(one);
  }
  for (Contender& part : best) {
    for (Contender& whole : best) {
      if (!is_stage_of(part, whole)) continue;
      part.is_stage = true;
      if (part.intention == Intention::kStaged) whole.stages.insert(part.point().kind);
    }
  }
  std::stable_sort(best.begin(), best.end(), is_likelier);
  return best;
}

// The repair that removes a lost write would have the same commands and the same picture.
bool retells_loss(const Point& point, std::span<const Contender> likelier) {
  return point.kind == kLogRepair &&
         std::any_of(likelier.begin(), likelier.end(), [&point](const Contender& one) {
           return one.point().kind == kLostWrite && one.point().write == point.write;
         });
}

// Of the points that have the same title, keeps only the likeliest.
std::vector<Contender> each_once(const std::vector<Contender>& all) {
  std::vector<Contender> kept;
  std::set<std::string> titles;
  std::set<std::pair<PointKind, std::optional<check::Property>>> kinds;
  for (std::size_t i = 0; i < all.size(); ++i) {
    Contender one = all[i];
    const Point& point = one.point();
    Point plain = point;
    plain.sequels.clear();  // they add to the title, but make no other point
    if (!titles.insert(words_of(plain).title.english()).second) continue;
    one.is_repetition =
        !kinds.emplace(point.kind, point.property).second || retells_loss(point, {all.data(), i});
    kept.push_back(one);
  }
  std::stable_sort(kept.begin(), kept.end(), is_likelier);
  return kept;
}

// Puts the main points in front, in the order in which they begin.
FoundPoints with_main_points_first(const std::vector<Contender>& offered) {
  FoundPoints found;
  for (const Contender& one : offered) {
    const bool minor = !found.all.empty() && (one.is_stage || one.is_repetition ||
                                              one.intention != offered.front().intention);
    found.all.push_back(one.point());
    found.all.back().minor = minor;
    if (!minor && found.in_front < kMostInFront) ++found.in_front;
  }
  std::stable_sort(
      found.all.begin(), found.all.begin() + static_cast<std::ptrdiff_t>(found.in_front),
      [](const Point& a, const Point& b) {
        return std::tie(a.begins.events, a.seen.events) < std::tie(b.begins.events, b.seen.events);
      });
  return found;
}

}  // namespace

FoundPoints in_order(const Watch& watch) {
  const std::vector<Contender> offered = each_once(contenders_of(watch));
  FoundPoints found = with_main_points_first(offered);
  // A repair begins with the leader's election, but the class sees nothing of it until much later.
  const auto moment = [](const Point& one) {
    return one.kind == kLogRepair ? one.seen.events : one.begins.events;
  };
  std::stable_sort(found.all.begin(),
                   found.all.begin() + static_cast<std::ptrdiff_t>(found.in_front),
                   [&](const Point& a, const Point& b) { return moment(a) < moment(b); });
  for (std::size_t i = 0; i < found.in_front; ++i) {
    if (found.all[i].is_violation() || !found.all[found.preselected].is_violation())
      found.preselected = i;
  }
  // Stages and routine fill the places that are left.
  while (found.in_front < std::min(kMostInFront, offered.size()) &&
         offered[found.in_front].intention <= Intention::kRoutine &&
         !offered[found.in_front].is_repetition)
    ++found.in_front;
  return found;
}

}  // namespace story::points
