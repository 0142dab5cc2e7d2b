// Orders the functions of a wrong call by how likely each has decided it. It knows no function
// by its name. It compares the call's lines with those of the node's earlier calls, because a
// helper runs the same way in many calls, while the deciding function takes a rare path.
#pragma once

#include <cstddef>
#include <map>
#include <vector>

#include "app/addons/own_raft/explaining/own_functions.h"
#include "app/explaining/step/own_lines.h"

namespace step {

struct WrongCall {
  Blame blame = Blame::kNone;
  bool did_nothing = false;   // the call has written, sent and applied nothing
  bool forgets_vote = false;  // the node has had a vote in this term, and now has none
  // The reports of the node's earlier calls, and how many calls had each.
  std::map<const own::LineReport*, std::size_t> earlier{};
};

// `handler` is the one of `functions` that the event is about. The deciding function comes first.
std::vector<SourceFunction*> ranked_functions(std::vector<SourceFunction>& functions,
                                              const SourceFunction& handler, const WrongCall& call);

}  // namespace step
