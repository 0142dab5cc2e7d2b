// What a command is meant to do, and which commands only set something to what it is already, such
// as a cut that is drawn twice.
#pragma once

#include <string>
#include <vector>

#include "app/simulation/analysis/nodes.h"
#include "app/simulation/cluster/view.h"

namespace analysis {

enum class Intent : std::uint8_t { kOther, kRead, kWrite, kCut, kRepair };
Intent intent_of(const sim::Command& command);

class IdleCommands {
 public:
  // Call this at the start, and whenever time has passed.
  void see(const sim::ClusterView& view);
  // Call this with the view just after each command. Returns true if it has changed nothing.
  bool see(const sim::Command& command, const sim::ClusterView& view);

 private:
  struct NodeSettings {
    raft::MistakeSet mistakes{};
    sim::NodeOptions options{};
    std::vector<std::string> disk_faults{};
    bool operator==(const NodeSettings&) const = default;
  };

  bool has_same_links(const sim::ClusterView& view) const;

  std::vector<sim::LinkView> links_;
  std::vector<NodeSettings> nodes_;
  sim::ClusterConfig config_;
  sim::Workload workload_;
  Nodes leaders_;
  std::string preset_;
  bool client_links_ = false;  // a command has named a client's link, which no view shows
};

}  // namespace analysis
