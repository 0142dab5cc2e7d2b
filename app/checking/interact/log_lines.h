// Builds etcd's log lines from what a core reports in each raft::Step.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "raft/observer.h"
#include "raft/raw_node.h"

namespace interact {

enum class Level { kDebug, kInfo, kWarn, kError, kFatal, kNone };

std::string level_name(Level level);
// Finds a level by its name, such as "INFO", ignoring case.
std::optional<Level> level_named(std::string_view name);

Level log_level_of(raft::StepKind kind);
std::string log_text(const raft::Step& step);
// Returns etcd's "newRaft" line for a core that has just been created.
std::string new_core_text(const raft::NodeStatus& status, const raft::RawNode& node);

}  // namespace interact
