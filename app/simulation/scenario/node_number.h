// Looks up a number that predicates can compare, such as a node's term or commit index.
#pragma once

#include "app/simulation/scenario/predicate.h"

namespace scenario {

std::uint64_t number_of(const sim::NodeView& node, Number number);

}  // namespace scenario
