// What a user may do to a node in its present state. The window's menus and buttons, the sheet on a
// phone and a room's games all ask here.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/view.h"

namespace presenting {

// True if the node has crashed or halted.
bool is_stopped(const sim::NodeView& node);
bool is_paused(const sim::NodeView& node);
// Returns the node with this id, or null if it is missing, stopped or paused.
const sim::NodeView* node_at_work(const sim::ClusterView& view, raft::NodeId id);
// These return an empty string if the node has not stopped, or is at work.
std::string why_not_running(const sim::NodeView& node);
std::string why_idle(const sim::NodeView& node);

struct Offer {
  sim::Command command;
  std::string label;      // for a button beside the node, such as "Restart"
  std::string why_not{};  // empty if it is possible now
  bool repairs = false;   // it takes a fault back
  bool possible() const { return why_not.empty(); }
};

class Offers {
 public:
  // The arguments must outlive this object.
  Offers(const sim::NodeView& node, const sim::ClusterView& view) : node_(node), view_(view) {}

  Offer crash_or_restart() const;
  Offer pause_or_resume() const;
  Offer campaign() const;
  Offer write() const;
  // One offer for each other node. They restore the links if any is cut, and else cut them.
  std::vector<Offer> cut_or_connect() const;

 private:
  const sim::NodeView& node_;
  const sim::ClusterView& view_;
};

// A write whose value differs from those that this function has made before.
sim::Request next_write(const sim::ClusterView& view);
// A read of the key that the user wrote last, or else of a key in a store.
sim::Request next_read(const sim::ClusterView& view);
// Cuts the node off from all others, and restores no link.
sim::Command cut_off(const sim::ClusterView& view, raft::NodeId node);
// In etcd only the leader can propose a compaction. In figure 2 each running node takes a snapshot.
Offer compaction(const sim::ClusterView& view);
// Returns why the cluster's dialect refuses the command, or an empty string.
std::string why_not_in_dialect(const sim::ClusterView& view, const sim::Command& command);
// True if a link is cut or held.
bool can_heal(const sim::ClusterView& view);

// Returns the lowest id that no node has, or kNoNode if all nine are in use.
raft::NodeId free_name(const sim::ClusterView& view);
sim::Change changed_member(raft::ConfChangeType type, raft::NodeId node);

// --- Buttons that find their node themselves. Watch, the lecturer's screen and a room's desk have
// them.

struct QuickOffer {
  const char* name = "";  // such as "write"
  std::string label{};
  std::string what{};                     // what it does, or why it is disabled
  std::optional<sim::Command> command{};  // nullopt: disabled
};

// Returns the chosen node, else the leader, else the first node, or null if there is no node.
const sim::NodeView* usual_node(const sim::ClusterView& view, raft::NodeId chosen);

// Write or Read. `asked` is the node that the client asks first, or kNoNode if that is unknown.
QuickOffer request_offer(const sim::Request& request, raft::NodeId asked);
// Restarts a node that has stopped, and crashes any other.
QuickOffer crash_or_restart_offer(const sim::NodeView& node);
QuickOffer resume_offer(raft::NodeId node);
QuickOffer heal_offer(const sim::ClusterView& view);
// Cuts off the chosen node, else the leader, else the first node that has not stopped.
QuickOffer partition_offer(const sim::ClusterView& view, raft::NodeId chosen);

// The buttons before a class. The window's own bar is in bar_buttons.h.
struct BarOffers {
  QuickOffer write, read, crash, partition, compact, restart, heal;
};
// REQUIRES: the view has a node.
BarOffers bar_offers(const sim::ClusterView& view, raft::NodeId chosen);

}  // namespace presenting
