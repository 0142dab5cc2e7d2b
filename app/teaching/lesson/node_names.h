// A lesson may give its nodes other names for a class, such as those of the paper's figures.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "raft/types.h"

namespace lesson {

// `names` are those of n1, n2 and so on. A node without one keeps its own.
std::string name_of_node(raft::NodeId node, const std::vector<std::string>& names);
// Replaces each word such as "n2" in the text.
std::string with_names(std::string_view text, const std::vector<std::string>& names);

}  // namespace lesson
