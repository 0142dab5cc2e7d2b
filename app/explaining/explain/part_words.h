// The words for each kind of simple predicate: what it is about, what it expects, and what is so.
#pragma once

#include <string>
#include <string_view>

#include "app/explaining/explain/line_parts.h"

namespace explain {

// Fills in the part's phrases, from its predicate and from `wanted`.
void describe_part(LinePart& part, const sim::ClusterView& view);

// Returns a key or a value as a scenario writes it. A long one is shortened, in a way that shows
// where it differs from `other`.
std::string brief_value(std::string_view value, std::string_view other = {});

}  // namespace explain
