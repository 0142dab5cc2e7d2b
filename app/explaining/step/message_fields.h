// A message in flight, and its fields with the paper's names.
#pragma once

#include <cstdint>
#include <vector>

#include "app/explaining/step/account.h"

namespace step {

// Returns null unless the message is in flight.
const sim::MessageView* message_in(const sim::ClusterView& view, std::uint64_t id);
std::vector<Field> paper_fields(const raft::Message& message, raft::Dialect dialect);

}  // namespace step
