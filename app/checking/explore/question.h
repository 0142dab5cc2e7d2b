// What a search is asked.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "app/checking/explore/bounds.h"
#include "app/simulation/scenario/predicate.h"
#include "app/simulation/session/session.h"
#include "raft/message.h"

namespace explore {

enum class MoveKind : std::uint8_t {
  kCampaign,
  kPropose,
  kSync,
  kCrash,
  kChange,
  kTransfer,
  kRead,
  kCompact,
  kDeliver,
  kDuplicate,
};

// One move of a schedule.
struct Step {
  MoveKind kind = MoveKind::kCampaign;
  raft::NodeId node;
  raft::NodeId other;     // kChange, kTransfer: of whom, to whom
  raft::Message message;  // kDeliver, kDuplicate: with what it carried
};

struct Question {
  Bounds bounds;
  // The run at whose present moment it begins, for which make_ready() was called; null: new nodes.
  // Terms and entries count from the highest that it has. Not owned; it stands still meanwhile.
  session::Session* from = nullptr;
  // What is looked for besides violations; nullopt: nothing.
  std::optional<scenario::Predicate> until;
  // What was done before the search begins; the bounds hold for that, too.
  std::vector<Step> made{};
};

// Brings a run to where a search can begin, by commands: links are whole and hold what is under
// way, nodes run, disks have stored everything. `bounds` take over how the nodes are set up.
// Errors: kInvalidArgument, a sentence that says why one cannot search from there.
Status make_ready(session::Session& session, Bounds& bounds);

// Errors: kInvalidArgument: a search knows nothing of what the predicate asks.
Status check_goal(const scenario::Predicate& goal);

}  // namespace explore
