// The numbers of a node that the language knows, as numbers.
#pragma once

#include "app/simulation/scenario/predicate.h"

namespace scenario {

std::uint64_t number_of(const sim::NodeView& node, Number number);

}  // namespace scenario
