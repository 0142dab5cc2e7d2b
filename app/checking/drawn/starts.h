// Drawings to start from.
#pragma once

#include <string_view>

#include "app/checking/drawn/drawing.h"
#include "raft/result.h"

namespace drawn {

// The figures of the Raft paper: "6", "7", and "8a" to "8e".
std::vector<std::string_view> figure_names();
// REQUIRES: figure_names() has the name.
Drawing figure(std::string_view name);

// Empty logs, with open terms.
inline Drawing empty_drawing(std::size_t nodes) { return all_terms_open(Drawing(nodes)); }

// The logs after a random series of leaders, each of which crashes. REQUIRES: 1 to 9 nodes.
Drawing random_drawing(std::uint64_t seed, std::size_t nodes);

// The state of a running cluster. Errors: kUnavailable, with the reason in the current language.
Result<Drawing> drawing_of_moment(const sim::ClusterView& view);

}  // namespace drawn
