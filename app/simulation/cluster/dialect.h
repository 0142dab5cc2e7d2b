// The names of the two Rafts (raft::Dialect), and what the paper's Raft refuses.
#pragma once

#include <optional>
#include <string_view>

#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/config.h"
#include "app/support/words/phrase.h"
#include "raft/config.h"
#include "raft/result.h"

namespace sim {

// The name in a scenario: "etcd" or "figure-2".
std::string_view dialect_name(raft::Dialect dialect);
std::optional<raft::Dialect> dialect_of(std::string_view name);
// The name on the screen.
words::Phrase dialect_words(raft::Dialect dialect);

// In figure 2, a heartbeat and its reply are an append and its reply.
raft::MessageType handled_as(raft::MessageType type, raft::Dialect dialect);

// Returns the error for something that only etcd's dialect has. It adds what to do.
Error needs_etcd(const words::Phrase& why);

// Returns why a cluster of this configuration refuses the command, or an empty phrase.
words::Phrase why_not_in_dialect(const ClusterConfig& config, const Command& command);
// Errors of these two: kInvalidArgument.
Status check_dialect(const ClusterConfig& config, const Command& command);
// Checks the rest of the configuration: its model, its core and its `boot` lines.
Status check_dialect(const ClusterConfig& config);

}  // namespace sim
