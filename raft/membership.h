// Pure functions that apply a membership change to a configuration (thesis chapter 4).
// raft_membership.cc decides when a change is proposed and applied.
#pragma once

#include "raft/conf_change.h"
#include "raft/quorum.h"

namespace raft {

// The members of the cluster, and the leader's Progress for each. The two always change together.
struct Membership {
  ConfState config;
  ProgressMap progress;  // one for each member of `config`, ascending
};

// Returns the membership after the change. `last` is the last index of the log; the leader starts
// probing new members there. They count as recently active, so that check-quorum does not depose
// the leader at once. Errors: kInvalidArgument if the change is impossible, such as removing the
// last voter.
Result<Membership> apply_change(const Membership& before, const ConfChange& change, Index last);

// Like apply_change(), for a caller that tracks no Progress.
Result<ConfState> changed_config(const ConfState& before, const ConfChange& change, Index last);

}  // namespace raft
