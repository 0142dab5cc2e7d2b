// The words of a step in which no time passes, and a close-up shows how something has come about.
#pragma once

#include <cstdint>

#include "app/teaching/story/telling/telling.h"

namespace story {

// One of the first two is set.
struct CloseLook {
  std::uint64_t message = 0;
  raft::NodeId node{};
  bool at_vote = false;  // a vote matters more than that the voter steps down
};

// Tells what the message has done at its arrival, or what the node holds at `at`. Returns no title
// if the message is still on its way, or has done nothing worth telling. Moves the session.
// Errors: those of Session::seek().
Result<Told> tell_close_up(Played& played, const sim::Position& at, const CloseLook& look);
// The same, but any node and any message between nodes gets a title, if only a plain one without a
// text.
Result<Told> tell_any_close_up(Played& played, const sim::Position& at, const CloseLook& look);

}  // namespace story
