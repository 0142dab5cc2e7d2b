// What becomes of a message in flight, if nobody gives another command.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>
#include "app/simulation/analysis/moment.h"

namespace analysis {

// A message that has left its sender no longer depends on it.
enum class Course : std::uint8_t {
  kArrives,
  kUnsent,  // it waits for its sender's disk
  kHeld,
  kWaitsForResume,  // its receiver is paused
  kLostAtCut,
  kLostOnWay,
  kLostAtReceiver,  // its receiver is down or halted
};
// A message that is delayed by this much counts as held: it waits until the user delivers it.
inline constexpr sim::Duration kUntilDelivered = sim::ticks(1'000'000);
Course course_of(const ClusterView& view, const sim::MessageView& message);
constexpr bool is_lost(Course course) { return course >= Course::kLostAtCut; }

// True for an append whose receiver lacks the entry before it, or has another one there.
bool does_not_fit(const ClusterView& view, const sim::MessageView& message);
// True if a heartbeat or an append gives its receiver a new term, or ends its election.
bool changes_office(const ClusterView& view, const sim::MessageView& message);

// How far a message has flown, from 0 to 1.
float share_flown(const sim::MessageView& message, sim::Instant now);
// The messages in the order in which they are due. Held messages come last.
std::vector<const sim::MessageView*> in_order_of_arrival(const ClusterView& view);

// Returns what the fact of its arrival or loss still knows of a message. It points into the fact.
sim::MessageView message_of(const Fact& fact);

// True for the reply to a message of Raft, and for the answer to a client.
inline bool is_reply_type(std::string_view type) {
  return type == "reply" || (type.size() > 6 && type.ends_with("-reply"));
}
// True for a heartbeat and for its reply.
inline bool is_heartbeat_type(std::string_view type) {
  return type == "heartbeat" || type == "heartbeat-reply";
}
// True for the requests and replies of an election or a pre-vote.
inline bool is_vote_type(std::string_view type) {
  return type == "vote" || type == "vote-reply" || type == "pre-vote" || type == "pre-vote-reply";
}

// The messages that a link has lost since it last delivered one. A trace that does not report its
// links shows a cut only by them.
struct Losses {
  std::uint64_t count = 0;
  const Fact* newest = nullptr;
};
Losses losses_on(const Moment& moment, NodeId from, NodeId to);

}  // namespace analysis
