#include "app/presenting/way_in.h"

#include <utility>

#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/play.h"

namespace presenting {

Result<WayIn> find_way_in(const lesson::Lesson& lesson, const session::Session& run) {
  const lesson::WayIn& way = *lesson.way_in;
  const auto wrong = [&](const std::string& what) {
    return Error{Code::kInvalidArgument, lesson::at_line(lesson.file, way.line, what)};
  };
  Result<step::NamedStop> stop = step::find_stop(way.stop);
  if (!stop)
    return wrong("stop: takes a stop from explain --help, or a predicate: " + stop.error().message);
  step::HitFinder finder;
  finder.follow(run, stop->predicates, [] { return true; });
  if (finder.failed()) return wrong("the lesson's run cannot be played again to find the stop");
  std::vector<std::uint64_t> events;
  for (const step::Hit& hit : finder.hits()) {
    if (hit.counts_for(stop->stops)) events.push_back(hit.at.events);
  }
  if (events.empty()) return wrong("the lesson's run never hits the stop " + way.stop);
  if (way.hit > events.size()) {
    return wrong("there is no hit " + std::to_string(way.hit) + " of the stop " + way.stop +
                 "; the last is hit " + std::to_string(events.size()));
  }
  const std::uint64_t hit = way.hit == 0 ? events.size() : way.hit;
  return WayIn{events[static_cast<std::size_t>(hit - 1)], *std::move(stop), hit};
}

Result<Inside> look_inside(const lesson::Lesson& lesson) {
  RAFT_TRY_ASSIGN(session::Session session, lesson::play_own_run(lesson));
  RAFT_TRY_ASSIGN(WayIn way, find_way_in(lesson, session));
  RAFT_TRY(session.seek(session::AtEvent{way.event}));
  session.breakpoints() = std::move(way.stop.predicates);
  return Inside{std::move(session), way.stop.stops};
}

}  // namespace presenting
