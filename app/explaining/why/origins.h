// Answers where a node's term, vote, commit index or stored value comes from.
#pragma once

#include <string>

#include "app/explaining/why/moment.h"

namespace why {

Answer origin_of_term(const Moment& moment, const NodeView& node);
Answer origin_of_vote(const Moment& moment, const NodeView& node);
Answer origin_of_commit(const Moment& moment, const NodeView& node);
Answer origin_of_value(const Moment& moment, const NodeView& node, const std::string& key);

}  // namespace why
