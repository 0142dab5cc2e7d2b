// The finders of all kinds of points, and the sequels that several kinds share. A new kind needs an
// enumerator and a name in point.h and point.cc, a finder, and its words in point_words.cc and
// point_sentence.cc.
#pragma once

#include <functional>
#include <string>

#include "app/teaching/story/points/watch.h"

namespace story::points {

// A healthy cluster answers within this time. What takes longer is seen to wait.
inline constexpr sim::Duration kVisibleWait = sim::ticks(3);

// Each is called at the boot, and gives its finders to the watch.
void watch_elections(Watch& watch);
void watch_writes(Watch& watch);
void watch_recoveries(Watch& watch);
void watch_clients(Watch& watch);
void watch_members(Watch& watch);
// Returns the finder of violations and wrong answers. It returns false
// once the logs or the votes are broken: the morals of other points do not hold in such a cluster.
std::function<bool()> violation_finder(Watch& watch);
void find_halt(Watch& watch);

// These add a sequel to the point if the run comes to it.
void await_election(Watch& watch, Sighting& sighting);
// Waits until Point::node follows the present leader.
void await_return(Watch& watch, Sighting& sighting);
// Waits for a read of Point::key, unless another write changes the key first.
void await_read_back(Watch& watch, Sighting& sighting);
// Waits for a node's answer to Point::request.
void await_answer(Watch& watch, Sighting& sighting);

// True for a get that has succeeded.
bool is_served_get(const sim::RequestView* request);
// Returns "x=1", or nothing if the key has no value.
std::string answer_label(const sim::RequestView& get);
// Returns the position just after the request's command.
inline sim::Position call_of(const sim::RequestView& request) {
  return {request.called, request.call_event};
}

}  // namespace story::points
