// Explains the value of a key in a store: what became of the writes that should have made the
// expected value, and how the actual one came about.
#pragma once

#include <string>

#include "app/explaining/script/chain.h"

namespace script {

// These return no title. REQUIRES: the node exists.
// The node's store does not have the expected value now.
Reason explain_missing_value(const Witnessed& seen, const scenario::ValueIs& expected);
// The node's store has a value, or lacks one, and the line rules that out.
Reason explain_actual_value(const Witnessed& seen, raft::NodeId node, const std::string& key);

}  // namespace script
