#include "app/teaching/story/telling/plot.h"

#include <memory>
#include <utility>

#include "app/teaching/story/played/blame.h"
#include "app/teaching/story/played/blame_searches.h"
#include "app/teaching/story/points/finding.h"

namespace story {

Result<const Plot*> plot_of(Played& played, const Point* chosen, const session::Progress& progress,
                            BlameSearches* later) {
  if (played.plot != nullptr) return played.plot.get();
  PointScan scan(played.session.recording(), played.chronicle.end());
  RAFT_TRY_ASSIGN(const bool whole,
                  scan.go_on([&] { return !progress || progress(scan.permille() / 2); }));
  Plot plot{.chosen = chosen != nullptr, .stopped_early = !whole};
  if (chosen == nullptr) {
    FoundPoints found = scan.points();
    found.all.resize(found.in_front);
    std::erase_if(found.all, [](const Point& one) { return one.minor; });
    plot.points = std::move(found.all);
  } else if (!whole) {
    return Error{Code::kUnavailable, "the draft was cancelled"};
  } else if (std::optional<Point> here = scan.again(*chosen)) {
    plot.points.push_back(*std::move(here));
  } else {
    return Error{Code::kNotFound, "the run does not show this point; choose another one"};
  }
  const session::Progress second_half = [&](std::uint64_t permille) {
    return !progress || progress(500 + permille / 2);
  };
  if (chosen == nullptr || played.chronicle.first_violation() != nullptr)
    blame_of(played, second_half, later);
  const session::Progress at_end = [&](std::uint64_t) { return second_half(1000); };
  for (Point& point : plot.points) point = with_blame(point, played, at_end, later);
  if (later != nullptr && later->unfinished() != nullptr)
    return Error{Code::kUnavailable, "the draft was cancelled"};
  played.plot = std::make_shared<const Plot>(std::move(plot));
  return played.plot.get();
}

}  // namespace story
