// Looks up a number that predicates can compare, such as a node's term or commit index.
#pragma once

#include "app/simulation/scenario/predicate.h"

namespace scenario {

// REQUIRES: the number needs no follower.
std::uint64_t number_of(const sim::NodeView& node, Number number);
// Returns nullopt if the node does not exist, or keeps no progress of the follower.
std::optional<std::uint64_t> number_of(const sim::ClusterView& view, const Operand& operand);
// Returns the right side of the comparison.
std::optional<std::uint64_t> compared_number(const sim::ClusterView& view, const NumberIs& is);
// Such as "applied index of n1".
words::Phrase name_of(const Operand& operand);

}  // namespace scenario
