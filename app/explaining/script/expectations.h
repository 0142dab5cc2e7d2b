// The predicates behind "Expect this". Each says what a node has now, so it holds now.
#pragma once

#include <cstdint>
#include <string>

#include "app/simulation/cluster/view.h"

namespace explain {
enum class NodeField : std::uint8_t;
}

namespace script {

// Returns "role n1 = leader". For a node that has stopped, returns "not up n1" or "halted n1".
std::string role_predicate(const sim::NodeView& node);
// Returns "value n1 x = 2" or "value n1 x = absent". Empty if the node's store is not known.
std::string value_predicate(const sim::NodeView& node, const std::string& key);
// Returns "commit n1 = 3". Empty if no predicate tests the field.
std::string field_predicate(const sim::NodeView& node, explain::NodeField field);

}  // namespace script
