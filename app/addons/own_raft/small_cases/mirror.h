// Follows a node's state through its answers, as its disk and its state machine would.
#pragma once

#include <optional>

#include "app/addons/own_raft/small_cases/case.h"

namespace small_cases {

struct Mirror {
  NodeState state{};
  SentPtr offered{};     // the last snapshot that the node has received
  raft::Index handed{};  // the last entry that this process has asked to apply
  bool tells_role = false;
};

// Adds the applied entries to `one`. Returns a breach if no host could carry out the Ready.
std::optional<Breach> follow(Mirror& mirror, const own::Answer& answer, Case& one);

}  // namespace small_cases
