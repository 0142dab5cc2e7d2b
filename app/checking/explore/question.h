// The input of a search: where it starts, its bounds, and its goal.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "app/checking/explore/bounds.h"
#include "app/simulation/scenario/predicate.h"
#include "app/simulation/session/session.h"
#include "raft/message.h"

namespace explore {

// One move of a schedule.
struct Step {
  MoveKind kind = MoveKind::kCampaign;
  raft::NodeId node;
  raft::NodeId other;     // kChange, kTransfer: the target node
  raft::Message message;  // kDeliver, kDuplicate: the message
};

struct Question {
  Bounds bounds;
  // The search starts at the current moment of this run, or with new nodes if `from` is null. Call
  // make_ready() first. If `from` is set, the bounds count only the terms and entries that the
  // search adds. The run is not owned, and must not advance during the search.
  session::Session* from = nullptr;
  // An optional goal. The search ends when this predicate holds, as well as at a violation.
  std::optional<scenario::Predicate> until;
  // Moves to make before the search starts. They count against the bounds.
  std::vector<Step> made{};
  // Without `from`, the nodes start from these `boot` lines. The bounds count as with `from`.
  std::string boot{};
};

// Runs commands that prepare a run for a search. Afterwards all links are restored but hold back
// their messages, all nodes are up, and all writes are durable. Copies the nodes' settings into
// `bounds`. Errors: kInvalidArgument, with the reason why a search cannot start here.
Status make_ready(session::Session& session, Bounds& bounds);

// Checks that a search can evaluate the goal. Errors: kInvalidArgument if the predicate asks for
// something that a search does not model.
Status check_goal(const scenario::Predicate& goal);

}  // namespace explore
