#include "app/explaining/script/spot.h"

#include <algorithm>

namespace script {

Spot spot_at(const Played& played, const sim::Position& at, std::size_t line) {
  Spot spot;
  for (std::size_t number = 1; number <= played.lines.size(); ++number) {
    const Line& one = played.lines[number - 1];
    if (!one.from || !one.to) continue;
    if (session::is_before(at, *one.to) || one.state == LineState::kRunning) {
      if (!session::is_before(*one.from, at)) break;
      return {number, false, at.at - one.from->at,
              at.events - tick_end(played, *one.from, at.at).events};
    }
    spot.line = number;
    if (number == line && *one.to == at) break;
  }
  return spot;
}

Spot moved(const Spot& spot, const LineMap& map) {
  std::size_t line = spot.line;
  while (line > 0 && map.now(line) == 0) --line;
  Spot out = line == spot.line ? spot : Spot{};
  out.line = map.now(line);
  return out;
}

SpotInRun position_of(const Spot& spot, const Played& played) {
  std::size_t number = std::min(spot.line, played.lines.size());
  while (number > 0 && !played.lines[number - 1].to) --number;
  if (number == 0) return {};
  const sim::Position to = *played.lines[number - 1].to,
                      from = played.lines[number - 1].from.value_or(to);
  const sim::Instant instant = from.at + spot.into;
  if (number != spot.line || spot.at_end || to.at < instant) return {to, number};
  sim::Position at = tick_end(played, from, instant);
  if (spot.events > 0) {
    // The instant may have fewer events than it had before the edit.
    const sim::Position last =
        instant == to.at ? to : tick_end(played, from, instant + sim::Duration{1});
    at.events = std::min(at.events + spot.events, last.events);
  }
  return {at, number};
}

}  // namespace script
