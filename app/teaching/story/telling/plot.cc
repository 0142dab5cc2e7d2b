#include "app/teaching/story/telling/plot.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "app/teaching/story/played/blame.h"
#include "app/teaching/story/played/blame_searches.h"
#include "app/teaching/story/points/finding.h"

namespace story {

Result<const Plot*> plot_of(Played& played, const std::vector<Point>& chosen,
                            const session::Progress& progress, BlameSearches* later) {
  if (played.plot != nullptr) return played.plot.get();
  PointScan scan(played.session.recording(), played.chronicle.end());
  RAFT_TRY_ASSIGN(const bool whole,
                  scan.go_on([&] { return !progress || progress(scan.permille() / 2); }));
  Plot plot{.chosen = !chosen.empty(), .stopped_early = !whole};
  if (plot.chosen && !whole) return Error{Code::kUnavailable, "the draft was cancelled"};
  for (const Point& point : chosen) {
    std::optional<Point> here = scan.again(point);
    if (!here)
      return Error{Code::kNotFound, "the run does not show this point; choose another one"};
    plot.points.push_back(*std::move(here));
  }
  if (plot.chosen) {
    std::stable_sort(plot.points.begin(), plot.points.end(),
                     [](const Point& a, const Point& b) { return a.seen.events < b.seen.events; });
    plot.with_close_ups = plot.points;
  } else {
    FoundPoints found = scan.points();
    found.all.resize(found.in_front);
    std::erase_if(found.all, [](const Point& one) { return one.minor; });
    plot.points = std::move(found.all);
    plot.with_close_ups = std::move(found.with_close_ups);
  }
  const session::Progress second_half = [&](std::uint64_t permille) {
    return !progress || progress(500 + permille / 2);
  };
  if (!plot.chosen || played.chronicle.first_violation() != nullptr)
    blame_of(played, second_half, later);
  const session::Progress at_end = [&](std::uint64_t) { return second_half(1000); };
  for (Point& point : plot.points) point = with_blame(point, played, at_end, later);
  if (later != nullptr && later->unfinished() != nullptr)
    return Error{Code::kUnavailable, "the draft was cancelled"};
  played.plot = std::make_shared<const Plot>(std::move(plot));
  return played.plot.get();
}

const Point* chosen_point(const Played& played, PointKind kind) {
  if (played.plot == nullptr || !played.plot->chosen) return nullptr;
  for (const Point& point : played.plot->points) {
    if (point.kind == kind) return &point;
  }
  return nullptr;
}

}  // namespace story
