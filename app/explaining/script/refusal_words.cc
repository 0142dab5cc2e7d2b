#include "app/explaining/script/refusal_words.h"

#include <variant>

#include "app/explaining/explain/obstacle_words.h"

namespace script {
namespace {

// Returns no node unless the command is of one of these kinds.
template <class... Kinds>
raft::NodeId node_of_command(const sim::Command& command) {
  raft::NodeId node;
  const auto take = [&node](const auto* one) {
    if (one != nullptr) node = one->node;
  };
  (take(std::get_if<Kinds>(&command)), ...);
  return node;
}

}  // namespace

words::Phrase refusal_words(const sim::Command& command, const sim::ClusterView& view) {
  using words::phrase;
  if (sim::is_one_of<sim::Transfer, sim::Change>(command) && view.leader == raft::kNoNode)
    return phrase("there is no leader");
  const raft::NodeId id =
      node_of_command<sim::Crash, sim::Restart, sim::Pause, sim::Resume, sim::Campaign,
                      sim::SetTimer, sim::ForgetLeader, sim::Compact>(command);
  if (id == raft::kNoNode) return {};
  const sim::NodeView* node = view.node(id);
  if (node == nullptr) return phrase("there is no node {1}", id);
  if (sim::is_one_of<sim::Restart, sim::Resume>(command) && analysis::is_up(*node))
    return phrase("{1} is already running", id);
  if (sim::is_one_of<sim::Restart>(command) ||
      (sim::is_one_of<sim::Crash>(command) && node->state != sim::NodeState::kDown))
    return {};
  return explain::obstacle_words(analysis::at_node(*node));
}

}  // namespace script
