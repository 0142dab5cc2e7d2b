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
  Plot plot{.points = chosen, .chosen = !chosen.empty()};
  std::stable_sort(
      plot.points.begin(), plot.points.end(),
      [](const Point& one, const Point& other) { return one.seen.events < other.seen.events; });
  if (!plot.chosen) {
    PointScan scan(played.session.recording(), played.end);
    RAFT_TRY_ASSIGN(const bool whole,
                    scan.go_on([&] { return !progress || progress(scan.permille() / 2); }));
    plot.stopped_early = !whole;
    FoundPoints found = scan.points();
    found.all.resize(found.in_front);
    std::erase_if(found.all, [](const Point& one) { return one.minor; });
    plot.points = std::move(found.all);
  }
  const session::Progress second_half = [&](std::uint64_t permille) {
    return !progress || progress(500 + permille / 2);
  };
  if (!played.breaches.empty()) blame_of(played, second_half, later);
  const session::Progress at_end = [&](std::uint64_t) { return second_half(1000); };
  for (Point& point : plot.points) point = with_blame(point, played, at_end, later);
  if (later != nullptr && later->unfinished() != nullptr)
    return Error{Code::kUnavailable, "the draft was cancelled"};
  played.plot = std::make_shared<const Plot>(std::move(plot));
  return played.plot.get();
}

}  // namespace story
