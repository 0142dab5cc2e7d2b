// The buttons of the bar in Watch and Step. Each keeps its label whatever the cluster does, and
// none depends on the selected node.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/view.h"

namespace presenting {

enum class BarButton : std::uint8_t {
  kWrite,
  kRead,
  kCrash,
  kRestart,
  kPartition,
  kHeal,
  kCompact
};

// The kinds of cuts that Partition offers. Each has a small picture.
enum class CutShape : std::uint8_t { kNone, kLeader, kMinority, kNode, kLink, kOneWay };

// A button, or a row of its menu. It gives commands, or else leads to `more`.
struct Choice {
  std::string name{};  // such as "crash" or "crash:n2"
  std::string label{};
  std::string what{};  // what it does, or why it is disabled
  std::vector<sim::Command> commands{};
  std::string nodes{};  // the sides of a cut, such as "n4 | n1 n2 n3 n5"
  CutShape shape = CutShape::kNone;
  std::vector<Choice> more{};

  bool possible() const { return !commands.empty() || !more.empty(); }
};

// Partition has no commands, but only a menu. REQUIRES: the view has a node.
Choice bar_button(const sim::ClusterView& view, BarButton button);
// Only Crash leader, Restart all and Partition have such a menu, and only while it has a row.
bool has_choices(const sim::ClusterView& view, BarButton button);
std::vector<Choice> choices_of(const sim::ClusterView& view, BarButton button);

// True if the newest leader that runs is cut off from a majority, and there is a newer term.
bool leader_is_old(const sim::ClusterView& view);
// Returns the largest minority of neighbours that begins with the leader, or else with the first
// node. It has at least one node, and is sorted. REQUIRES: the view has a node.
std::vector<raft::NodeId> minority_with_leader(const sim::ClusterView& view);

}  // namespace presenting
