// Finds predicates that parse, but have the same value in every run. A wait for one would never
// end, and an expectation with one would check nothing.
#pragma once

#include <optional>
#include <string_view>

#include "app/simulation/scenario/predicate.h"
#include "app/support/words/phrase.h"
#include "raft/result.h"

namespace scenario {

// Returns why the predicate can never have the value `wanted`, or nullopt if it knows no reason. It
// looks at each simple predicate alone, so it misses that two of them contradict each other. If
// `cluster` is given, a node that is not in it counts as one that never exists.
std::optional<words::Phrase> why_never(const Predicate& predicate, bool wanted,
                                       const sim::ClusterView* cluster = nullptr);

// Parses a predicate that someone will wait or search for. Errors: those of parse_predicate(), and
// kInvalidArgument if it can never be true.
Result<Predicate> parse_goal(std::string_view text);

}  // namespace scenario
