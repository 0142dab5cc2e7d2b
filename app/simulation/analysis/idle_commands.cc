#include "app/simulation/analysis/idle_commands.h"

#include <algorithm>
#include <utility>

namespace analysis {
namespace {

template <class... Kinds>
bool names_client_link(const sim::Command& command) {
  const auto names = [](const auto* link) {
    return link != nullptr && (link->from.client != 0 || link->to.client != 0);
  };
  return (names(std::get_if<Kinds>(&command)) || ...);
}

// Other faults damage data, or begin to count anew.
bool only_sets_disk(const sim::DiskFault& fault) {
  using enum sim::DiskFaultKind;
  return fault.kind == kOk || fault.kind == kFull || fault.kind == kLie;
}

}  // namespace

void IdleCommands::see(const sim::ClusterView& view) {
  links_ = view.links;
  config_ = view.config;
  preset_ = view.network_preset;
  nodes_.clear();
  leaders_.clear();
  for (const sim::NodeView& node : view.nodes) {
    nodes_.push_back({node.mistakes, node.options, node.disk_faults});
    if (leads(node)) leaders_.push_back(node.id);
  }
}

bool IdleCommands::has_same_links(const sim::ClusterView& view) const {
  return std::equal(links_.begin(), links_.end(), view.links.begin(), view.links.end(),
                    [](const sim::LinkView& a, const sim::LinkView& b) {
                      return a.cut == b.cut && a.held == b.held && a.quality == b.quality;
                    });
}

bool IdleCommands::see(const sim::Command& command, const sim::ClusterView& view) {
  const bool same_links = has_same_links(view), same_config = config_ == view.config;
  const std::vector<NodeSettings> old_nodes = std::exchange(nodes_, {});
  const bool same_preset = preset_ == view.network_preset;
  const Nodes old_leaders = leaders_;
  see(view);
  if (const auto* campaign = std::get_if<sim::Campaign>(&command))
    return lists(old_leaders, campaign->node);
  if (names_client_link<sim::Cut, sim::Mend, sim::Hold, sim::Release, sim::SetLink>(command)) {
    client_links_ = true;
    return false;
  }
  if (sim::is_one_of<sim::SetNetwork>(command)) return same_preset;
  if (sim::is_one_of<sim::Heal>(command)) return same_links && !client_links_;
  if (sim::is_one_of<sim::Partition, sim::LinksOnly, sim::Cut, sim::Mend, sim::Hold, sim::Release,
                     sim::SetLink>(command))
    return same_links;
  if (const auto* workload = std::get_if<sim::Workload>(&command)) {
    const sim::Workload old = std::exchange(workload_, *workload);
    return old == workload_ || old.clients + workload_.clients == 0;
  }
  if (old_nodes != nodes_) return false;
  if (const auto* fault = std::get_if<sim::DiskFault>(&command)) return only_sets_disk(*fault);
  if (const auto* option = std::get_if<sim::SetOption>(&command))
    return same_config || option->node != raft::kNoNode;
  // A clock is not listed, because even its old speed moves the node's next tick.
  return sim::is_one_of<sim::SetMistake>(command);
}

Intent intent_of(const sim::Command& command) {
  if (const auto* request = std::get_if<sim::Request>(&command))
    return sim::is_write(request->operation) ? Intent::kWrite : Intent::kRead;
  if (sim::is_one_of<sim::Partition, sim::LinksOnly, sim::Cut>(command)) return Intent::kCut;
  return sim::is_one_of<sim::Heal, sim::Mend>(command) ? Intent::kRepair : Intent::kOther;
}

}  // namespace analysis
