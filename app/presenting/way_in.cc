#include "app/presenting/way_in.h"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "app/pictures/step/stops.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/play.h"

namespace presenting {

Result<Inside> look_inside(const lesson::Lesson& lesson) {
  const lesson::WayIn& way = *lesson.way_in;
  const auto wrong = [&](const std::string& what) {
    return Error{Code::kInvalidArgument, lesson::at_line(lesson.file, way.line, what)};
  };
  Result<step::NamedStop> stop = step::find_stop(way.stop);
  if (!stop)
    return wrong("stop: takes a stop from explain --help, or a predicate: " + stop.error().message);
  RAFT_TRY_ASSIGN(session::Session session, lesson::play_own_run(lesson));
  step::HitFinder finder;
  finder.follow(session, stop->predicates, [] { return true; });
  std::vector<std::uint64_t> events;
  for (const step::Hit& hit : finder.hits()) {
    if (hit.counts_for(stop->stops)) events.push_back(hit.at.events);
  }
  if (events.empty()) return wrong("the lesson's run never hits the stop " + way.stop);
  if (way.hit > events.size()) {
    return wrong("there is no hit " + std::to_string(way.hit) + " of the stop " + way.stop +
                 "; the last is hit " + std::to_string(events.size()));
  }
  RAFT_TRY(session.seek(session::AtEvent{way.hit == 0 ? events.back() : events[way.hit - 1]}));
  session.breakpoints() = std::move(stop->predicates);
  return Inside{std::move(session), stop->stops};
}

}  // namespace presenting
