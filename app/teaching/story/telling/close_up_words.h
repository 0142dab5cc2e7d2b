// The words of a step in which no time passes, and a close-up shows a node or a message.
#pragma once

#include <cstdint>

#include "app/teaching/story/telling/telling.h"

namespace story {

// One of the two is set.
struct CloseLook {
  std::uint64_t message = 0;
  raft::NodeId node{};
};

inline bool has_lower_rank(const Decided& one, const Decided& other) {
  return one.rank() < other.rank();
}
// Returns what a close-up of this decision opens: its message, or else its node. Nullopt for a
// command and for a client.
std::optional<CloseLook> look_into(const Decided& decided);

// Tells what the message has led to, if it has arrived by `at`. For a node, it tells its last
// decision. Returns no title if there is no such node, or no such message between nodes
// yet. Moves the session. Errors: those of Session::seek().
Result<Told> tell_close_up(Played& played, const sim::Position& at, const CloseLook& look);

}  // namespace story
