// Asks a learner for a command, in words that need no knowledge of the scenario language.
#pragma once

#include <string>

#include "app/simulation/cluster/command.h"

namespace sim {
struct ClusterView;
}

namespace lesson {

// What is known about the moment of a task. Without it, the words are true at any moment.
struct TaskSetting {
  const sim::ClusterView* view = nullptr;  // just before the command
  raft::NodeId leader{};                   // 0 unless exactly one node leads
};

// Returns an order without a full stop, such as "Cut off the leader n2". is_task_done() accepts all
// that it describes. So if the command has an option without words, the order also quotes it.
std::string task_words(const sim::Command& command, const TaskSetting& setting = {});

}  // namespace lesson
