#include "app/teaching/story/choosing/moved_marks.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <variant>

#include "app/checking/experiment/thinning.h"
#include "app/simulation/session/bookmark_name.h"

namespace story {
namespace {

constexpr sim::Duration kMarkSoonAfter = sim::ticks(8);

// Returns the step that the mark is about. Null if it is about the point, or about no command.
const experiment::Step* step_of_mark(const session::Mark& mark, const experiment::Steps& all,
                                     const experiment::Steps& kept, const Point& point) {
  const auto next = std::partition_point(
      all.begin(), all.end(), [&](const auto& step) { return step.given.events < mark.at.events; });
  const experiment::Step* last = next == all.begin() ? nullptr : &*(next - 1);
  for (const sim::Position& shown : {point.seen, point.ends}) {
    if (shown.events <= mark.at.events && (last == nullptr || last->given.events < shown.events))
      return nullptr;
  }
  if (mark.kind == session::MarkKind::kNote && next != all.end() && next->given.at == mark.at.at)
    return &*next;
  if (last == nullptr) return nullptr;
  // Look back past the reads and short faults that were over long before the mark. Before the point
  // has ended, writes do not count either. After it, the run may have gone on to other things.
  if (mark.at.at - last->given.at <= kMarkSoonAfter) return last;
  if (next != all.end() && next->given.at == mark.at.at && includes_step(kept, *next))
    return &*next;
  const bool after_point = mark.at.events >= point.ends.events;
  std::set<std::size_t> repaired;
  for (auto place = static_cast<std::size_t>(next - all.begin()); place-- > 0;) {
    const experiment::Step& step = all[place];
    if (after_point && step.given.events < point.ends.events) break;
    const auto* request = std::get_if<sim::Request>(&step.command);
    if (request != nullptr && (!after_point || !sim::is_write(request->operation))) continue;
    if (repaired.contains(place)) continue;
    const std::vector<std::size_t> faults = experiment::faults_repaired_by(all, place);
    if (faults.empty() || step.given.at - all[faults.back()].given.at > kMarkSoonAfter)
      return &step;
    repaired.insert(faults.begin(), faults.end());
  }
  return nullptr;
}

// Returns the point that has begun last before the mark, or else the one that begins first. Without
// points, it returns one that never comes.
Point point_near(const session::Mark& mark, const std::vector<Point>& points) {
  constexpr sim::Position kNever{{}, UINT64_MAX};
  if (points.empty()) return {.seen = kNever, .ends = kNever};
  const auto distance = [&mark](const Point& one) {
    const bool is_ahead = one.begins.events > mark.at.events;
    return std::pair(is_ahead, is_ahead ? one.begins.events : mark.at.events - one.begins.events);
  };
  return *std::min_element(points.begin(), points.end(), [&](const Point& a, const Point& b) {
    return distance(a) < distance(b);
  });
}

// A caption after a row of writes may count them. Returns one of them that is left out, or null.
const experiment::Step* missing_write_before(const session::Mark& caption,
                                             const experiment::Steps& all,
                                             const experiment::Steps& kept) {
  const experiment::Step* missing = nullptr;
  bool keeps_one = false;
  for (auto step = all.rbegin(); step != all.rend(); ++step) {
    if (step->given.events >= caption.at.events) continue;
    const auto* request = std::get_if<sim::Request>(&step->command);
    if (request == nullptr) break;
    if (!sim::is_write(request->operation)) continue;
    if (includes_step(kept, *step)) {
      keeps_one = true;
    } else {
      missing = &*step;
    }
  }
  return keeps_one ? missing : nullptr;
}

}  // namespace

SortedMarks sort_marks(const std::vector<session::Mark>& marks, const experiment::Steps& all,
                       const experiment::Steps& kept, const std::vector<Point>& points) {
  SortedMarks sorted;
  for (const session::Mark& mark : marks) {
    if (mark.kind == session::MarkKind::kExpectation || session::is_from_campaign(mark)) continue;
    const Point point = point_near(mark, points);
    const experiment::Step* step = step_of_mark(mark, all, kept, point);
    const bool lags = point.kind == PointKind::kCatchUp || point.kind == PointKind::kSnapshot ||
                      point.kind == PointKind::kRefusedCandidate;
    const bool announces = step != nullptr && step->given.events >= mark.at.events;
    if (lags && !announces && mark.kind == session::MarkKind::kNote &&
        mark.at.events < point.seen.events) {
      if (const experiment::Step* write = missing_write_before(mark, all, kept)) step = write;
    }
    if (step != nullptr && !includes_step(kept, *step)) {
      sorted.lost.push_back({mark, static_cast<std::size_t>(step - all.data())});
    } else {
      sorted.kept.push_back(mark);
    }
  }
  return sorted;
}

std::vector<MomentMap::Anchor>::const_iterator MomentMap::anchor_after(
    const sim::Position& original) const {
  return std::partition_point(anchors_.begin(), anchors_.end(), [&](const Anchor& anchor) {
    return anchor.original.events <= original.events;
  });
}

void MomentMap::add(const sim::Position& original, const sim::Position& moved) {
  const auto next = anchor_after(original);
  const Anchor& last = *(next - 1);
  if (last.original.events == original.events || last.moved.events >= moved.events) return;
  if (next == anchors_.end() || moved.events < next->moved.events)
    anchors_.insert(next, {original, moved});
}

void MomentMap::add_command(const sim::Position& original, const sim::Position& moved) {
  add({original.at, original.events + 1}, {moved.at, moved.events + 1});
}

void MomentMap::add_elections(const ElectionCourse& original, const ElectionCourse& moved) {
  for (const auto kind : {session::MilestoneKind::kLeader, session::MilestoneKind::kElection}) {
    for (const session::Milestone& before : original) {
      for (const session::Milestone& now : moved) {
        if (before.kind == kind && now.kind == kind && before.node == now.node)
          add(before.at, now.at);
      }
    }
  }
}

sim::Position MomentMap::moved(const sim::Position& original) const {
  const auto next = anchor_after(original);
  const Anchor& last = *(next - 1);
  sim::Position latest = end_;
  if (next != anchors_.end()) {
    latest = {next->moved.at, next->moved.events - 1};
    if (original.at == next->original.at && original.events + 1 == next->original.events)
      return latest;
  }
  const sim::Instant at = last.moved.at + (original.at - last.original.at);
  const auto [first, end] = std::equal_range(instants_.begin(), instants_.end(), at);
  const sim::Position moved{at,
                            std::clamp(last.moved.events + original.events - last.original.events,
                                       static_cast<std::uint64_t>(first - instants_.begin()),
                                       static_cast<std::uint64_t>(end - instants_.begin()))};
  return session::is_before(moved, latest) ? moved : latest;
}

}  // namespace story
